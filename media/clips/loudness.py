"""Brings a clip's sound to one loudness (EBU R128) and writes it as MP3 and Opus."""

from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from av.audio.frame import AudioFrame

from media.clips.pcm import (
    FORMATS,
    RATE,
    SAMPLE,
    SILENCE_LUFS,
    AudioWriter,
    GainFilter,
    loudness_of,
    peak,
)

BLOCK = RATE * SAMPLE  # a second at a time
MAX_GAIN = 30.0  # what is fainter is noise, and stays faint
TOLERANCE = 0.5  # LU
TRIES = 3
PEAKS = 240
FULL_SCALE = 32_768


class Level(NamedTuple):
    """How loud a sound was, by how much it was raised, and how loud it is now."""

    was: float | None
    gain: float
    now: float


def normalize(
    raw: Path, files: Mapping[str, Path], tags: Mapping[str, str], target: float
) -> Level:
    """Write a sound in each format at this loudness; its own faintness bounds it."""
    was = loudness_of(blocks(raw))
    if was < SILENCE_LUFS:
        return Level(None, 0.0, encode(raw, files, tags, 0.0))
    gain = min(target - was, MAX_GAIN)
    now = encode(raw, files, tags, gain)
    for _ in range(TRIES - 1):
        missing = target - now
        if abs(missing) <= TOLERANCE or gain + missing > MAX_GAIN:
            break
        gain += missing  # a limiter has taken some of it
        now = encode(raw, files, tags, gain)
    return Level(was, gain, now)


def encode(raw: Path, files: Mapping[str, Path], tags: Mapping[str, str], gain: float) -> float:
    """Write a sound raised by so many decibels, and return how loud it has become."""
    chain = GainFilter(gain)
    with ExitStack() as stack:
        outputs = [stack.enter_context(AudioWriter(files[kind], kind, tags)) for kind in FORMATS]
        for frame in _filtered(chain, raw):
            pts = frame.pts
            for output in outputs:
                frame.pts = pts
                output.put(frame)
    return chain.loudness


def _filtered(chain: GainFilter, raw: Path) -> Iterator[AudioFrame]:
    for block in blocks(raw):
        yield from chain.put(block)
    yield from chain.end()


def blocks(raw: Path, size: int = BLOCK) -> Iterator[bytes]:
    """Yield a file of plain sound piece by piece."""
    with raw.open("rb") as opened:
        while block := opened.read(size):
            yield block


def peaks_of(raw: Path, count: int = PEAKS) -> tuple[int, ...]:
    """Return the outline of a sound: peaks of a hundred, the highest one always a hundred."""
    samples = raw.stat().st_size // SAMPLE
    each = max(1, -(-samples // count)) * SAMPLE
    results = [_peak_of(block) for block in blocks(raw, each)]
    highest = max(results, default=0)
    return tuple(
        round(100 * value / highest) if highest > FULL_SCALE // 2000 else 0 for value in results
    )


def _peak_of(block: bytes) -> int:
    return max((peak(block[at : at + BLOCK]) for at in range(0, len(block), BLOCK)), default=0)
