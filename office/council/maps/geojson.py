"""Reads the outlines of communes from GeoJSON, and names what it has to leave out.

A ring is a closed line of positions; a commune's outline is one or more rings.
"""

import json
from datetime import date
from typing import Any, NamedTuple

from hub.errors import UserError
from office.council.maps.islands import archipelago_at
from office.council.maps.shapes import Box, Position, box_of
from office.council.places.rules import Gazetteer

Rings = list[list[Position]]
VIETNAM = Box(102, 6, 118, 24)
NAME_LENGTH = 80


class Fault(NamedTuple):
    number: int  # of the feature in its file
    name: str
    reason: str


class Outlines(NamedTuple):
    rings: dict[int, Rings]  # by commune
    faults: list[Fault]


def read_outlines(content: bytes, places: Gazetteer, today: date) -> Outlines:
    """Read the rings of each commune from a file. A former commune's go to its successor."""
    features = _features(content)
    names = _names(features, places, today)
    parts: dict[int, list[Rings]] = {}
    faults = []
    for number, (feature, name) in enumerate(zip(features, names, strict=True), 1):
        rings, reason = _rings(feature.get("geometry"))
        _require_islands_named(rings, name)
        result = {places.on(commune, today).id for commune in places.candidates(name, today)}
        if reason or len(result) != 1:
            faults.append(Fault(number, name, reason or ("ambiguous" if result else "unknown")))
        elif rings in (known := parts.setdefault(result.pop(), [])):
            faults.append(Fault(number, name, "twice"))
        else:
            known.append(rings)
    if not parts:
        raise UserError(f"maps.none_{faults[0].reason}")
    return Outlines(
        {id: [entry for element in own for entry in element] for id, own in parts.items()}, faults
    )


def _features(content: bytes) -> list[dict[str, Any]]:
    try:
        read = json.loads(content)
    except json.JSONDecodeError as broken:
        raise UserError("maps.not_json", line=broken.lineno) from None
    except ValueError, RecursionError:
        raise UserError("maps.not_utf8") from None
    features = read.get("features") if isinstance(read, dict) else None
    if not (isinstance(features, list) and features):
        raise UserError("maps.no_features")
    return [feature if isinstance(feature, dict) else {} for feature in features]


def _names(features: list[dict[str, Any]], places: Gazetteer, today: date) -> list[str]:
    """Return each feature's name, from the property that names the most communes.

    Every office calls that property something else.
    """
    properties = [
        given if isinstance(given := feature.get("properties"), dict) else {}
        for feature in features
    ]
    keys = dict.fromkeys(
        key for element in properties for key, entry in element.items() if isinstance(entry, str)
    )
    columns = ([_tidy(entry.get(key)) for entry in properties] for key in keys)

    def known(names: list[str]) -> int:
        return sum(bool(places.candidates(name, today)) for name in set(names))

    return max(columns, key=known, default=[""] * len(features))


def _tidy(name: object) -> str:
    printable = (value if value.isprintable() else " " for value in str(name or "")[:NAME_LENGTH])
    return " ".join("".join(printable).split())


def _rings(geometry: Any) -> tuple[Rings, str]:
    """Return a geometry's closed rings, rounded to about a metre, and "".

    If it is unusable, return no rings and the reason: "no_area", "swapped" (latitude comes first)
    or "projected" (the positions lie outside Viet Nam either way).
    """
    try:
        given = geometry["coordinates"]
        polygons = {"Polygon": [given], "MultiPolygon": given}[geometry["type"]]
        rings = [[_position(*entry) for entry in ring] for polygon in polygons for ring in polygon]
    except KeyError, TypeError, ValueError, OverflowError:
        return [], "no_area"
    if not all(VIETNAM.holds(*entry) for ring in rings for entry in ring):
        swapped = all(VIETNAM.holds(lat, lon) for ring in rings for lon, lat in ring)
        return [], "swapped" if swapped else "projected"
    closed = [
        ring if ring[0] == ring[-1] else [*ring, ring[0]] for ring in rings if _has_area(ring)
    ]
    return closed, "" if closed else "no_area"


def _position(lon: float, lat: float, *_height: float) -> Position:
    return round(float(lon), 5), round(float(lat), 5)


def _has_area(ring: list[Position]) -> bool:
    box = box_of([ring]) if len(set(ring)) > 2 else Box(0, 0, 0, 0)
    return box.west < box.east and box.south < box.north


def _require_islands_named(rings: Rings, name: str) -> None:
    """Refuse an outline that reaches an archipelago without bearing its name."""
    for reached in {archipelago_at(*entry) for ring in rings for entry in ring}:
        if reached and not reached.is_named([name]):
            raise UserError("maps.islands_unnamed", islands=reached.name)
