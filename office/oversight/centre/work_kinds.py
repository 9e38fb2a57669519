"""Maps each kind of work to the same SQL columns. All differences between the modules are here.

Its `body` is the authority responsible for it. It is `proven` if there is evidence that it was
done, and `extended` if it was given more time. `stopped_on` is the day on which its deadline's
clock was stopped, and `counted` says whether it enters the figures at all.
"""

from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Date,
    FromClause,
    Integer,
    Table,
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

from office.casework.feedback import store as feedback
from office.casework.feedback.tables import cases
from office.casework.letters import rules as letter_rules
from office.casework.letters.progress import VOID
from office.casework.letters.tables import letters, steps
from office.casework.letters.tables import overdue as overdue_letters
from office.casework.petitions import rules as petition_rules
from office.casework.petitions import store as petition_records
from office.casework.petitions.tables import petitions
from office.casework.tasks import store as task_records
from office.casework.tasks.links import EXTENDED
from office.casework.tasks.rules import Source, Status
from office.casework.tasks.tables import tasks
from office.kit.council.workspace_sql import in_workspace
from office.oversight.centre.rules import Work
from office.oversight.centre.sql_days import DayOf
from office.oversight.centre.tables import days
from office.papers.incoming.tables import State as PaperState
from office.papers.incoming.tables import incoming
from office.papers.incoming.tables import overdue as overdue_papers
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.access import is_withdrawn_document
from office.sessions.documents.rules import Kind
from office.sessions.documents.rules import State as VersionState
from office.sessions.documents.tables import documents, paper_items, renditions, versions

type Value = ColumnElement[Any]

# The subjects of `days` that hold a session's deadlines.
PAPERS, VERIFICATIONS = "session_papers", "session_verifications"
_MADE_IN_SESSION = (Kind.RESPONSE, Kind.RESOLUTION, Kind.DECISION)
_NO_DAY, _NO_NUMBER = null().cast(Date), null().cast(Integer)


class Shape(NamedTuple):
    """The SQL expressions that describe the cases of one kind of work.

    `due` is the original deadline. A case without one counts only as received. `owed_by` is the
    deadline that runs now, and `overdue` is the condition that the work's own module defines.
    """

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
    owed_by: Value
    overdue: Value
    extended: Value = false()
    stopped_on: Value = _NO_DAY
    commune: Value = _NO_NUMBER
    rating: Value = _NO_NUMBER
    shared: bool = False  # the National Assembly delegation has such work too


@lru_cache(maxsize=2 * len(Work))
def shape_of(work: Work, today: date) -> Shape:
    shapes = (_feedback, _petitions, _letters, _tasks, _incoming, _documents)
    return shapes[list(Work).index(work)](today)


def _feedback(today: date) -> Shape:
    same = ("id", "code", "title", "body", "received_on", "done_on", "proven", "state")
    more = ("extended", "stopped_on", "rating")
    columns: dict[str, Value] = {name: cases.c[name] for name in (*same, *more)}
    # "+ 0" keeps the database on the period's index, instead of reading a commune's every case.
    columns["commune"] = cases.c.commune + literal_column("0")
    open = cases.c.done_on.is_(None) & feedback.IS_OPEN  # the first test is the cheaper by far
    columns |= {"owed_by": cases.c.due, "overdue": open & feedback.overdue(today)}
    return Shape(cases, feedback.COUNTED, due=cases.c.first_due, open=open, shared=False, **columns)


def _petitions(today: date) -> Shape:
    """Describe petitions. An answer counts until the committee returns it or voters dispute it."""
    petition, rules = petitions.c, petition_rules
    answered = petition.state.in_(rules.HAS_ANSWER)
    owed = petition.state.in_(rules.WITH_BODY) & petition_records.LIVE
    return Shape(
        source=petitions,
        shared=True,
        counted=petition_records.COUNTED,
        id=petition.id,
        code=petition.code,
        title=petition.text,
        body=petition.body,
        received_on=petition.received,
        due=case((owed | (answered & petition.answered_on.is_not(None)), petition.due)),
        open=~answered,
        done_on=petition.answered_on,
        proven=answered & (petition.confirmation != rules.Confirmation.NOT_DONE),
        state=petition.state,
        owed_by=petition_records.OWED_BY,
        overdue=petition_records.overdue(today),
        commune=petition.commune,
    )


