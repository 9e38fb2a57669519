"""A body's cases: its list, and what they put on today's page and in search."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import exists, func, select

from hub.catalogue import text
from office.feedback.cases.proof import UNPROVEN
from office.feedback.records import COUNTED, PATH, WORK
from office.feedback.rights import ANSWER, READ, SCREEN
from office.feedback.rules import State, Step, code_in, in_pairs
from office.feedback.tables import cases, reporters
from office.kit.rendering import show
from office.kit.rights import actor_of, may, permitted
from office.kit.search.index import MOST
from office.kit.search.sources import Hit, joined
from office.kit.tables.words import plain
from office.kit.today import Todo
from office.kit.written import id_in
from office.petitions.answering.telling import gist

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.search.rules import Query

PAGE, NAMED_TODAY = 25, 3
C = cases.c
VIEWS = {
    "owed": C.state == State.HANDLING,
    "waiting": C.state.in_((State.ASKING, State.REVIEWING)),
    "unproven": UNPROVEN,
    "finished": C.state.in_((State.ANSWERED, State.DECLINED)),
}
PRESSING = C.urgent.desc(), C.due, C.id
_OWED = VIEWS["owed"]
_SAID = exists().where(reporters.c.feedback == C.id, reporters.c.decides)
_REPLIED, _OBJECTED = (_SAID.where(reporters.c[it] != "") for it in ("reply", "objection"))
# What waits for the centre, by its words and the page that deals with it.
AT_CENTRE = {
    ("review", "review"): C.state == State.REVIEWING,
    ("proof", "review"): (C.last_step == Step.PROOF_SENT) & (C.state == State.ANSWERED),
    ("reply", "relay"): (C.last_step == Step.RESUMED) & _OWED & _REPLIED,
    ("objection", "relay"): (C.last_step == Step.REOPENED) & _OWED & _OBJECTED,
}


def _theirs(ask: Ask) -> ColumnElement[bool]:
    return permitted(actor_of(ask), ANSWER, cases)


def every(ask: Ask) -> Response:
    view = asked if (asked := ask.query.get("view", "")) in VIEWS else "owed"
    order = PRESSING if view in ("owed", "waiting") else (C.done_on.desc(), C.id.desc())
    counted = select(func.count()).select_from(cases).where(_theirs(ask))
    with ask.site.office.connect() as connection:
        counts = {it: connection.execute(counted.where(VIEWS[it])).scalar_one() for it in VIEWS}
        start = PAGE * min(id_in(ask.query.get("page", "")), max(0, counts[view] - 1) // PAGE)
        ids = select(C.id).where(_theirs(ask), VIEWS[view]).order_by(*order)
        shown = connection.scalars(ids.limit(PAGE).offset(start)).all()
        found = select(cases).where(C.id.in_(shown)).order_by(*order)
        rows = connection.execute(found).mappings().all()
    paging = {"view": view, "counts": counts, "start": start, "size": PAGE, "rows": rows}
    return show(ask, "cases/list.html", 200, today=ask.today, in_pairs=in_pairs, **paging)


def count(ask: Ask) -> int:
    with ask.site.office.connect() as connection:
        owed = select(func.count()).select_from(cases).where(_theirs(ask), _OWED)
        return connection.execute(owed).scalar_one()


def today(ask: Ask) -> Iterator[Todo]:
    if may(actor_of(ask), SCREEN, None):
        yield from _at_centre(ask)
    if ask.here.may(ANSWER.allowed):
        yield from _at_lead(ask)


def _at_lead(ask: Ask) -> Iterator[Todo]:
    """Yield the most pressing cases by name, and one line for the rest."""
    say = partial(text, ask.here.language)
    owed = select(*C["id", "code", "title", "due", "urgent"], func.count().over().label("total"))
    owed = owed.where(_theirs(ask), _OWED).order_by(*PRESSING).limit(NAMED_TODAY + 1)
    with ask.site.office.connect() as connection:
        rows = connection.execute(owed).all()
    for row in rows[:NAMED_TODAY]:
        code, path, act = in_pairs(row.code), f"{WORK}/{row.id}", say("cases.answer")
        title, detail = gist(row.title) or code, joined(say("cases.title"), code)
        yield Todo(title=title, detail=detail, path=path, act=act, due=row.due, urgent=row.urgent)
    for row in rows[NAMED_TODAY:]:
        title = say("cases.todo_more", count=row.total - NAMED_TODAY)
        yield Todo(title=title, path=WORK, act=say("cases.to_list"), due=row.due)


def _at_centre(ask: Ask) -> Iterator[Todo]:
    say = partial(text, ask.here.language)
    for (name, page), which in AT_CENTRE.items():
        with ask.site.office.connect() as connection:
            total, first = connection.execute(
                select(func.count(), func.min(C.id)).where(which)
            ).one()
        if total:
            title, act = say(f"cases.todo_{name}", count=total), say(f"cases.open_{page}")
            yield Todo(title=title, path=f"{PATH}/{first}/{page}", act=act)


def find(ask: Ask, query: Query) -> tuple[list[Hit], bool]:
    """Search a body's own cases; who reads them all finds them in the centre's list."""
    if not (query.words and ask.here.may(ANSWER.allowed)) or may(actor_of(ask), READ, None):
        return [], False
    code = code_in(" ".join(query.phrases))
    near = [C.words.contains(plain(word), autoescape=True) for word in query.words]
    found = select(*C["id", "code", "title", "village", "place", "received_on"])
    found = found.where(_theirs(ask), COUNTED, *([C.code == code] if code else near))
    with ask.site.office.connect() as connection:
        rows = connection.execute(found.order_by(C.id.desc()).limit(MOST)).all()
    return [
        Hit(title or code, f"{WORK}/{id}", joined(in_pairs(code), village, place), day=day)
        for id, code, title, village, place, day in rows
    ], len(rows) == MOST
