"""Draws a clip's waveform as an SVG for light and dark themes."""

from collections.abc import Sequence

from hub.meeting.media.clips import HALF_HEIGHT, waveform

SVG = """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {wide} {high}" \
preserveAspectRatio="none">
<style>@media (prefers-color-scheme: dark) {{ path {{ stroke: #cdbfac }} }}</style>
<path fill="none" stroke="#54483d" stroke-width=".6" d="{outline}"/>
</svg>
"""


def waveform_svg(peaks: Sequence[int]) -> str:
    """Return the peaks as an SVG file."""
    return SVG.format(wide=max(1, len(peaks)), high=2 * HALF_HEIGHT, outline=waveform(peaks))
