"""The tasks that wait for a step or an explanation, as a list and on "Việc hôm nay"."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select, true

from hub.catalogue import text
from office.kit.rendering import show
from office.kit.rights import actor_of, may, permitted
from office.kit.today import Todo
from office.kit.written import id_in
from office.outgoing.flow import STANDING, UNISSUED
from office.outgoing.tables import outgoing
from office.tasks.escalation.rules import SETTLED, Explained, Rung
from office.tasks.escalation.steps import ladders_of
from office.tasks.escalation.tables import explanations, steps
from office.tasks.records import PATH, WORK, overdue
from office.tasks.rights import DECIDE, GIVE, LEAD
from office.tasks.rules import Status
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Select
    from starlette.responses import Response

    from hub.web.asking import Ask

LIST = f"{PATH}/escalation"
PAGE = 30
_TASK = tasks.alias("its_task")
_STEPS = steps.join(_TASK).outerjoin(outgoing)
_OWED = (
    select(explanations.c.task)
    .join_from(explanations, _TASK)
    .where(explanations.c.state == Explained.ASKED, explanations.c.body == _TASK.c.body)
    .where(_TASK.c.status.not_in(SETTLED))
)


def views(today: date) -> dict[str, ColumnElement[bool]]:
    """Say in SQL what `Ladder.next` says of one task."""
    stepped = select(steps.c.task).select_from(_STEPS)
    unissued = stepped.where(outgoing.c.state.in_(UNISSUED))
    given = select(explanations.c.task).filter_by(state=Explained.GIVEN)
    resting = stepped.where(
        steps.c.body == _TASK.c.body,
        steps.c.paper.is_(None) | outgoing.c.state.in_(STANDING),
        (steps.c.wait_until >= today) | (steps.c.rung == Rung.COUNCIL),
    )
    held = unissued.union(given, resting, _OWED.where(explanations.c.due >= today))
    failing = overdue(today) | (tasks.c.status == Status.UNSATISFACTORY)
    return {
        "due": failing & tasks.c.id.not_in(held),
        "unissued": tasks.c.id.in_(unissued),
        "owed": tasks.c.id.in_(_OWED),
        "given": tasks.c.id.in_(given),
        "all": tasks.c.id.in_(select(steps.c.task).union(select(explanations.c.task))),
    }


def _counts(
    connection: Connection, among: dict[str, ColumnElement[bool]], whose: ColumnElement[bool]
) -> dict[str, int]:
    each = (
        select(func.count()).select_from(tasks).where(one, whose).scalar_subquery()
        for one in among.values()
    )
    return dict(zip(among, connection.execute(select(*each)).one(), strict=True))


def every(ask: Ask) -> Response:
    day, page = ask.today, id_in(ask.query.get("page", ""))
    among, mine = views(day), ask.query.get("mine") == "yes"
    view = ask.query.get("view", "") if ask.query.get("view") in among else "due"
    whose = permitted(actor_of(ask), DECIDE, tasks) if mine else true()
    listed = select(tasks).where(among[view], whose).order_by(tasks.c.due, tasks.c.id)
    with ask.site.office.connect() as connection:
        rows = connection.execute(listed.limit(PAGE).offset(page * PAGE)).mappings().all()
        ladders, counts = ladders_of(connection, rows, day), _counts(connection, among, whose)
    values = {"ladders": ladders, "counts": counts, "view": view, "mine": mine}
    return show(ask, "escalation/every.html", 200, page=page, size=PAGE, **values)


def today(ask: Ask) -> Iterator[Todo]:
    actor, language = actor_of(ask), ask.here.language
    among = {it: one for it, one in views(ask.today).items() if it != "all"}
    with ask.site.office.connect() as connection:
        owed = connection.execute(_own_owed(permitted(actor, LEAD, tasks))).all()
        giving = may(actor, GIVE, None)
        counts = _counts(connection, among, permitted(actor, DECIDE, tasks)) if giving else {}
    for one in owed:
        title, act = text(language, "escalation.todo_explain", code=one.code), "escalation.explain"
        path = f"{WORK}/{one.id}/explain"
        yield Todo(title=title, detail=one.title, path=path, act=text(language, act), due=one.due)
    for view, count in counts.items():
        if count:
            title = text(language, f"escalation.todo_{view}", count=count)
            act, waiting = text(language, "escalation.see_list"), view in ("owed", "unissued")
            yield Todo(title=title, path=f"{LIST}?view={view}&mine=yes", act=act, waiting=waiting)


def _own_owed(own: ColumnElement[bool]) -> Select[int, str, str, date]:
    found = select(tasks.c.id, tasks.c.code, tasks.c.title, explanations.c.due)
    owed = explanations.c.state == Explained.ASKED, explanations.c.body == tasks.c.body
    found = found.join_from(explanations, tasks).where(*owed, tasks.c.status.not_in(SETTLED), own)
    return found.order_by(explanations.c.due).limit(PAGE)
