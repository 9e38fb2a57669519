"""The tasks that wait for a step or an explanation, as a list and on "Việc hôm nay"."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, func, select
from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks.escalation.rules import SETTLED, ExplanationStatus, Rung
from office.casework.tasks.escalation.steps import load_escalations
from office.casework.tasks.escalation.tables import explanations, steps
from office.casework.tasks.permissions import GIVE, decidable, led_by, readable
from office.casework.tasks.rules import Status
from office.casework.tasks.store import BACKLOG, HANDED_IN_ON, PATH, SUSPENDED, TASKS, WORK, overdue
from office.casework.tasks.tables import Task, tasks
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.papers.outgoing.operations import STANDING, UNISSUED
from office.papers.outgoing.tables import outgoing

LIST = f"{PATH}/escalation"
PAGE = 30
_TASK = tasks.alias("its_task")
_STEPS = steps.join(_TASK).outerjoin(outgoing)
_OWED = (
    select(explanations.c.task)
    .join_from(explanations, _TASK)
    .where(explanations.c.state == ExplanationStatus.ASKED, explanations.c.body == _TASK.c.body)
    .where(_TASK.c.status.not_in(SETTLED))
)


@cached_sql
def views(today: date) -> dict[str, ColumnElement[bool]]:
    """Return the condition of each view of the list.

    "due": the next step should be taken (`Escalation.next` in SQL). "unissued": a step's paper is
    not issued yet. "owed": an explanation was asked for. "given": one awaits its verdict. "all":
    the task has any step or explanation.
    """
    stepped = select(steps.c.task).select_from(_STEPS)
    unissued = stepped.where(outgoing.c.state.in_(UNISSUED))
    given = select(explanations.c.task).filter_by(state=ExplanationStatus.GIVEN)
    not_due = stepped.where(
        steps.c.body == _TASK.c.body,
        steps.c.paper.is_(None) | outgoing.c.state.in_(STANDING),
        (steps.c.wait_until >= today) | (steps.c.rung == Rung.COUNCIL),
    )
    query = unissued.union(given, not_due, _OWED.where(explanations.c.due >= today))
    failing = (overdue(today) | (tasks.c.status == Status.UNSATISFACTORY)) & HANDED_IN_ON.is_(None)
    untouched = BACKLOG & tasks.c.id.not_in(select(steps.c.task))  # Today has its own line for it
    return {
        "due": failing & ~SUSPENDED & ~untouched & tasks.c.id.not_in(query),
        "unissued": tasks.c.id.in_(unissued),
        "owed": tasks.c.id.in_(_OWED),
        "given": tasks.c.id.in_(given),
        "all": tasks.c.id.in_(select(steps.c.task).union(select(explanations.c.task))),
    }


@cached_sql
def _count_each(
    whose: ColumnElement[bool], *conditions: ColumnElement[bool]
) -> Select[*tuple[Any, ...]]:
    each = (
        select(func.count())
        .select_from(tasks)
        .where(condition, whose, in_workspace(tasks))
        .scalar_subquery()
        for condition in conditions
    )
    return select(*each)


def _counts(
    connection: Connection, conditions: dict[str, ColumnElement[bool]], whose: ColumnElement[bool]
) -> dict[str, int]:
    return dict(
        zip(
            conditions,
            connection.execute(_count_each(whose, *conditions.values())).one(),
            strict=True,
        )
    )


def every(request: PageRequest) -> Response:
    """Show one view of the list, with all readable tasks or only those that the user decides."""
    actor, day = actor_of(request), request.today
    conditions, mine = views(day), request.query.get("mine") == "yes"
    view = request.query.get("view", "") if request.query.get("view") in conditions else "due"
    whose = decidable(actor, day) if mine else readable(actor)
    listed = TASKS.where(conditions[view], whose, in_workspace(tasks)).order_by(
        tasks.c.due, tasks.c.id
    )
    counts = _counts(request.db, conditions, whose)
    paginator = Paginator(request, counts[view], PAGE, first=0)
    rows = fetch_all(request.db, Task, listed.limit(PAGE).offset(paginator.offset))
    escalations = load_escalations(request.db, rows, day)
    values = {"escalations": escalations, "counts": counts, "view": view, "mine": mine}
    givable = {task.id for task in rows if may(actor, GIVE, task)}
    return render(request, "escalation/every.html", paginator=paginator, givable=givable, **values)


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield the explanations that the user owes, and a line for each view that has their tasks."""
    actor, language = actor_of(request), request.user.language
    conditions = {
        value: condition for value, condition in views(request.today).items() if value != "all"
    }
    owed = request.db.execute(_own_owed(led_by(actor))).all()
    giving = may(actor, GIVE, None)
    counts = _counts(request.db, conditions, decidable(actor, request.today)) if giving else {}
    for row in owed:
        title, action = (
            text(language, "escalation.todo_explain", code=row.code),
            "escalation.explain",
        )
        path = f"{WORK}/{row.id}/explain"
        yield Todo(
            title=title, detail=row.title, path=path, act=text(language, action), due=row.due
        )
    for view, count in counts.items():
        if count:
            title = text(language, f"escalation.todo_{view}", count=count)
            action, waiting = text(language, "escalation.see_list"), view in ("owed", "unissued")
            yield Todo(
                title=title, path=f"{LIST}?view={view}&mine=yes", act=action, waiting=waiting
            )


@cached_sql
def _own_owed(condition: ColumnElement[bool]) -> Select[int, str, str, date]:
    query = select(tasks.c.id, tasks.c.code, tasks.c.title, explanations.c.due)
    owed = explanations.c.state == ExplanationStatus.ASKED, explanations.c.body == tasks.c.body
    query = query.join_from(explanations, tasks).where(
        in_workspace(tasks), *owed, tasks.c.status.not_in(SETTLED), ~SUSPENDED, condition
    )
    return query.order_by(explanations.c.due).limit(PAGE)
