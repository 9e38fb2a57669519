"""Reads the communes from the database."""

from sqlalchemy import Connection, select

from office.places.rules import Commune, Gazetteer
from office.places.tables import KINDS, communes


def gazetteer(connection: Connection) -> Gazetteer:
    columns = select(*(communes.c[name] for name in Commune.__struct_fields__))
    return Gazetteer(Commune(**row._asdict()) for row in connection.execute(columns))


def commune_names(connection: Connection) -> dict[int, str]:
    """Return the present communes in Vietnamese order."""
    present = select(communes).filter_by(last_day=None).order_by(communes.c.name_order)
    return {it.id: f"{KINDS[it.kind]} {it.name}" for it in connection.execute(present)}