def _letters(today: date) -> Shape:
    """Describe letters. The title is the letter's kind, so that no writer or content is shown.

    The deadline is the Office's own, until the Office transfers the letter in time. From then on it
    is the body's first deadline. If the Office was late, its own deadline stays.
    """
    letter, action, state = letters.c, letter_rules.Act, letter_rules.State

    # A step whose paper was annulled set no deadline, if the letter was then handled again.
    later = steps.alias()
    void = select(outgoing.c.id).where(outgoing.c.id == steps.c.paper, outgoing.c.state.in_(VOID))
    redone = select(later.c.id).where(
        later.c.letter == steps.c.letter, later.c.id > steps.c.id, later.c.act == action.REOPEN
    )
    counts = (steps.c.letter == letter.id) & ~(void.exists() & redone.exists())

    def of_steps(value: Value, *acts: str) -> Value:
        return select(value).where(counts, steps.c.act.in_(acts)).scalar_subquery()

    handled = of_steps(func.min(steps.c.day), *letter_rules.OUTCOMES)
    body_due = of_steps(func.min(steps.c.due), action.TRANSFER, action.URGE)
    # A suspension moves the body's deadline, unless that had already passed.
    stopped_in_time = of_steps(func.min(steps.c.day), action.SUSPEND) <= body_due
    resumed = case((stopped_in_time, of_steps(func.max(steps.c.due), action.RESUME)))
    suspended = (letter.state == state.MONITORING) & letter.due.is_(None)
    office_due = func.coalesce(days.c.first_due, letter.due)
    return Shape(
        source=_with_days(letters),
        shared=True,
        counted=(letter.outcome != action.FILE) & in_workspace(letters),
        id=letter.id,
        code=letter.code,
        title=letter.kind,
        body=letter.body,
        received_on=letter.received,
        due=case(
            (handled > office_due, office_due), else_=func.coalesce(resumed, body_due, office_due)
        ),
        stopped_on=case((suspended, of_steps(func.max(steps.c.day), action.SUSPEND))),
        open=letter.state.in_((state.RECEIVED, state.MONITORING)),
        done_on=of_steps(func.max(steps.c.day), action.ANSWER, action.GUIDE, action.RETURN),
        proven=true(),  # every way of closing a letter is in writing
        state=letter.state,
        owed_by=letter.due,
        overdue=overdue_letters(today),
    )


def _tasks(today: date) -> Shape:
    """Describe tasks. One from a body's meeting has no title.

    A done task is proven, since no report of "done" is accepted without evidence.
    """
    task = tasks.c
    private = task.source == Source.MEETING
    return Shape(
        source=tasks,
        shared=True,
        counted=in_workspace(tasks) & task_records.COUNTED,
        id=task.id,
        code=task.code,
        title=case((private, ""), else_=task.title),
        body=task.body,
        received_on=task.given_on,
        due=task.first_due,
        open=task_records.IS_OPEN,
        done_on=func.coalesce(task.done_on, task.reported_on),
        proven=task.status == Status.DONE,
        state=task.status,
        owed_by=task.due,
        overdue=task_records.overdue(today),
        stopped_on=task_records.HANDED_IN_ON,
        extended=EXTENDED,
    )


def _incoming(today: date) -> Shape:
    """Describe the incoming papers that have a deadline, and so need an answer.

    Those imported as done are left out: an older book does not say when they were answered.
    """
    paper = incoming.c
    done, due = paper.state == PaperState.DONE, func.coalesce(days.c.first_due, paper.due)
    from_book = done & paper.imported & days.c.done_on.is_(None)
    return Shape(
        source=_with_days(incoming),
        counted=(paper.state != PaperState.RETURNED) & due.is_not(None) & ~from_book,
        id=paper.id,
        code=paper.serial + "/" + cast(paper.year, Text),
        title=paper.title,
        body=literal(""),  # the register names people, and only offices are late
        received_on=paper.arrived,
        due=due,
        open=~done,
        done_on=func.coalesce(days.c.done_on, today),  # closed since the log was last read
        proven=paper.outcome != "",
        state=paper.state,
        owed_by=paper.due,
        overdue=overdue_papers(today),
        extended=paper.due.is_(None) | (paper.due > due),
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


def _documents(today: date) -> Shape:
    """Describe a session's documents. One is done when it first goes out.

    Its title is its kind, since a sitting may be closed.
    """
    document, subquery = documents.c, _DOCUMENT_DATES
    stands = (subquery.c.document == document.id) & ~is_withdrawn_document()
    subject = case((document.kind == Kind.VERIFICATION, VERIFICATIONS), else_=PAPERS)
    dated = (days.c.subject == subject) & (days.c.item == document.session)
    secret = exists().where(
        paper_items.c.session == document.session, paper_items.c.item == document.item
    )
    return Shape(
        source=documents.join(subquery, stands).join(days, dated),
        counted=~secret & document.kind.not_in(_MADE_IN_SESSION) & days.c.first_due.is_not(None),
        id=document.id,
        code=document.number,
        title=document.kind,
        body=document.body,
        received_on=DayOf(subquery.c.added),
        due=days.c.first_due,
        open=subquery.c.sent.is_(None),
        done_on=DayOf(subquery.c.sent),
        proven=subquery.c.sent.is_not(None),
        state=case((subquery.c.sent.is_(None), "unsent"), else_="issued"),
        owed_by=days.c.first_due,
        overdue=subquery.c.sent.is_(None) & (days.c.first_due < today),
    )


def _with_days(table: Table) -> FromClause:
    """Join a table with the days that `milestones.py` has recorded for its rows."""
    return table.outerjoin(days, (days.c.subject == table.name) & (days.c.item == table.c.id))
