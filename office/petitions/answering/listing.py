"""A body's petitions: the list, its workbook, and what they put on today's page and in search."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import case, func, select

from hub.catalogue import text
from hub.clock import hall_time
from office.kit.download import download, make_file
from office.kit.rights import actor_of, may
from office.kit.search.sources import Hit, joined
from office.kit.tables.cells import written
from office.kit.today import Todo
from office.kit.written import id_in
from office.petitions.answering.flow import DRAFT
from office.petitions.answering.rules import DATED, UNFINISHED
from office.petitions.answering.telling import PATH, gist
from office.petitions.answering.visiting import answerer
from office.petitions.records import OWED_BY, sent_to
from office.petitions.rights import READ
from office.petitions.rules import WITH_BODY, State, days_late
from office.petitions.tables import answers, petitions

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask

PAGE, MOST_FOUND, MOST_EXPORTED = 25, 300, 20_000
P = petitions.c
OWED, JUDGED = P.state.in_(WITH_BODY), P.state == State.EVALUATED
VIEWS = {
    "owed": OWED,
    "waiting": P.state == State.ANSWERED,
    "returned": P.state == State.RETURNED,
    "unfinished": JUDGED & P.result.in_(UNFINISHED),
    "finished": JUDGED & P.result.not_in(UNFINISHED),
}
DUE = case((JUDGED & P.result.in_(DATED), P.result_due), else_=OWED_BY)
COLUMNS = ("code", "said", "place", "due", "state", "result", "text", "notation", "day")


def every(ask: Ask) -> Response:
    who, view = answerer(ask), ask.query.get("view", "")
    view, today = view if view in VIEWS else "owed", hall_time(ask.now).date()
    counted = select(*(func.count(case((it, 1))) for it in VIEWS.values())).where(who.theirs)
    order = P.id.desc() if view == "finished" else DUE.nulls_last()
    found = select(petitions, DUE.label("next_day")).where(who.theirs, VIEWS[view])
    with ask.site.office.connect() as connection:
        counts = dict(zip(VIEWS, connection.execute(counted).one(), strict=True))
        start = PAGE * min(id_in(ask.query.get("page", "")), max(0, counts[view] - 1) // PAGE)
        rows = connection.execute(found.order_by(order, P.id).limit(PAGE).offset(start)).all()
        ids = [one.id for one in rows]
        merged = select(P.merged_into, func.count()).where(P.merged_into.in_(ids))
        also = {one[0]: one[1] for one in connection.execute(merged.group_by(P.merged_into))}
        values = {"latest": _latest(connection, rows), "also": also}
    values |= {"late": {one.id: days_late(one.state, one.next_day, today) for one in rows}}
    paging = {"view": view, "counts": counts, "start": start, "size": PAGE}
    return who.show("list.html", 200, rows=rows, today=today, gist=gist, **paging, **values)


def _latest(connection: Connection, rows: Sequence[Row[Any]], skip: str = "") -> dict[int, Any]:
    """Return the last answer of each petition's present body."""
    own = select(answers).join(petitions).where(P.id.in_([one.id for one in rows]))
    own = own.where(answers.c.body == P.body, answers.c.state != skip).order_by(answers.c.id)
    return {one.petition: one for one in connection.execute(own)}


def workbook(ask: Ask) -> Response:
    who, say = answerer(ask), partial(text, ask.here.language)
    with ask.site.office.connect() as connection:
        found = select(petitions).where(who.theirs).order_by(P.number).limit(MOST_EXPORTED)
        rows = connection.execute(found).all()
        latest = _latest(connection, rows, DRAFT)
    cells = [_cells(ask.here.language, one, latest.get(one.id)) for one in rows]
    headings = [say(f"answering.column_{name}") for name in COLUMNS]
    note = say("parts.as_of", time=f"{hall_time(ask.now):%H:%M %d/%m/%Y}")
    made = make_file(_as_xlsx, say("petitions.title"), note, headings, cells)
    return download(ask, made, f"{say('answering.title')}.xlsx")


def _cells(language: str, row: Row[Any], answer: Any) -> list[Any]:
    state = text(language, f"petitions.state_{row.state}")
    result = row.result and text(language, f"petitions.result_{row.result}")
    said = (answer.text, answer.notation, answer.day) if answer else ("", "", None)
    return [row.code, row.text, row.place, row.due_again or row.due, state, result, *said]


def _as_xlsx(title: str, note: str, headings: list[str], rows: list[list[Any]]) -> bytes:
    from office.kit.export import Export, as_xlsx

    return as_xlsx(Export(title, note, headings, rows))


def count(ask: Ask) -> int:
    with ask.site.office.connect() as connection:
        owed = select(func.count()).where(sent_to(actor_of(ask)), OWED)
        return connection.execute(owed).scalar_one()


def today(ask: Ask) -> Iterator[Todo]:
    """Yield one line for the answers owed, and one for the promises that have a day."""
    if not ask.here.posts():
        return
    owed = select(P.state, func.count(), func.min(DUE)).where(sent_to(actor_of(ask)))
    owed = owed.where(OWED | (JUDGED & P.result.in_(DATED))).group_by(P.state)
    with ask.site.office.connect() as connection:
        found = connection.execute(owed).all()
    views = {State.SENT: "owed", State.RETURNED: "returned", State.EVALUATED: "unfinished"}
    for state, number, due in found:
        yield Todo(
            title=text(ask.here.language, f"answering.todo_{views[state]}", count=number),
            path=f"{PATH}?view={views[state]}",
            act=text(ask.here.language, "answering.answer"),
            due=due,
        )


def hits(ask: Ask) -> Iterator[Hit]:
    """Yield a body's latest petitions; who reads them all finds them in the office's list."""
    if not ask.here.posts() or may(actor_of(ask), READ, None):
        return
    theirs = select(petitions).where(sent_to(actor_of(ask))).order_by(P.id.desc())
    with ask.site.office.connect() as connection:
        rows = connection.execute(theirs.limit(MOST_FOUND)).all()
    for row in rows:
        yield Hit(row.text, f"{PATH}/{row.id}", joined(row.code, row.place, written(row.due)))
