"""Each kind of work in one shape. What differs between the modules is said here and only here."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import (
    Date,
    Integer,
    Text,
    case,
    cast,
    exists,
    false,
    func,
    literal,
    literal_column,
    null,
    select,
    true,
)

from office.centre.rules import Work
from office.centre.sql_days import DayOf
from office.centre.tables import days
from office.documents.rules import Kind
from office.documents.rules import State as VersionState
from office.documents.tables import documents, paper_items, renditions, versions
from office.feedback import store as feedback
from office.feedback.tables import cases
from office.incoming.tables import State as PaperState
from office.incoming.tables import incoming
from office.kit.council.workspace_sql import in_workspace
from office.letters import rules as letter_rules
from office.letters.progress import VOID
from office.letters.tables import letters, steps
from office.outgoing.tables import outgoing
from office.petitions import rules as petition_rules
from office.petitions import store as petition_records
from office.petitions.tables import petitions
from office.tasks import store as task_records
from office.tasks.links import EXTENDED
from office.tasks.rules import Source, Status
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import date

    from sqlalchemy import ColumnElement, FromClause, Table

    Value = ColumnElement[Any]

# The subjects of `days` that hold a session's deadlines.
PAPERS, VERIFICATIONS = "session_papers", "session_verifications"
_MADE_IN_SESSION = (Kind.RESPONSE, Kind.RESOLUTION, Kind.DECISION)
_NO_DAY, _NO_NUMBER = null().cast(Date), null().cast(Integer)


class Shape(NamedTuple):
    """A case in SQL. `due` is its original deadline; without one it is only received."""

    source: FromClause
    counted: Value
    id: Value
    code: Value
    title: Value
    body: Value
    received_on: Value
    due: Value
    open: Value
    done_on: Value  # counts only once it is not open
    proven: Value
    state: Value
    extended: Value = false()
    stopped_on: Value = _NO_DAY
    commune: Value = _NO_NUMBER
    rating: Value = _NO_NUMBER
    shared: bool = False  # the National Assembly delegation has such work too


@lru_cache(maxsize=2 * len(Work))
def shape_of(work: Work, today: date) -> Shape:
    shapes: tuple[Callable[[], Shape], ...]
    shapes = (_feedback, _petitions, _letters, _tasks, lambda: _incoming(today), _documents)
    return shapes[list(Work).index(work)]()


def _feedback() -> Shape:
    same = ("id", "code", "title", "body", "received_on", "done_on", "proven", "state")
    more = ("extended", "stopped_on", "rating")
    columns: dict[str, Value] = {name: cases.c[name] for name in (*same, *more)}
    # "+ 0" keeps the database on the period's index, instead of reading a commune's every case.
    columns["commune"] = cases.c.commune + literal_column("0")
    open = cases.c.done_on.is_(None) & feedback.IS_OPEN  # the first test is the cheaper by far
    return Shape(cases, feedback.COUNTED, due=cases.c.first_due, open=open, shared=False, **columns)


def _petitions() -> Shape:
    """A recorded answer counts, until the committee returns it or the voters dispute it."""
    it, rules = petitions.c, petition_rules
    answered = it.state.in_(rules.HAS_ANSWER)
    owed = it.state.in_(rules.WITH_BODY) & petition_records.LIVE
    return Shape(
        source=petitions,
        shared=True,
        counted=petition_records.COUNTED,
        id=it.id,
        code=it.code,
        title=it.text,
        body=it.body,
        received_on=it.received,
        due=case((owed | (answered & it.answered_on.is_not(None)), it.due)),
        open=~answered,
        done_on=it.answered_on,
        proven=answered & (it.confirmation != rules.Confirmation.NOT_DONE),
        state=it.state,
        commune=it.commune,
    )


def _letters() -> Shape:
    """The office's limit counts until it is kept by a transfer; then the body's first one does.

    A letter's title is its class: neither writer nor content leaves the register.
    """
    it, action, state = letters.c, letter_rules.Act, letter_rules.State

    # A step whose paper was annulled set no deadline, if the letter was then handled again.
    later = steps.alias()
    void = select(outgoing.c.id).where(outgoing.c.id == steps.c.paper, outgoing.c.state.in_(VOID))
    redone = select(later.c.id).where(
        later.c.letter == steps.c.letter, later.c.id > steps.c.id, later.c.act == action.REOPEN
    )
    counts = (steps.c.letter == it.id) & ~(void.exists() & redone.exists())

    def of_steps(value: Value, *acts: str) -> Value:
        return select(value).where(counts, steps.c.act.in_(acts)).scalar_subquery()

    handled = of_steps(func.min(steps.c.day), *letter_rules.OUTCOMES)
    of_body = of_steps(func.min(steps.c.due), action.TRANSFER, action.URGE)
    # A suspension moves the body's deadline, unless that had already passed.
    stopped_in_time = of_steps(func.min(steps.c.day), action.SUSPEND) <= of_body
    resumed = case((stopped_in_time, of_steps(func.max(steps.c.due), action.RESUME)))
    suspended = (it.state == state.MONITORING) & it.due.is_(None)
    ours = func.coalesce(days.c.first_due, it.due)
    return Shape(
        source=_with_days(letters),
        shared=True,
        counted=(it.outcome != action.FILE) & in_workspace(letters),
        id=it.id,
        code=it.code,
        title=it.kind,
        body=it.body,
        received_on=it.received,
        due=case((handled > ours, ours), else_=func.coalesce(resumed, of_body, ours)),
        stopped_on=case((suspended, of_steps(func.max(steps.c.day), action.SUSPEND))),
        open=it.state.in_((state.RECEIVED, state.MONITORING)),
        done_on=of_steps(func.max(steps.c.day), action.ANSWER, action.GUIDE, action.RETURN),
        proven=true(),  # every way of closing a letter is in writing
        state=it.state,
    )


def _tasks() -> Shape:
    """No report of "done" is taken without evidence. A task from a body's meeting has no title."""
    it = tasks.c
    private = it.source == Source.MEETING
    return Shape(
        source=tasks,
        shared=True,
        counted=in_workspace(tasks) & task_records.COUNTED,
        id=it.id,
        code=it.code,
        title=case((private, ""), else_=it.title),
        body=it.body,
        received_on=it.given_on,
        due=it.first_due,
        open=task_records.IS_OPEN,
        done_on=func.coalesce(it.done_on, it.reported_on),
        proven=it.status == Status.DONE,
        state=it.status,
        extended=EXTENDED,
    )


