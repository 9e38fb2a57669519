"""The communes as SVG: projected once when they arrive, drawn by `outline_map` of `parts.html`."""

from collections.abc import Iterable
from itertools import groupby, pairwise
from math import cos, radians
from typing import NamedTuple

from markupsafe import Markup
from sqlalchemy import Connection, select

from office.council.maps.islands import INSET_HEIGHT, INSET_WIDTH, inset
from office.council.maps.shapes import Box, Ring
from office.council.maps.tables import outlines
from office.council.places.tables import communes

WIDTH, HEIGHT, MARGIN = 420, 330, 6


class Frame:
    """Fits a box into the drawing, north up."""

    def __init__(self, box: Box) -> None:
        self._lon, self._lat = (box.west + box.east) / 2, (box.south + box.north) / 2
        self._narrowed = cos(radians(self._lat))
        across = (WIDTH - 2 * MARGIN) / ((box.east - box.west) * self._narrowed)
        self._scale = min(across, (HEIGHT - 2 * MARGIN) / (box.north - box.south))

    def place(self, lon: float, lat: float) -> tuple[int, int]:
        x = WIDTH / 2 + (lon - self._lon) * self._narrowed * self._scale
        return round(x), round(HEIGHT / 2 - (lat - self._lat) * self._scale)

    def path(self, rings: Iterable[Ring]) -> str:
        """Return rings as an SVG path. Rounding thins a border out alike for both its communes."""
        drawn = []
        for ring in rings:
            points = [entry for entry, _ in groupby(self.place(*entry) for entry in ring)]
            steps = " ".join(f"{x - a} {y - b}" for (a, b), (x, y) in pairwise(points))
            drawn.append(f"M{points[0][0]} {points[0][1]}l{steps or '0 0'}z")
        return "".join(drawn).replace(" -", "-")


class Shape(NamedTuple):
    commune: int
    name: str
    path: str
    x: int
    y: int


class Sketch(NamedTuple):
    """The drawing of all communes, with the inset that shows the two archipelagos."""

    shapes: list[Shape]
    inset: Markup
    width: int = WIDTH + INSET_WIDTH
    height: int = HEIGHT
    inset_at: str = f"translate({WIDTH} {HEIGHT - INSET_HEIGHT})"


def sketch_of(connection: Connection) -> Sketch | None:
    """Return the drawing, or nothing if the province has brought no outlines."""
    outline = outlines.c
    drawn = select(outline.commune, communes.c.name, outline.path, outline.x, outline.y).join_from(
        outlines, communes
    )
    rows = connection.execute(drawn.where(outline.path != "").order_by(outline.commune)).all()
    return Sketch([Shape(*row) for row in rows], inset()) if rows else None
