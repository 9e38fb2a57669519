"""Reaches a body: its people get a notice, and the addresses of its letters a mail."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth import accounts
from hub.clock import hall_time
from office.kit.notices import notify
from office.kit.rights import actors
from office.kit.rights.tables import post, unit
from office.kit.tables.cells import written
from office.petitions.answering import mailing
from office.petitions.answering.links import open_links
from office.petitions.answering.tables import links

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.auth.doors import Doors

PATH = "/office/answers"
ANSWERING_KINDS = ("committee", "department", "commune")
GIST = 120


def people_of(connection: Connection, body: int | None, now: int) -> list[str]:
    """Return the accounts that can answer for a unit today."""
    return actors.people_of(connection, _answering(now) & (unit.c.id == body), now)


def locked_out(doors: Doors, people: Sequence[str]) -> bool:
    """Say that a body has accounts, of which none has a password yet."""
    able = (one.person for one in accounts.every(doors) if one.has_password)
    return bool(people) and set(people).isdisjoint(able)


def with_accounts(connection: Connection, now: int) -> set[int]:
    """Return the units for which somebody can answer today."""
    return set(connection.scalars(select(post.c.unit).join(unit).where(_answering(now))))


def _answering(now: int) -> ColumnElement[bool]:
    return actors.post_in_force(hall_time(now).date()) & unit.c.kind.in_(ANSWERING_KINDS)


def gist(said: str) -> str:
    line = " ".join(said.split())
    return line if len(line) <= GIST else f"{line[:GIST].rsplit(' ', 1)[0]}…"


def facts_of(rows: Sequence[Mapping[Any, Any]]) -> dict[str, Any]:
    """Return what a notice may quote of some petitions of one body."""
    first = rows[0]
    due = min(filter(None, (one["due_again"] or one["due"] for one in rows)), default=None)
    quoted = {name: first[name] for name in ("code", "place", "body")}
    return quoted | {"text": gist(first["text"]), "count": len(rows), "day": written(due)}


def mailed_links(connection: Connection, rows: Sequence[Mapping[Any, Any]]) -> Sequence[Row[Any]]:
    """Return the open links with an address that lead to some petitions of one body."""
    papers = links.c.paper.in_({one["transfer"] for one in rows} - {None})
    return open_links(connection, papers, links.c.address != "", links.c.body == rows[0]["body"])


def tell(
    connection: Connection, rows: Sequence[Mapping[Any, Any]], key: str, now: int, **more: Any
) -> bool:
    """Tell one body about some of its petitions; say whether anybody could be reached."""
    first, facts = rows[0], facts_of(rows) | more
    path = PATH if rows[1:] else f"{PATH}/{first['id']}"
    people, today = people_of(connection, first["unit"], now), hall_time(now).date()
    for person in people:
        notify(connection, person, key, now, link=path, due=today, **facts)
    mailed = mailed_links(connection, rows)
    for link in mailed:
        own = [one for one in rows if one["transfer"] == link.paper]
        mailing.post(connection, link.id, key, facts_of(own) | more, now)
    return bool(people or mailed)
