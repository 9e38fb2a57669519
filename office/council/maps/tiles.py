"""Checks a PMTiles archive and returns what the map must know of it."""

import re
import zlib
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache, partial
from html import unescape
from itertools import product
from math import asinh, pi, radians, tan
from typing import IO, TYPE_CHECKING, Any

from hub.errors import UserError
from office.council.maps.geojson import VIETNAM
from office.council.maps.islands import ARCHIPELAGOS
from office.council.maps.shapes import Box

if TYPE_CHECKING:
    from pmtiles.reader import Reader

MAX_FRAGMENT = 16 << 20  # bytes of one tile or directory, packed or not
STREETS = 12  # the zoom from which a place can be pointed at
# No tile of these zooms holds both an archipelago and the mainland, which has streets of its name.
AT_SEA = range(7, 11)
MOST_LAYERS = 60
_GZIP = b"\x1f\x8b"


def facts_of(file: IO[bytes]) -> dict[str, Any]:
    """Return an archive's bounds, centre, zooms, layers and credit, or refuse the archive."""
    from pmtiles.reader import Reader
    from pmtiles.tile import SpecVersionUnsupported

    reader = Reader(lru_cache(64)(partial(_read_fragment, file)))  # type: ignore[no-untyped-call]
    try:
        return _facts(reader, file.seek(0, 2))
    except SpecVersionUnsupported:
        raise UserError("maps.old_version") from None
    except UserError:
        raise
    except Exception as broken:  # the reader raises all sorts over a broken file
        raise UserError("maps.damaged") from broken


def tile_at(zoom: int, lon: float, lat: float) -> tuple[float, float]:
    """Return column and row in Web Mercator, with the share of the tile as their fraction."""
    return (lon + 180) / 360 * 2**zoom, (1 - asinh(tan(radians(lat))) / pi) / 2 * 2**zoom


def tiles_over(zoom: int, box: Box) -> Iterator[tuple[int, int]]:
    (left, top), (right, bottom) = (
        map(int, tile_at(zoom, *entry)) for entry in ((box.west, box.north), (box.east, box.south))
    )
    return product(range(left, right + 1), range(top, bottom + 1))


def _facts(reader: Any, size: int) -> dict[str, Any]:
    header = reader.header()
    _require_usable(header, size)
    corners = ("min_lon", "min_lat", "max_lon", "max_lat")
    box = Box(*(header[f"{corner}_e7"] / 1e7 for corner in corners))
    # A box meets itself only if it has an area.
    if not (box.meets(VIETNAM) and box.meets(box)):
        raise UserError("maps.elsewhere")
    _require_islands_named(reader, box)
    metadata = reader.metadata()
    layers = [str(entry["id"]) for entry in metadata.get("vector_layers", ())][:MOST_LAYERS]
    if not layers:
        raise UserError("maps.no_layers")
    lon, lat = header["center_lon_e7"] / 1e7, header["center_lat_e7"] / 1e7
    if not box.holds(lon, lat):
        lon, lat = (box.west + box.east) / 2, (box.south + box.north) / 2
    reader.get(header["min_zoom"], *map(int, tile_at(header["min_zoom"], lon, lat)))
    credit = unescape(re.sub(r"<[^>]*>", "", str(metadata.get("attribution", ""))[:2000]))[:120]
    zooms = [header["min_zoom"], header["max_zoom"]]
    return {"box": box, "lon": lon, "lat": lat, "zooms": zooms, "layers": layers, "credit": credit}


def _require_usable(header: dict[str, Any], size: int) -> None:
    if header["tile_data_offset"] + header["tile_data_length"] > size:
        raise UserError("maps.cut_short")
    if header["tile_type"].name != "MVT":
        raise UserError("maps.not_vector")
    packing = header["internal_compression"].name, header["tile_compression"].name
    if packing not in (("GZIP", "GZIP"), ("GZIP", "NONE")):
        raise UserError("maps.not_gzip")
    if header["max_zoom"] < STREETS:
        raise UserError("maps.too_coarse", zoom=header["max_zoom"], needed=STREETS)


def _require_islands_named(reader: Reader, box: Box) -> None:
    """Refuse a map whose bounds reach an archipelago that it does not name."""
    for archipelago in ARCHIPELAGOS:
        if box.meets(archipelago.box) and not archipelago.is_named(_texts(reader, archipelago.box)):
            raise UserError("maps.islands_unnamed", islands=archipelago.name)


def _texts(reader: Any, box: Box) -> Iterator[str]:
    """Yield the tiles over a box as text. A vector tile holds its names as plain UTF-8."""
    for zoom in AT_SEA:
        for column, row in tiles_over(zoom, box):
            yield _unpacked(reader.get(zoom, column, row) or b"").decode(errors="replace")


def _read_fragment(file: IO[bytes], offset: int, length: int) -> bytes:
    """Read a part of the archive, and refuse one that would unpack to more than `MAX_FRAGMENT`."""
    file.seek(offset)
    fragment = file.read(min(length, MAX_FRAGMENT))
    with suppress(zlib.error):  # whoever uses it says so
        _unpacked(fragment)  # the reader itself would unpack without a bound
    return fragment


def _unpacked(fragment: bytes) -> bytes:
    """Decompress gzipped bytes. Refuse a result of `MAX_FRAGMENT` bytes or more."""
    whole = (
        zlib.decompressobj(31).decompress(fragment, MAX_FRAGMENT)
        if fragment.startswith(_GZIP)
        else fragment
    )
    if len(whole) >= MAX_FRAGMENT:
        raise UserError("maps.damaged")
    return whole
