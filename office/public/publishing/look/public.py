"""The council's look on the portal: its names, contacts, emblem and accessibility statement.

All of it is public.
"""

from datetime import date

from msgspec import Struct, convert
from sqlalchemy import Connection, select

from office.kit.council.tables import looks

_ALL = select(looks)


class Look(Struct, frozen=True, kw_only=True):
    """Everything is empty until the office fills it in."""

    name: str = ""  # of the council
    title: str = ""  # of its portal
    name_en: str = ""
    title_en: str = ""
    address: str = ""
    phone: str = ""
    email: str = ""
    responsible: str = ""  # the person who answers for the portal
    data_protection: str = ""  # the person or unit for personal data, and how to reach them
    small: bool = False  # a commune's council, which has half of the menus
    emblem: str | None = None  # the digest of a PNG
    works: str = ""  # this and the rest are the statement of accessibility, a point a line
    lacks: str = ""
    help: str = ""
    tested_by: str = ""
    tested_on: date | None = None


def look_of(connection: Connection) -> Look:
    row = connection.execute(_ALL).mappings().first()
    return convert({str(name): entry for name, entry in (row or {}).items()}, Look)
