"""Rows and names for the pages of units."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import Connection, RowMapping, Table, func, select

from hub.auth import accounts
from hub.meeting.sitting.names import sort_key
from hub.web.requests import PageRequest
from office.kit.lists.page import parse_ids
from office.kit.rights.ability import Action, can_act, only_able
from office.kit.rights.tables import post
from office.kit.shortcuts import or_404


def row_of(connection: Connection, table: Table, id: int | str) -> RowMapping:
    """Return a row by an id that may come from an address."""
    query = select(table).where(table.c.id.in_(parse_ids([str(id)])))
    return or_404(connection.execute(query).mappings().first())


def accounts_by_name(request: PageRequest) -> dict[str, accounts.Account]:
    """Return every account by its person, in the order of given names."""
    results = sorted(
        accounts.list_accounts(request.site.auth), key=lambda account: sort_key(account.name)
    )
    return {account.person: account for account in results}


def colleagues(
    connection: Connection, request: PageRequest, held: Mapping[Any, Any]
) -> dict[str, str]:
    """Return who can stand in for a post, with name and title."""
    other, today = post.alias(), request.today
    others = select(other).where(other.c.unit == held["unit"], other.c.person != held["person"])
    staying = others.where(func.coalesce(other.c.last_day, today) >= today)
    able = can_act(Action.WORK, other.c.person, today, other.c.unit) | (other.c.first_day > today)
    titles = {row.person: row.title for row in connection.execute(staying.where(able))}
    people = (account for account in accounts_by_name(request).values() if account.person in titles)
    labels = {account.person: f"{account.name}, {titles[account.person]}" for account in people}
    return only_able(connection, request, Action.BE_NOTIFIED, labels)
