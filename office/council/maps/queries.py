"""Looks up villages, outlines and the vector map for other modules."""

from sqlalchemy import Connection, select

from office.council.maps.shapes import Point, contains
from office.council.maps.tables import MapSource, outlines, sources, villages
from office.council.places.tables import communes
from office.kit.database.records import fetch_first

TILES, OUTLINES = "tiles", "outlines"


def villages_of(connection: Connection, commune: int) -> list[str]:
    """Return a commune's villages in Vietnamese order, with those of communes that it absorbed."""
    former = select(communes.c.id).filter_by(successor=commune)
    within = (villages.c.commune == commune) | villages.c.commune.in_(former)
    names = select(villages.c.name).where(within).order_by(villages.c.name_order)
    return list(dict.fromkeys(connection.scalars(names)))


def commune_at(connection: Connection, point: Point) -> int | None:
    """Return the commune whose outline holds a latitude and longitude."""
    (lat, lon), outline = point, outlines.c
    near = select(outline.commune, outline.rings).where(
        outline.west <= lon, outline.east >= lon, outline.south <= lat, outline.north >= lat
    )
    rows = connection.execute(near.order_by(outline.commune)).all()
    return next((int(id) for id, rings in rows if contains(rings, lon, lat)), None)


def middle_of(connection: Connection, commune: int | None = None) -> Point | None:
    """Return where a map opens: inside a commune, or else where the vector map says."""
    inside = select(outlines.c.lat, outlines.c.lon).filter_by(commune=commune)
    if row := connection.execute(inside).first():
        return row.lat, row.lon
    tiles = source_of(connection, TILES)
    return (tiles.facts["lat"], tiles.facts["lon"]) if tiles else None


def source_of(connection: Connection, kind: str) -> MapSource | None:
    return fetch_first(connection, MapSource, select(sources).filter_by(kind=kind))


def has_map(connection: Connection) -> bool:
    return source_of(connection, TILES) is not None
