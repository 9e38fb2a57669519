"""What a source has led to, for its own page and "Việc hôm nay"."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import quote

from sqlalchemy import func, select

from hub.catalogue import text
from office.kit.rights import actor_of
from office.kit.today import Todo
from office.ledger.tables import promises
from office.tasks.giving.sheet import State
from office.tasks.giving.sources import passages_of
from office.tasks.giving.tables import drafts
from office.tasks.records import COUNTED, PATH
from office.tasks.rights import GIVE, READ
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping

    from hub.web.asking import Ask

MOST_TODOS = 5
NEW = f"{PATH}/new"


class Part(NamedTuple):
    """One subject. `address` is empty where this person can give no task for it."""

    address: str
    tasks: list[RowMapping]
    held: int


class Given(NamedTuple):
    """What the macros of `giving/parts.html` draw."""

    parts: dict[str, Part]  # by the end of the subject: an article's number, a promise's id
    address: str  # for all parts at once
    today: date


def address_of(subject: str) -> str:
    return f"{NEW}?subject={quote(subject, safe=':')}"


def held_of(person: str) -> ColumnElement[bool]:
    return (drafts.c.owner == person) & (drafts.c.state == State.OPEN)


def given_for(ask: Ask, subject: str, *, in_parts: bool = False) -> Given:
    """With `in_parts` the subject is a whole resolution, whose articles have the tasks."""
    with ask.site.office.connect() as connection:
        offered = [it.origin.subject for it in passages_of(connection, subject, actor_of(ask))]
        own = tasks.c.subject == subject
        if in_parts:
            own = tasks.c.subject.startswith(f"{subject}:", autoescape=True)
        parts = _parts(connection, ask, offered, own)
    whole = any(it.address for it in parts.values())
    return Given(parts, address_of(subject) if whole else "", ask.today)


def given_for_promises(ask: Ask, session: int) -> Given:
    with ask.site.office.connect() as connection:
        told = connection.scalars(select(promises.c.id).filter_by(session=session))
        own = tasks.c.subject.startswith(f"promise:{session}:")
        return Given(_parts(connection, ask, [f"promise:{it}" for it in told], own), "", ask.today)


def _parts(
    connection: Connection, ask: Ask, offered: list[str], own: ColumnElement[bool]
) -> dict[str, Part]:
    if not ask.here.may(READ.allowed):
        return {}
    offered = offered if ask.here.may(GIVE.allowed) else []
    counted = select(drafts.c.subject, func.count()).group_by(drafts.c.subject)
    counted = counted.where(drafts.c.subject.in_(offered), drafts.c.state == State.OPEN)
    held = {row[0]: row[1] for row in connection.execute(counted)}
    parts = {it: Part(address_of(it), [], held.get(it, 0)) for it in offered}
    for row in connection.execute(select(tasks).where(own, COUNTED).order_by("id")).mappings():
        parts.setdefault(row["subject"], Part("", [], 0)).tasks.append(row)
    return {subject.rpartition(":")[2]: part for subject, part in parts.items()}


def today(ask: Ask) -> Iterator[Todo]:
    held = select(drafts.c.subject, func.count(), func.min(drafts.c.title))
    held = held.where(held_of(ask.session.person)).group_by(drafts.c.subject)
    with ask.site.office.connect() as connection:
        found = connection.execute(held.order_by(func.min(drafts.c.id)).limit(MOST_TODOS)).all()
    for subject, count, detail in found:
        title, act = (
            text(ask.here.language, f"giving.todo_{it}", count=count) for it in ("title", "act")
        )
        yield Todo(title=title, path=address_of(subject), act=act, detail=detail)
