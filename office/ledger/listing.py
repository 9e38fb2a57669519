"""One page of the picture: the threads of the hall, and petitions with tasks or asked voters."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import case, func, select, true

from office.ledger import work
from office.ledger.rules import Rank, Thread, rank
from office.ledger.thread import HEAD, lone_threads, spoken_threads, with_tasks
from office.petitions.links import list_link
from office.petitions.records import COUNTED
from office.petitions.rules import Confirmation, Result, State
from office.petitions.tables import petitions
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection

SIZE = 20
HAVING = {"question": "question", "promise": "promises", "resolution": "articles", "task": "tasks"}


def _voters_say(*words: Confirmation) -> ColumnElement[bool]:
    heads = select(HEAD).where(petitions.c.confirmation.in_(words)).correlate(None)
    return petitions.c.id.in_(heads)


_DENIED = _voters_say(Confirmation.NOT_DONE)
_CONFIRMED = _voters_say(Confirmation.DONE) & ~_DENIED
_DISPUTED = (
    _DENIED & (petitions.c.state == State.EVALUATED) & (petitions.c.result == Result.RESOLVED)
)


def _having_tasks(*which: ColumnElement[bool]) -> ColumnElement[bool]:
    named = select(work.PETITION).where(work.OF_PETITIONS, *which)
    return petitions.c.id.in_(select(HEAD).where(petitions.c.id.in_(named)).correlate(None))


_RANK = case(
    (_DISPUTED | _having_tasks(work.DISPUTED), int(Rank.DISPUTED)),
    (_CONFIRMED, int(Rank.OVER)),
    else_=int(Rank.PETITION),
)
_MOVED = func.coalesce(petitions.c.confirmed_on, petitions.c.answered_on, petitions.c.received)


class Wanted(NamedTuple):
    session: int
    field: str
    newest: bool
    start: int
    unheard: bool
    having: str = ""  # only the threads that have this step, one of `HAVING`


class Listed(NamedTuple):
    threads: list[Thread]
    total: int
    counts: dict[str, int]  # by step
    fields: list[str]
    lists: dict[str, str]  # by step, where the list of petitions can show what was counted


def listed(connection: Connection, wanted: Wanted) -> Listed:
    every = spoken_threads(connection, unheard=wanted.unheard)
    spoken = with_tasks(connection, [one for one in every if _is_wanted(one, wanted)])
    chosen = _chosen(wanted)
    tied = {row.id for one in spoken for row in one.counted}
    shown_alone = _having_tasks() if wanted.having else _voters_say(*Confirmation) | _having_tasks()
    lone = select(petitions.c.id, _RANK, _MOVED).where(chosen, shown_alone)
    sign = -1 if wanted.newest else 1
    # Three numbers a row: only those of the page are read in full.
    order = [
        (at, sign * moved.toordinal(), "", id)
        for id, at, moved in connection.execute(lone)
        if id not in tied and wanted.having in ("", "task")
    ]
    having = (one for one in spoken if not wanted.having or getattr(one, HAVING[wanted.having]))
    order += [(rank(one), sign * one.moved.toordinal(), one.key, 0) for one in having]
    page = sorted(order)[wanted.start : wanted.start + SIZE]
    alone = with_tasks(connection, lone_threads(connection, [id for *_, id in page if id]))
    by_key = {one.key: one for one in (*spoken, *alone)}
    shown = (by_key.get(key or f"petition:{id}") for *_, key, id in page)
    named = select(petitions.c.field).where(petitions.c.field != "").distinct()
    counts = _counts(connection, chosen, spoken)
    fields, lists = sorted(connection.scalars(named)), _lists(connection, wanted, counts["voters"])
    return Listed(list(filter(None, shown)), len(order), counts, fields, lists)


def _lists(connection: Connection, wanted: Wanted, confirmed: int) -> dict[str, str]:
    """The list has no filter by session, and does not know what a merged petition's voters say."""
    if wanted.session:
        return {}
    scope = {"field": wanted.field} if wanted.field else {}
    done = select(func.count()).where(
        _chosen(wanted), petitions.c.confirmation == Confirmation.DONE
    )
    lists = {"petition": list_link(**scope)}
    if confirmed and connection.scalar(done) == confirmed:
        lists["voters"] = list_link(**scope, confirmation=Confirmation.DONE)
    return lists


def _is_wanted(thread: Thread, wanted: Wanted) -> bool:
    session = (thread.question or thread.promises[0]).session
    fields = {"", *(row.field for row in thread.petitions)}
    return wanted.session in (0, session) and wanted.field in fields


def _chosen(wanted: Wanted) -> ColumnElement[bool]:
    session = petitions.c.session == wanted.session if wanted.session else true()
    return COUNTED & session & (petitions.c.field == wanted.field if wanted.field else true())


def _counts(
    connection: Connection, chosen: ColumnElement[bool], spoken: list[Thread]
) -> dict[str, int]:
    counted = select(func.count(), func.count().filter(_CONFIRMED)).select_from(petitions)
    total, confirmed = connection.execute(counted.where(chosen)).one()
    own = select(petitions.c.id).where(
        HEAD.in_(select(petitions.c.id).where(chosen).correlate(None))
    )
    named = connection.execute(select(tasks.c.id, work.PETITION).where(work.OF_PETITIONS)).all()
    known = set(connection.scalars(own)) if named else set()
    given = {id for id, petition in named if petition in known}
    return {
        "petition": total,
        "question": sum(bool(one.question) for one in spoken),
        "promise": sum(len(one.promises) for one in spoken),
        "resolution": len({it.promise for one in spoken for it in one.articles}),
        "task": len(given | {it.id for one in spoken for it in one.tasks}),
        "voters": confirmed,
    }
