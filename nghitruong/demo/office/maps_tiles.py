"""Writes made-up features as vector tiles. None is clipped, so each must be smaller than a tile."""

import gzip
import io
from collections import defaultdict
from collections.abc import Iterable
from itertools import pairwise
from typing import Any, NamedTuple

from office.council.maps.shapes import Position, box_of
from office.council.maps.tiles import tile_at, tiles_over

POINT, LINE, AREA = 1, 2, 3
EXTENT = 4096
MOVE, DRAW, CLOSE = 1, 2, 7


class Feature(NamedTuple):
    layer: str
    kind: int
    points: list[Position]  # an area's go clockwise
    name: str = ""


def archive_of(features: list[Feature], zooms: Iterable[int] = (10, 11, 12, 13)) -> bytes:
    from pmtiles import tile, writer

    held: dict[tuple[int, int, int], list[Feature]] = defaultdict(list)
    for zoom in zooms:
        for feature in features:
            for column, row in tiles_over(zoom, box_of([feature.points])):
                held[zoom, column, row].append(feature)
    file = io.BytesIO()
    writing: Any = writer.Writer(file)  # type: ignore[no-untyped-call]
    for at in sorted(held, key=lambda entry: tile.zxy_to_tileid(*entry)):
        writing.write_tile(tile.zxy_to_tileid(*at), gzip.compress(_tile(held[at], *at), mtime=0))
    corners = ("min_lon_e7", "min_lat_e7", "max_lon_e7", "max_lat_e7")
    box = (round(value * 1e7) for value in box_of(entry.points for entry in features))
    kinds = {"tile_type": tile.TileType.MVT, "tile_compression": tile.Compression.GZIP}
    layers = [{"id": value} for value in dict.fromkeys(entry.layer for entry in features)]
    about = {"vector_layers": layers, "attribution": "Bản đồ giả định"}
    writing.finalize(dict(zip(corners, box, strict=True)) | kinds, about)
    return file.getvalue()


def _tile(features: list[Feature], *at: int) -> bytes:
    """The numbers are those of the fields in Mapbox Vector Tile 2.1."""
    layers = []
    for layer in dict.fromkeys(entry.layer for entry in features):
        own = [entry for entry in features if entry.layer == layer]
        parts = [_field(15, 2), _field(1, layer.encode()), _field(3, b"name"), _field(5, EXTENT)]
        for number, feature in enumerate(own):
            drawn = (
                _field(2, _packed([0, number])),
                _field(3, feature.kind),
                _field(4, _way(feature, *at)),
            )
            parts += [_field(2, b"".join(drawn)), _field(4, _field(1, feature.name.encode()))]
        layers.append(_field(3, b"".join(parts)))
    return b"".join(layers)


def _way(feature: Feature, zoom: int, column: int, row: int) -> bytes:
    placed = (tile_at(zoom, *point) for point in feature.points)
    points = [(round((x - column) * EXTENT), round((y - row) * EXTENT)) for x, y in placed]
    steps = [value for (a, b), (x, y) in pairwise([(0, 0), *points]) for value in (x - a, y - b)]
    signed = [step << 1 ^ step >> 31 for step in steps]
    further = [(len(points) - 1) << 3 | DRAW, *signed[2:]] if feature.kind != POINT else []
    return _packed(
        [1 << 3 | MOVE, *signed[:2], *further, *[1 << 3 | CLOSE] * (feature.kind == AREA)]
    )


def _field(number: int, value: int | bytes) -> bytes:
    if isinstance(value, int):
        return _packed([number << 3, value])
    return _packed([number << 3 | 2, len(value)]) + value


def _packed(numbers: Iterable[int]) -> bytes:
    from pmtiles.tile import write_varint

    file = io.BytesIO()
    for number in numbers:
        write_varint(file, number)
    return file.getvalue()
