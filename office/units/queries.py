"""Rows and names for the pages of units."""

from sqlalchemy import Connection, RowMapping, Table, select

from hub.auth import accounts
from hub.meeting.base import Refused
from hub.meeting.sitting.names import sort_key
from hub.web.asking import Ask
from office.kit.lists.page import ids_in


def row_of(connection: Connection, table: Table, id: int | str) -> RowMapping:
    """Return a row by an id that may come from an address."""
    query = select(table).where(table.c.id.in_(ids_in([str(id)])))
    row = connection.execute(query).mappings().first()
    if row is None:
        raise Refused("doors.no_page")
    return row


def accounts_by_name(ask: Ask) -> dict[str, accounts.Account]:
    """Return every account by its person, in the order of given names."""
    found = sorted(accounts.every(ask.site.doors), key=lambda one: sort_key(one.name))
    return {one.person: one for one in found}
