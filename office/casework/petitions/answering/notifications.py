"""Notifies a body: its accounts get a notice, and the addresses of its links get a mail."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import ColumnElement, Connection, select

from hub.auth import accounts
from hub.auth.service import AuthService
from hub.clock import localtime
from office.casework.petitions.answering import mail
from office.casework.petitions.answering.links import active_links
from office.casework.petitions.answering.tables import PetitionLink, links
from office.casework.petitions.tables import Petition
from office.kit.council.workspace import (
    DELEGATION_WORK,
)
from office.kit.notices import notify
from office.kit.rights import actors
from office.kit.rights.tables import OUTSIDE_KINDS, post, unit
from office.kit.tabular.cells import format_value
from office.kit.text import gist

PATH = "/office/answers"
ANSWERING_KINDS = ("standing", "committee", *OUTSIDE_KINDS)


def people_of(connection: Connection, body: int | None, now: int) -> list[str]:
    return actors.people_in_units(connection, _answering(now) & (unit.c.id == body), now)


def locked_out(auth: AuthService, people: Sequence[str]) -> bool:
    """Return whether a body has accounts but none of them has a password yet."""
    able = (account.person for account in accounts.list_accounts(auth) if account.has_password)
    return bool(people) and set(people).isdisjoint(able)


def with_accounts(connection: Connection, now: int) -> set[int]:
    return set(connection.scalars(select(post.c.unit).join(unit).where(_answering(now))))


def _answering(now: int) -> ColumnElement[bool]:
    return actors.post_is_staffed(localtime(now).date()) & unit.c.kind.in_(ANSWERING_KINDS)


def facts_of(rows: Sequence[Petition]) -> dict[str, Any]:
    first = rows[0]
    due = min(filter(None, (row.due_again or row.due for row in rows)), default=None)
    quoted = {"code": first.code, "place": first.place, "body": first.body}
    if first.workspace == DELEGATION_WORK:
        quoted["workspace"] = DELEGATION_WORK
    return quoted | {"text": gist(first.text), "count": len(rows), "day": format_value(due)}


def mailed_links(connection: Connection, rows: Sequence[Petition]) -> list[PetitionLink]:
    papers = links.c.paper.in_({row.transfer for row in rows} - {None})
    return active_links(connection, papers, links.c.address != "", links.c.body == rows[0].body)


def notify_about_petitions(
    connection: Connection, rows: Sequence[Petition], key: str, now: int, **more: Any
) -> bool:
    """Notify one body about some of its petitions. Return whether anybody was reached."""
    first, facts = rows[0], facts_of(rows) | more
    has_page = not rows[1:] and key != mail.ANNULLED  # the body can no longer open that one
    path = f"{PATH}/{first.id}" if has_page else PATH
    people, today = people_of(connection, first.unit, now), localtime(now).date()
    for person in people:
        notify(connection, person, key, now, link=path, due=today, **facts)
    mailed = mailed_links(connection, rows)
    for link in mailed:
        in_letter = [row for row in rows if row.transfer == link.paper]
        mail.OUTBOX.post(connection, link.id, key, facts_of(in_letter) | more, now)
    return bool(people or mailed)
