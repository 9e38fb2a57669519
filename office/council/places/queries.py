"""Reads the communes from the database."""

from datetime import date

from sqlalchemy import Connection, bindparam, select

from office.council.places.rules import Commune, Gazetteer
from office.council.places.tables import KINDS, communes

_ALL = select(*(communes.c[name] for name in Commune.__struct_fields__))
_ONE = _ALL.where(communes.c.id == bindparam("which"))


def gazetteer(connection: Connection) -> Gazetteer:
    return Gazetteer(Commune(**row._asdict()) for row in connection.execute(_ALL))


def commune_on(connection: Connection, id: int | None, day: date) -> Commune | None:
    """Return the commune with an id, or its successor if it has been merged by a day.

    Return None for an unknown id. A commune that still exists is read as a single row.
    """
    row = connection.execute(_ONE, {"which": id}).first() if id else None
    commune = Commune(**row._asdict()) if row else None
    return (
        gazetteer(connection).on(commune, day) if commune and not commune.exists(day) else commune
    )


def commune_names(connection: Connection) -> dict[int, str]:
    present = select(communes).filter_by(last_day=None).order_by(communes.c.name_order)
    return {row.id: f"{KINDS[row.kind]} {row.name}" for row in connection.execute(present)}
