"""What is given to somebody: the list, and what it puts on today's page and in search."""

from __future__ import annotations

from collections import defaultdict
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, func, select

from hub.catalogue import text
from office.kit.rendering import show
from office.kit.rights import actor_of, may, permitted
from office.kit.search.index import MOST
from office.kit.search.rules import terms_of
from office.kit.search.sources import Hit, joined
from office.kit.tables.words import plain
from office.kit.today import Todo
from office.kit.written import id_in
from office.petitions.answering.telling import gist
from office.tasks.escalation.steps import ladder_of
from office.tasks.records import IS_OPEN, TO_EXTEND, WORK
from office.tasks.rights import LEAD, READ, given_to
from office.tasks.rules import ENDING, ReportState
from office.tasks.tables import helpers, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.rights import Actor
    from office.kit.search.rules import Query

PAGE, NAMED_TODAY = 25, 3
T, R = tasks.c, reports.c


def _reported(actor: Actor, *which: ColumnElement[bool]) -> ColumnElement[bool]:
    """Say of a task that the actor's side has such a report on it."""
    named = (T.person == actor.person) & (R.body == T.body)
    own = R.unit.in_([one.unit for one in actor.posts]) | named
    return T.id.in_(select(R.task).join(tasks).where(own, *which).correlate(None))


def views_of(actor: Actor) -> dict[str, ColumnElement[bool]]:
    """A task is owed until a report that would end it waits; a helper's, until that is accepted."""
    units, ending = [one.unit for one in actor.posts], R.claim.in_(ENDING)
    helped = select(helpers.c.task).join(reports, R.task == helpers.c.task).correlate(None)
    helped = helped.where(helpers.c.unit.in_(units), R.unit == helpers.c.unit, ending)
    going = IS_OPEN & T.id.not_in(helped.where(R.state.concat("") == ReportState.ACCEPTED))
    later = reports.alias().c
    mended = exists().where(
        later.task == R.task, later.body == R.body, later.id > R.id, later.state != "draft"
    )
    return {
        "owed": going & ~_reported(actor, R.state == ReportState.SENT, ending),
        "waiting": _reported(actor, R.state == ReportState.SENT),
        "returned": going & _reported(actor, R.state == ReportState.RETURNED, ~mended),
        "finished": ~going,
    }


def every(ask: Ask) -> Response:
    actor, asked = actor_of(ask), ask.query.get("view", "")
    views, theirs = views_of(actor), given_to(actor)
    view = asked if asked in views else "owed"
    counted = select(*(func.count().filter(it) for it in views.values())).select_from(tasks)
    ids = select(T.id).where(theirs, views[view])
    order = T.due.desc() if view == "finished" else T.due.asc(), T.id
    with ask.site.office.connect() as connection:
        counts = dict(zip(views, connection.execute(counted.where(theirs)).one(), strict=True))
        start = PAGE * min(id_in(ask.query.get("page", "")), max(0, counts[view] - 1) // PAGE)
        shown = connection.scalars(ids.order_by(*order).limit(PAGE).offset(start)).all()
        marks = permitted(actor, LEAD, tasks).label("leads"), TO_EXTEND.label("asked")
        found = select(tasks, *marks).where(T.id.in_(shown)).order_by(*order)
        rows = connection.execute(found).mappings().all()
        values = _beside(connection, actor, rows)
        led = (one for one in rows[:1] if one["leads"])
        values["explain"] = next((ladder_of(connection, it, ask.today).asked for it in led), None)
    paging = {"view": view, "counts": counts, "start": start, "size": PAGE}
    return show(ask, "doing/list.html", rows=rows, today=ask.today, gist=gist, **paging, **values)


def _beside(connection: Connection, actor: Actor, rows: Sequence[RowMapping]) -> dict[str, Any]:
    """Return each task's helpers, and the drafts and last reports of the actor's side."""
    ids, helping = [one["id"] for one in rows], defaultdict[int, list[str]](list)
    for one in connection.execute(select(helpers).where(helpers.c.task.in_(ids)).order_by("id")):
        helping[one.task].append(one.body)
    led, units = (
        {(it["id"], it["body"]) for it in rows if it["leads"]},
        [it.unit for it in actor.posts],
    )
    written = select(*R["task", "body", "unit", "state", "verdict"]).where(R.task.in_(ids))
    readable = written.where(~R.on_paper | (R.state != ReportState.DRAFT)).order_by(R.id)
    own = [it for it in connection.execute(readable) if it.unit in units or it[:2] in led]
    latest = {one.task: one for one in own if one.state != ReportState.DRAFT}
    drafts = {one.task for one in own if one.state == ReportState.DRAFT}
    return {"helping": helping, "latest": latest, "drafts": drafts}


def _owed(actor: Actor) -> ColumnElement[bool]:
    return given_to(actor) & views_of(actor)["owed"]


def count(ask: Ask) -> int:
    with ask.site.office.connect() as connection:
        owed = select(func.count()).select_from(tasks).where(_owed(actor_of(ask)))
        return connection.execute(owed).scalar_one()


def today(ask: Ask) -> Iterator[Todo]:
    """Yield the most pressing tasks by name, and one line for the rest."""
    say = partial(text, ask.here.language)
    owed = select(*T["id", "code", "title", "due"], func.count().over().label("total"))
    owed = owed.where(_owed(actor_of(ask))).order_by(T.due, T.id).limit(NAMED_TODAY + 1)
    with ask.site.office.connect() as connection:
        rows = connection.execute(owed).all()
    for row in rows[:NAMED_TODAY]:
        path, detail = f"{WORK}/{row.id}", joined(say("doing.title"), row.code)
        yield Todo(
            title=gist(row.title), detail=detail, path=path, act=say("doing.report"), due=row.due
        )
    for row in rows[NAMED_TODAY:]:
        title = say("doing.todo_more", count=row.total - NAMED_TODAY)
        yield Todo(title=title, path=WORK, act=say("doing.open_list"), due=row.due)


def find(ask: Ask, query: Query) -> tuple[list[Hit], bool]:
    """Search a body's own tasks; who reads them all finds them in the office's list."""
    if not ask.here.posts() or may(actor_of(ask), READ, None):
        return [], False
    near = (T.words.contains(plain(word), autoescape=True) for word in query.words)
    found = select(*T["id", "code", "title", "source_title", "given_on"])
    found = found.where(given_to(actor_of(ask)), *near).order_by(T.id.desc()).limit(MOST)
    with ask.site.office.connect() as connection:
        rows = connection.execute(found).all()
    hits = (
        Hit(it.title, f"{WORK}/{it.id}", joined(it.code, it.source_title), day=it.given_on)
        for it in rows
    )
    return [it for it in hits if query.matches(terms_of(it.title, it.text))], len(rows) == MOST