def _incoming(today: date) -> Shape:
    """A paper needs an answer if it has a deadline. An older book doesn't say when it got one."""
    it = incoming.c
    done, due = it.state == PaperState.DONE, func.coalesce(days.c.first_due, it.due)
    from_book = done & it.imported & days.c.done_on.is_(None)
    return Shape(
        source=_with_days(incoming),
        counted=(it.state != PaperState.RETURNED) & due.is_not(None) & ~from_book,
        id=it.id,
        code=it.serial + "/" + cast(it.year, Text),
        title=it.title,
        body=literal(""),  # the register names people, and only offices are late
        received_on=it.arrived,
        due=due,
        open=~done,
        done_on=func.coalesce(days.c.done_on, today),  # closed since the log was last read
        proven=it.outcome != "",
        state=it.state,
        extended=it.due.is_(None) | (it.due > due),
    )


# Built once: expressions that are cached elsewhere must all refer to the same subquery.
_DOCUMENT_DATES = (
    select(
        versions.c.document,
        func.min(versions.c.added_at).label("added"),
        func.min(versions.c.issued_at).label("sent"),
    )
    .join(renditions)
    .where(renditions.c.state != "erased")
    .group_by(versions.c.document)
    .having(func.count().filter(versions.c.state != VersionState.WITHDRAWN) > 0)
    .subquery()
)


def _documents() -> Shape:
    """A document is done when it first goes out. Its title is its kind: a sitting may be closed."""
    it, subquery = documents.c, _DOCUMENT_DATES
    subject = case((it.kind == Kind.VERIFICATION, VERIFICATIONS), else_=PAPERS)
    dated = (days.c.subject == subject) & (days.c.item == it.session)
    secret = exists().where(paper_items.c.session == it.session, paper_items.c.item == it.item)
    return Shape(
        source=documents.join(subquery, subquery.c.document == it.id).join(days, dated),
        counted=~secret & it.kind.not_in(_MADE_IN_SESSION) & days.c.first_due.is_not(None),
        id=it.id,
        code=it.number,
        title=it.kind,
        body=it.body,
        received_on=DayOf(subquery.c.added),
        due=days.c.first_due,
        open=subquery.c.sent.is_(None),
        done_on=DayOf(subquery.c.sent),
        proven=subquery.c.sent.is_not(None),
        state=case((subquery.c.sent.is_(None), "unsent"), else_="issued"),
    )


def _with_days(table: Table) -> FromClause:
    return table.outerjoin(days, (days.c.subject == table.name) & (days.c.item == table.c.id))
