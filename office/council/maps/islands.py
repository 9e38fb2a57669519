"""The archipelagos Hoàng Sa and Trường Sa, and the inset that shows them on every map."""

from collections.abc import Iterable
from typing import NamedTuple

from markupsafe import Markup

from office.council.maps.shapes import Box, Position
from office.kit.tabular.words import normalize_text

INSET_WIDTH, INSET_HEIGHT = 150, 250
COUNTRY = "Việt Nam"


class Archipelago(NamedTuple):
    name: str
    box: Box  # open sea all round: no mainland map reaches it
    islands: tuple[Position, ...]

    def is_named(self, names: Iterable[str]) -> bool:
        return any(normalize_text(self.name) in normalize_text(name) for name in names)


# fmt: off
ARCHIPELAGOS = (
    Archipelago("Hoàng Sa", Box(111.0, 15.7, 113.0, 17.2), (
        (111.20, 15.78), (111.50, 17.09), (111.51, 16.45), (111.61, 16.53), (111.71, 16.45),
        (111.77, 16.05), (112.27, 16.98), (112.34, 16.83), (112.52, 16.04), (112.73, 16.67),
    )),
    Archipelago("Trường Sa", Box(111.5, 7.3, 116.5, 11.8), (
        (111.92, 8.64), (112.20, 8.86), (112.89, 9.55), (112.92, 7.89), (113.30, 8.17),
        (113.70, 8.97), (114.28, 11.05), (114.33, 9.88), (114.33, 11.43), (114.37, 10.38),
        (114.65, 8.86), (115.53, 9.90), (115.82, 10.82),
    )),
)
# fmt: on


def archipelago_at(lon: float, lat: float) -> Archipelago | None:
    return next(
        (archipelago for archipelago in ARCHIPELAGOS if archipelago.box.holds(lon, lat)), None
    )


def inset() -> Markup:
    """Return the inset as SVG in the colour of the text around it, always in Vietnamese."""
    frame = f'<rect x="1" y="1" width="{INSET_WIDTH - 2}" height="{INSET_HEIGHT - 2}" fill="none"'
    parts = (
        _drawn(archipelago, 10 + number * 104) for number, archipelago in enumerate(ARCHIPELAGOS)
    )
    return Markup(
        f'<g class="inset" fill="currentColor" font-size="26" text-anchor="middle" lang="vi">'
        f'{frame} stroke="currentColor"/>{"".join(parts)}'
        f'<text x="75" y="238" font-size="22">({COUNTRY})</text></g>'
    )


def _drawn(archipelago: Archipelago, top: int) -> str:
    box = archipelago.box
    scale = 66 / (box.north - box.south)
    left = (INSET_WIDTH - (box.east - box.west) * scale) / 2
    dots = (
        f'<circle cx="{left + (lon - box.west) * scale:.0f}" '
        f'cy="{top + (box.north - lat) * scale:.0f}" r="2.5"/>'
        for lon, lat in archipelago.islands
    )
    return f'{"".join(dots)}<text x="75" y="{top + 92}">{archipelago.name}</text>'
