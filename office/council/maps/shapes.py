"""Plane geometry on longitude and latitude, which is exact enough within a province."""

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import NamedTuple

Point = tuple[float, float]  # latitude, longitude
Position = tuple[float, float]  # longitude first, as in GeoJSON
Ring = Sequence[Position]  # ends where it begins


class Box(NamedTuple):
    west: float
    south: float
    east: float
    north: float

    def holds(self, lon: float, lat: float) -> bool:
        return self.west <= lon <= self.east and self.south <= lat <= self.north

    def meets(self, other: Box) -> bool:
        across = self.west < other.east and other.west < self.east
        return across and self.south < other.north and other.south < self.north


def box_of(rings: Iterable[Ring]) -> Box:
    lons, lats = zip(*(entry for ring in rings for entry in ring), strict=True)
    return Box(min(lons), min(lats), max(lons), max(lats))


def crossings(rings: Iterable[Ring], lat: float) -> list[float]:
    """Return the longitudes at which a parallel enters and leaves a shape, from the west."""
    return sorted(
        x1 + (lat - y1) / (y2 - y1) * (x2 - x1)
        for ring in rings
        for (x1, y1), (x2, y2) in pairwise(ring)
        if (y1 > lat) != (y2 > lat)
    )


def contains(rings: Iterable[Ring], lon: float, lat: float) -> bool:
    return sum(crossing > lon for crossing in crossings(rings, lat)) % 2 == 1


def inner_point(rings: Sequence[Ring]) -> Position:
    """Return a point inside a shape: the middle of its widest stretch at half height.

    The centre of a bent commune may lie outside it.
    """
    largest = max((box_of([ring]) for ring in rings), key=lambda box: box.north - box.south)
    lat = (largest.south + largest.north) / 2
    results = crossings(rings, lat)
    west, east = max(
        zip(results[::2], results[1::2], strict=True), key=lambda entry: entry[1] - entry[0]
    )
    return (west + east) / 2, lat
