"""Reads the outlines of communes from GeoJSON, and names what it has to leave out."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any, NamedTuple

from hub.meeting.base import Refused
from office.maps.islands import archipelago_at
from office.maps.shapes import Box, Position, box_of

if TYPE_CHECKING:
    from datetime import date

    from office.places.rules import Gazetteer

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
    """The parts of a former commune go to its successor."""
    features = _features(content)
    names = _names(features, places, today)
    parts: dict[int, list[Rings]] = {}
    faults = []
    for number, (feature, name) in enumerate(zip(features, names, strict=True), 1):
        rings, reason = _rings(feature.get("geometry"))
        _require_islands_named(rings, name)
        found = {places.on(it, today).id for it in places.candidates(name, today)}
        if reason or len(found) != 1:
            faults.append(Fault(number, name, reason or ("ambiguous" if found else "unknown")))
        elif rings in (known := parts.setdefault(found.pop(), [])):
            faults.append(Fault(number, name, "twice"))
        else:
            known.append(rings)
    if not parts:
        raise Refused(f"maps.none_{faults[0].reason}")
    return Outlines({id: [it for one in own for it in one] for id, own in parts.items()}, faults)


def _features(content: bytes) -> list[dict[str, Any]]:
    try:
        read = json.loads(content)
    except json.JSONDecodeError as broken:
        raise Refused("maps.not_json", line=broken.lineno) from None
    except (ValueError, RecursionError):
        raise Refused("maps.not_utf8") from None
    features = read.get("features") if isinstance(read, dict) else None
    if not (isinstance(features, list) and features):
        raise Refused("maps.no_features")
    return [it if isinstance(it, dict) else {} for it in features]


def _names(features: list[dict[str, Any]], places: Gazetteer, today: date) -> list[str]:
    """Every office calls the property something else: take the one that names most communes."""
    said = [it if isinstance(it := one.get("properties"), dict) else {} for one in features]
    keys = dict.fromkeys(key for one in said for key, it in one.items() if isinstance(it, str))
    columns = ([_tidy(one.get(key)) for one in said] for key in keys)

    def known(names: list[str]) -> int:
        return sum(bool(places.candidates(it, today)) for it in set(names))

    return max(columns, key=known, default=[""] * len(features))


def _tidy(name: object) -> str:
    printable = (it if it.isprintable() else " " for it in str(name or "")[:NAME_LENGTH])
    return " ".join("".join(printable).split())


def _rings(geometry: Any) -> tuple[Rings, str]:
    """Return closed rings, exact to a metre, or why there are none."""
    try:
        given = geometry["coordinates"]
        polygons = {"Polygon": [given], "MultiPolygon": given}[geometry["type"]]
        rings = [[_position(*it) for it in ring] for polygon in polygons for ring in polygon]
    except (KeyError, TypeError, ValueError, OverflowError):
        return [], "no_area"
    if not all(VIETNAM.holds(*it) for ring in rings for it in ring):
        swapped = all(VIETNAM.holds(lat, lon) for ring in rings for lon, lat in ring)
        return [], "swapped" if swapped else "projected"
    closed = [it if it[0] == it[-1] else [*it, it[0]] for it in rings if _has_area(it)]
    return closed, "" if closed else "no_area"


def _position(lon: float, lat: float, *_height: float) -> Position:
    return round(float(lon), 5), round(float(lat), 5)


def _has_area(ring: list[Position]) -> bool:
    box = box_of([ring]) if len(set(ring)) > 2 else Box(0, 0, 0, 0)
    return box.west < box.east and box.south < box.north


def _require_islands_named(rings: Rings, name: str) -> None:
    for reached in {archipelago_at(*it) for ring in rings for it in ring}:
        if reached and not reached.is_named([name]):
            raise Refused("maps.islands_unnamed", islands=reached.name)
