"""A MapLibre style for whatever layers an archive has. It names no glyphs, sprites or hosts."""

import re
from collections.abc import Iterator
from typing import Any

from office.council.maps.islands import ARCHIPELAGOS, COUNTRY
from office.kit.tabular.words import normalize_text

Json = dict[str, Any]
LAND, WATER, HOUSE, EDGE, ROAD, INK = (
    "#fbf7ee",
    "#cfdcdf",
    "#d9cfba",
    "#8a7d6c",
    "#ffffff",
    "#3d332b",
)
# By the names of OpenMapTiles, Protomaps and Shortbread, and Vietnamese ones. Borders are never
# drawn: only the state says where they run.
ROLES = {
    "border": "boundar|admin|bien gioi|dia gioi|ranh gioi",
    "water": "water|ocean|river|thuy he|song|mat nuoc",
    "house": r"building|\bnha\b",
    "road": "road|street|transportation|highway|giao thong|duong",
}
_NAME = ["coalesce", *(["get", value] for value in ("name:vi", "ten", "Ten", "TEN", "name")), ""]
_VIETNAMESE = [*_NAME[:-2], ""]
_CORNERS = [
    [[[west, south], [east, south], [east, north], [west, north], [west, south]]]
    for west, south, east, north in (archipelago.box for archipelago in ARCHIPELAGOS)
]
# On the archipelagos a plain `name` may be another country's.
_AT_SEA = ["within", {"type": "MultiPolygon", "coordinates": _CORNERS}]
_LABEL = ["case", _AT_SEA, _VIETNAMESE, _NAME]
_LETTERS = {"text-color": INK, "text-halo-color": LAND, "text-halo-width": 2}


def style_of(facts: Json, path: str) -> Json:
    """Return the style for the archive at `path` with the layers in `facts`, except borders."""
    roles = {entry: role for entry in facts["layers"] if (role := _role(entry)) != "border"}
    drawn = [(order, name, entry) for name, role in roles.items() for order, entry in _layers(role)]
    layers = [
        {"id": str(number), "source": "own", "source-layer": name, **layer}
        for number, (_, name, layer) in enumerate(sorted(drawn, key=lambda entry: entry[0]))
    ]
    ground = {"id": "ground", "type": "background", "paint": {"background-color": LAND}}
    names = {"id": "islands", "source": "islands", **_label("Point", ["get", "name"], 16)}
    sources = {"own": {"type": "vector", "url": f"pmtiles://{path}"}, "islands": _islands()}
    return {"version": 8, "sources": sources, "layers": [ground, *layers, names]}


def _role(layer: str) -> str:
    """Return the one of `ROLES` that a layer's name suggests, or ""."""
    return next(
        (role for role, names in ROLES.items() if re.search(names, normalize_text(layer))), ""
    )


def _layers(role: str) -> Iterator[tuple[int, Json]]:
    """Yield the style layers that draw a role, each with its drawing order, lowest first."""
    if role == "water":
        yield 1, _fill(WATER)
        yield 1, _line(WATER, 1, 8)
    if role == "house":
        yield 2, _fill(HOUSE)
    if role == "road":
        yield 3, _line(EDGE, 1.5, 16)
        yield 4, _line(ROAD, 0, 13)
        yield 5, _label("LineString", _LABEL, 13)
    yield 6, _label("Point", _LABEL, 14)


def _only(shape: str) -> list[Any]:
    return ["match", ["geometry-type"], [shape, f"Multi{shape}"], True, False]


def _fill(colour: str) -> Json:
    return {"type": "fill", "filter": _only("Polygon"), "paint": {"fill-color": colour}}


def _line(colour: str, far: float, near: float) -> Json:
    """Return a layer of lines, whose width grows from `far` at zoom 11 to `near` at zoom 18."""
    width = ["interpolate", ["exponential", 1.5], ["zoom"], 11, far, 18, near]
    paint = {"line-color": colour, "line-width": width}
    layout = {"line-cap": "round", "line-join": "round"}
    return {"type": "line", "filter": _only("LineString"), "paint": paint, "layout": layout}


def _label(shape: str, words: list[Any], size: int) -> Json:
    """Return a layer of names.

    Without `glyphs` MapLibre draws letters with the phone's own font.
    """
    along = "point" if shape == "Point" else "line"
    layout = {"text-field": words, "text-size": size, "text-font": ["sans-serif"]}
    placed = layout | {"symbol-placement": along}
    return {"type": "symbol", "filter": _only(shape), "layout": placed, "paint": _LETTERS}


def _islands() -> Json:
    features = [
        {
            "type": "Feature",
            "properties": {"name": f"Quần đảo {name} ({COUNTRY})"},
            "geometry": {"type": "Point", "coordinates": [(west + east) / 2, (south + north) / 2]},
        }
        for name, (west, south, east, north), _ in ARCHIPELAGOS
    ]
    return {"type": "geojson", "data": {"type": "FeatureCollection", "features": features}}
