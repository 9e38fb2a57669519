"""The tasks that are given to somebody: their part of the list, their to-dos, and search."""

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any

from sqlalchemy import ColumnElement, Connection, exists, select

from hub.catalogue import text
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.assignments.kinds import Worklist
from office.casework.tasks.doing.access import own_actor
from office.casework.tasks.escalation.steps import load_escalation
from office.casework.tasks.permissions import LEAD, READ, assigned_to, led_by
from office.casework.tasks.rules import ENDING, ReportState
from office.casework.tasks.store import (
    AWAITS_VERDICT,
    IS_OPEN,
    OWN,
    SUSPENDED,
    TASKS,
    TO_EXTEND,
    WORK,
)
from office.casework.tasks.tables import Task, helpers, reports, tasks
from office.kit.database.records import Record, fetch_all
from office.kit.rights import Actor, actor_of, may
from office.kit.search.index import MAX_HITS
from office.kit.search.rules import Query, terms_of
from office.kit.search.sources import Hit, joined
from office.kit.tabular.words import normalize_text
from office.kit.text import gist
from office.kit.today import Todo

T, R = tasks.c, reports.c
NAMED = 5  # among the to-dos
FINISHED_SHOWN = 25


class _ListedReport(Record, frozen=True):
    task: int
    body: str
    unit: int | None
    state: str
    verdict: str


def _reported(actor: Actor, *which: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition that the actor's body has a report on a task that meets `which`."""
    named = (T.person == actor.person) & (R.body == T.body)
    own = R.unit.in_([post.unit for post in actor.posts]) | named
    return T.id.in_(select(R.task).join(tasks).where(own, *which).correlate(None))


@lru_cache(maxsize=256)  # every page's counts need these, and building them is slow
def views_of(actor: Actor) -> Mapping[str, ColumnElement[bool]]:
    """Return the condition of each view of somebody's list of tasks.

    A task is owed until the body hands in a report that would end it. For a helper, the task is
    finished once such a report is accepted.
    """
    units, ending = [post.unit for post in actor.posts], R.claim.in_(ENDING)
    helped = select(helpers.c.task).join(reports, R.task == helpers.c.task).correlate(None)
    helped = helped.where(helpers.c.unit.in_(units), R.unit == helpers.c.unit, ending)
    unfinished = IS_OPEN & T.id.not_in(helped.where(R.state.concat("") == ReportState.ACCEPTED))
    later = reports.alias().c
    has_successor = exists().where(
        later.task == R.task, later.body == R.body, later.id > R.id, later.state != "draft"
    )
    return {
        "owed": unfinished & ~SUSPENDED & ~_reported(actor, R.state == ReportState.SENT, ending),
        "waiting": _reported(actor, AWAITS_VERDICT) | SUSPENDED,
        "returned": unfinished & _reported(actor, R.state == ReportState.RETURNED, ~has_successor),
        "finished": ~unfinished,
    }


def _load(request: PageRequest, connection: Connection, ids: Sequence[int]) -> list[dict[str, Any]]:
    """Return tasks with their helpers, and the draft and last report of the user's side.

    `asked` says that a request for more time is waiting. Only the first row gets `explain`, the
    explanation of delay that the user still owes.
    """
    actor = actor_of(request)
    units = {post.unit for post in actor.posts}
    query = TASKS.add_columns(led_by(actor).label("leads"), TO_EXTEND.label("asked"))
    rows: dict[int, dict[str, Any]] = {
        row.id: row._asdict()
        | {"task": Task.from_row(row)}
        | {"helping": [], "last": None, "draft": None, "explain": None}
        for row in connection.execute(query.where(T.id.in_(ids)))
    }
    for helper in connection.execute(
        select(helpers).where(helpers.c.task.in_(rows)).order_by("id")
    ):
        rows[helper.task]["helping"].append(helper.body)
    readable = select(*R["task", "body", "unit", "state", "verdict"]).where(
        R.task.in_(rows), ~R.on_paper | (R.state != ReportState.DRAFT)
    )
    for report in fetch_all(connection, _ListedReport, readable.order_by(R.id)):
        task = rows[report.task]
        if report.unit in units or (task["leads"] and report.body == task["body"]):
            task["draft" if report.state == ReportState.DRAFT else "last"] = report
    first = rows.get(ids[0])
    if first and first["leads"]:
        first["explain"] = load_escalation(connection, first["task"], request.today).asked
    return list(rows.values())


WORKLIST = Worklist(
    prefix="doing",
    path=WORK,
    allowed=LEAD.allowed,
    action="doing.report",
    table=tasks,
    title=T.title,
    due=T.due,
    visible=assigned_to,
    views=views_of,
    load=_load,
    orders={"finished": [T.due.desc(), T.id]},
)


def find(request: PageRequest, query: Query) -> tuple[list[Hit], bool]:
    """Search a body's own tasks. Return the hits, and whether there may be more.

    Those who may read all tasks get nothing here, because they find them in the office's list.
    """
    if not request.user.posts() or may(actor_of(request), READ, None):
        return [], False
    near = (T.words.contains(normalize_text(word), autoescape=True) for word in query.words)
    result = select(*T["id", "code", "title", "source_title", "given_on"])
    result = (
        result.where(assigned_to(actor_of(request)), *near).order_by(T.id.desc()).limit(MAX_HITS)
    )
    rows = request.db.execute(result).all()
    hits = (
        Hit(row.title, f"{WORK}/{row.id}", joined(row.code, row.source_title), day=row.given_on)
        for row in rows
    )
    matching = [hit for hit in hits if query.matches(terms_of(hit.title, hit.text))]
    return matching, len(rows) == MAX_HITS


def todos(request: PageRequest) -> Iterator[Todo]:
    """Yield the most pressing tasks by name, and one line for the rest."""
    if not may_see(request.site, request.user, OWN):
        return
    language = request.user.language
    owed = own_tasks(request, "owed")
    for task in owed[:NAMED]:
        yield Todo(
            title=gist(task.title),
            detail=joined(task.code, task.body),
            path=f"{OWN}/{task.id}",
            act=text(language, "doing.report"),
            due=task.due,
        )
    if rest := owed[NAMED:]:
        title = text(language, "doing.todo_more", count=len(rest))
        action = text(language, "assignments.open_list")
        yield Todo(title=title, path=OWN, act=action, due=rest[0].due)


def own_tasks(request: PageRequest, view: str) -> Sequence[Task]:
    actor = own_actor(request)
    query = TASKS.where(assigned_to(actor), views_of(actor)[view])
    if view == "finished":
        query = query.order_by(tasks.c.due.desc()).limit(FINISHED_SHOWN)
    return fetch_all(request.db, Task, query.order_by(tasks.c.due, tasks.c.id))
