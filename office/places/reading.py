"""Reads the communes from the database."""

from functools import lru_cache
from typing import Any

from sqlalchemy import Connection, Row, select

from office.places.rules import Commune, Gazetteer
from office.places.tables import KINDS, communes

_ALL = select(*(communes.c[name] for name in Commune.__struct_fields__))


def gazetteer(connection: Connection) -> Gazetteer:
    return _gazetteer_of(tuple(connection.execute(_ALL).all()))


@lru_cache(maxsize=1)  # every report asks, and communes seldom change
def _gazetteer_of(rows: tuple[Row[Any], ...]) -> Gazetteer:
    return Gazetteer(Commune(**row._asdict()) for row in rows)


def commune_names(connection: Connection) -> dict[int, str]:
    """Return the present communes in Vietnamese order."""
    present = select(communes).filter_by(last_day=None).order_by(communes.c.name_order)
    return {it.id: f"{KINDS[it.kind]} {it.name}" for it in connection.execute(present)}
