"""Lists threads: those of questions and promises, and petitions that have tasks or feedback.

`unheard` includes the questions that were handed in but not asked in the hall.
"""

from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, case, func, select, true

from hub.web.requests import PageRequest
from office.casework.petitions.links import list_link
from office.casework.petitions.rules import Confirmation, Result, State
from office.casework.petitions.store import COUNTED
from office.casework.petitions.tables import petitions
from office.casework.tasks.tables import tasks
from office.kit.paging import Paginator
from office.oversight.ledger import work
from office.oversight.ledger.rules import Rank, Thread, Verdict, count_verdicts, rank
from office.oversight.ledger.thread import HEAD, lone_threads, spoken_threads, with_tasks

SIZE = 20
HAVING = {"question": "question", "promise": "promises", "resolution": "articles", "task": "tasks"}


def _voters_say(*words: Confirmation) -> ColumnElement[bool]:
    """Match the petitions with one of these confirmations, on themselves or on a merged one."""
    heads = select(HEAD).where(petitions.c.confirmation.in_(words)).correlate(None)
    return petitions.c.id.in_(heads)


_DENIED = _voters_say(Confirmation.NOT_DONE)
_CONFIRMED = _voters_say(Confirmation.DONE) & ~_DENIED
_DISPUTED = (
    _DENIED & (petitions.c.state == State.EVALUATED) & (petitions.c.result == Result.RESOLVED)
)


def _having_tasks(*which: ColumnElement[bool]) -> ColumnElement[bool]:
    query = select(work.PETITION).where(work.OF_PETITIONS, *which)
    return petitions.c.id.in_(select(HEAD).where(petitions.c.id.in_(query)).correlate(None))


_RANK = case(
    (_DISPUTED | _having_tasks(work.DISPUTED), int(Rank.DISPUTED)),
    (_CONFIRMED, int(Rank.OVER)),
    else_=int(Rank.PETITION),
)
_MOVED = func.coalesce(petitions.c.confirmed_on, petitions.c.answered_on, petitions.c.received)


class ThreadFilter(NamedTuple):
    session: int
    field: str
    newest: bool
    unheard: bool
    having: str = ""  # only the threads that have this step, one of `HAVING`
    verdict: str = ""  # only the threads with such a promise


class ThreadList(NamedTuple):
    threads: list[Thread]
    paginator: Paginator
    counts: dict[str, int]  # by step
    fields: list[str]
    lists: dict[str, str]  # by step, where the list of petitions can show what was counted
    verdicts: dict[Verdict, int]


def list_threads(request: PageRequest, wanted: ThreadFilter) -> ThreadList:
    """Return one page of the filtered threads, by rank and age, with the counts of all."""
    today = request.today
    every = spoken_threads(request.db, unheard=wanted.unheard)
    spoken = with_tasks(request.db, [thread for thread in every if _is_wanted(thread, wanted)])
    chosen = _chosen(wanted)
    tied = {row.id for thread in spoken for row in thread.counted}
    shown_alone = _having_tasks() if wanted.having else _voters_say(*Confirmation) | _having_tasks()
    lone = select(petitions.c.id, _RANK, _MOVED).where(chosen, shown_alone)
    sign = -1 if wanted.newest else 1
    # Three numbers a row: only those of the page are read in full.
    order = [
        # Rank, day of the last event, then the thread's key or the lone petition's id.
        (at, sign * moved.toordinal(), "", id)
        for id, at, moved in request.db.execute(lone)
        if id not in tied and wanted.having in ("", "task") and not wanted.verdict
    ]
    having = (
        thread
        for thread in spoken
        if (not wanted.having or getattr(thread, HAVING[wanted.having]))
        and wanted.verdict in ("", *thread.verdicts(today))
    )
    order += [(rank(thread), sign * thread.moved.toordinal(), thread.key, 0) for thread in having]
    paginator = Paginator(request, len(order), SIZE)
    page = paginator.slice(sorted(order))
    alone = with_tasks(request.db, lone_threads(request.db, [id for *_, id in page if id]))
    by_key = {thread.key: thread for thread in (*spoken, *alone)}
    shown = (by_key.get(key or f"petition:{id}") for *_, key, id in page)
    query = select(petitions.c.field).where(petitions.c.field != "").distinct()
    counts = _counts(request.db, chosen, spoken)
    fields, lists = (
        sorted(request.db.scalars(query)),
        _list_links(request.db, wanted, counts["voters"]),
    )
    verdicts = count_verdicts(
        thread.judgement(promise, today) for thread in spoken for promise in thread.promises
    )
    return ThreadList(list(filter(None, shown)), paginator, counts, fields, lists, verdicts)


def _list_links(connection: Connection, wanted: ThreadFilter, confirmed: int) -> dict[str, str]:
    """Return links to the list of petitions, for the counts that it can show exactly.

    That list has no filter by session, and ignores what a merged petition's voters say.
    """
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


def _is_wanted(thread: Thread, wanted: ThreadFilter) -> bool:
    session = (thread.question or thread.promises[0]).session
    fields = {"", *(row.field for row in thread.petitions)}
    return wanted.session in (0, session) and wanted.field in fields


def _chosen(wanted: ThreadFilter) -> ColumnElement[bool]:
    session = petitions.c.session == wanted.session if wanted.session else true()
    return COUNTED & session & (petitions.c.field == wanted.field if wanted.field else true())


def _counts(
    connection: Connection, chosen: ColumnElement[bool], spoken: list[Thread]
) -> dict[str, int]:
    """Count the petitions, questions, promises, recorded promises, tasks and confirmations."""
    counted = select(func.count(), func.count().filter(_CONFIRMED)).select_from(petitions)
    total, confirmed = connection.execute(counted.where(chosen)).one()
    query = select(petitions.c.id).where(
        HEAD.in_(select(petitions.c.id).where(chosen).correlate(None))
    )
    rows = connection.execute(select(tasks.c.id, work.PETITION).where(work.OF_PETITIONS)).all()
    known = set(connection.scalars(query)) if rows else set()
    given = {id for id, petition in rows if petition in known}
    return {
        "petition": total,
        "question": sum(bool(thread.question) for thread in spoken),
        "promise": sum(len(thread.promises) for thread in spoken),
        "resolution": len({article.promise for thread in spoken for article in thread.articles}),
        "task": len(given | {task.id for thread in spoken for task in thread.tasks}),
        "voters": confirmed,
    }
