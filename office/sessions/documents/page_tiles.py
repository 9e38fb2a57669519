"""Stores and finds the tiles in which a large page is shown when it is enlarged.

A tile is one part of a sharper picture of a page, and is stored under its digest.
"""

from itertools import groupby

from sqlalchemy import Connection, func, select

from office.sessions.documents.tables import tiles


def replace_tiles(
    connection: Connection, rendition: int, page: int, rows: list[list[str]]
) -> list[str]:
    """Set a page's tiles, given as rows of digests; return the digests it had before."""
    key = {"rendition": rendition, "page": page}
    earlier = delete_tiles(connection, **key)
    for y, row in enumerate(rows, 1):
        new = [{**key, "y": y, "x": x, "picture": digest} for x, digest in enumerate(row, 1)]
        connection.execute(tiles.insert(), new)
    return earlier


def delete_tiles(connection: Connection, rendition: int, page: int | None = None) -> list[str]:
    """Delete the tiles of a page, or of all pages; return their digests."""
    statement = tiles.delete().filter_by(rendition=rendition)
    statement = statement if page is None else statement.filter_by(page=page)
    return [*connection.scalars(statement.returning(tiles.c.picture))]


def tile_grids(connection: Connection, rendition: int) -> dict[int, dict[str, int]]:
    sizes = select(tiles.c.page, func.max(tiles.c.x), func.max(tiles.c.y))
    rows = connection.execute(sizes.where(tiles.c.rendition == rendition).group_by(tiles.c.page))
    return {page: {"columns": columns, "rows": rows} for page, columns, rows in rows}


def tile_rows(connection: Connection, rendition: int, page: int) -> list[list[str]]:
    query = select(tiles).filter_by(rendition=rendition, page=page).order_by(tiles.c.y, tiles.c.x)
    rows = groupby(connection.execute(query), lambda tile: tile.y)
    return [[tile.picture for tile in row] for _, row in rows]


def tile_digests(connection: Connection, rendition: int, page: int) -> dict[str, str]:
    """Return the digests of a page's tiles by name. "3-1" is the third tile of the first row."""
    rows = connection.execute(select(tiles).filter_by(rendition=rendition, page=page))
    return {f"{tile.x}-{tile.y}": tile.picture for tile in rows}
