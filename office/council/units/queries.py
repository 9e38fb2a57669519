"""Loads units, posts and people for the pages of units."""

from datetime import date

from sqlalchemy import Connection, func, select

from hub.auth import accounts
from hub.meeting.sitting.names import sort_key
from hub.web.requests import PageRequest
from office.kit.database.records import Record, fetch_first
from office.kit.database.rows import Values
from office.kit.lists.page import parse_ids
from office.kit.rights.ability import Action, can_act, only_able
from office.kit.rights.actors import lasts
from office.kit.rights.tables import BODY_KINDS, Unit, mandates, post
from office.kit.shortcuts import or_404


def get_by_id[RecordT: Record](
    connection: Connection, kind: type[RecordT], id: int | str
) -> RecordT:
    """Return a record by an id that may be text from a URL, or raise NotFound."""
    query = select(kind.stored_in).where(kind.stored_in.c.id.in_(parse_ids([str(id)])))
    return or_404(fetch_first(connection, kind, query))


def accounts_by_name(request: PageRequest) -> dict[str, accounts.Account]:
    results = sorted(
        accounts.list_accounts(request.site.auth), key=lambda account: sort_key(account.name)
    )
    return {account.person: account for account in results}


def required_delegates(connection: Connection, unit_id: int, today: date) -> set[str]:
    """Return the present and future delegates, if a unit's posts need a mandate. Else nobody."""
    if get_by_id(connection, Unit, unit_id).kind not in BODY_KINDS:
        return set()
    return set(connection.scalars(select(mandates.c.person).where(lasts(mandates, today))))


def colleagues(connection: Connection, request: PageRequest, held: Values) -> dict[str, str]:
    """Return the labels, by person, of those who can stand in for a post.

    `held` has the post's `unit` and `person`.
    """
    other, today = post.alias(), request.today
    others = select(other).where(other.c.unit == held["unit"], other.c.person != held["person"])
    staying = others.where(func.coalesce(other.c.last_day, today) >= today)
    able = can_act(Action.WORK, other.c.person, today, other.c.unit) | (other.c.first_day > today)
    titles = {row.person: row.title for row in connection.execute(staying.where(able))}
    people = (account for account in accounts_by_name(request).values() if account.person in titles)
    labels = {account.person: f"{account.name}, {titles[account.person]}" for account in people}
    return only_able(connection, request, Action.BE_NOTIFIED, labels)
