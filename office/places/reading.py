"""Reads the communes from the database."""

from sqlalchemy import Connection, select

from office.places.rules import Commune, Gazetteer
from office.places.tables import communes


def gazetteer(connection: Connection) -> Gazetteer:
    columns = select(*(communes.c[name] for name in Commune.__struct_fields__))
    return Gazetteer(Commune(**row._asdict()) for row in connection.execute(columns))
