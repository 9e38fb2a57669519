"""Rows and names for the pages of units."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import Connection, RowMapping, Table, func, select

from hub.auth import accounts
from hub.meeting.base import Refused
from hub.meeting.sitting.names import sort_key
from hub.web.asking import Ask
from office.kit.lists.page import ids_in
from office.kit.rights.tables import post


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


def colleagues(connection: Connection, ask: Ask, held: Mapping[Any, Any]) -> dict[str, str]:
    """Return who can stand in for a post, with name and title."""
    today = ask.today
    others = select(post).where(post.c.unit == held["unit"], post.c.person != held["person"])
    staying = others.where(func.coalesce(post.c.last_day, today) >= today)
    titles = {row.person: row.title for row in connection.execute(staying)}
    people = (one for one in accounts_by_name(ask).values() if one.person in titles)
    return {one.person: f"{one.name}, {titles[one.person]}" for one in people if not one.closed}
