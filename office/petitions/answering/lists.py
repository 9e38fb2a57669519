"""A body's petitions: their part of its list, the workbook, and search."""

from __future__ import annotations

from collections import Counter
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import case, select

from hub.catalogue import text
from hub.clock import localtime
from office.assignments.kinds import Worklist
from office.assignments.lists import list_context
from office.kit.download import download, make_file
from office.kit.rights import actor_of, may
from office.kit.search.sources import Hit, joined
from office.kit.tables.cells import format_value
from office.petitions.answering.access import answerer
from office.petitions.answering.links import letter_number
from office.petitions.answering.notifications import PATH
from office.petitions.answering.operations import DRAFT
from office.petitions.answering.rules import DATED, UNFINISHED
from office.petitions.permissions import ANSWER, READ
from office.petitions.rules import WITH_BODY, State, days_late
from office.petitions.store import LIVE, OWED_BY, sent_to
from office.petitions.tables import answers, petitions

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest

MOST_FOUND = 300
MOST_EXPORTED = 20_000
P = petitions.c
JUDGED = P.state == State.EVALUATED
PROMISED = JUDGED & P.result.in_(DATED) & P.result_due.is_not(None) & LIVE
OWED = P.state.in_(WITH_BODY) | PROMISED
VIEWS = {
    "owed": OWED,
    "waiting": P.state == State.ANSWERED,
    "returned": P.state == State.RETURNED,
    "unfinished": JUDGED & P.result.in_(UNFINISHED),
    "finished": JUDGED & P.result.not_in(UNFINISHED),
}
DUE = case((JUDGED & P.result.in_(DATED), P.result_due), else_=OWED_BY)
COLUMNS = ("code", "said", "place", "due", "state", "result", "text", "notation", "day")


def _load(request: PageRequest, connection: Connection, ids: Sequence[int]) -> list[dict[str, Any]]:
    rows = connection.execute(select(petitions, DUE.label("next_day")).where(P.id.in_(ids))).all()
    merged = Counter(connection.scalars(select(P.merged_into).where(P.merged_into.in_(ids))))
    latest = _latest(connection, rows)
    return [
        {
            **row._asdict(),
            "last": latest.get(row.id),
            "merged": merged[row.id],
            "late": days_late(row.state, row.next_day, request.today),
        }
        for row in rows
    ]


WORKLIST = Worklist(
    prefix="answering",
    path=PATH,
    allowed=ANSWER.allowed,
    action="answering.answer",
    table=petitions,
    title=P.text,
    due=DUE,
    visible=sent_to,
    views=lambda _: VIEWS,
    load=_load,
    orders={"finished": [P.id.desc()]},
)


def every(request: PageRequest) -> Response:
    who = answerer(request)
    context = list_context(request, WORKLIST, who.theirs, VIEWS)
    if who.link:
        with request.site.office.connect() as connection:
            context["number"] = letter_number(connection, who.link.paper)
    return who.show("list.html", home=who.home, **context)


def _latest(connection: Connection, rows: Sequence[Row[Any]], skip: str = "") -> dict[int, Any]:
    """Return the last answer of each petition's present body."""
    query = select(answers).join(petitions).where(P.id.in_([row.id for row in rows]))
    query = query.where(answers.c.body == P.body, answers.c.state != skip).order_by(answers.c.id)
    return {row.petition: row for row in connection.execute(query)}


def workbook(request: PageRequest) -> Response:
    who, t = answerer(request), partial(text, request.user.language)
    with request.site.office.connect() as connection:
        query = select(petitions).where(who.theirs).order_by(P.number).limit(MOST_EXPORTED)
        rows = connection.execute(query).all()
        latest = _latest(connection, rows, DRAFT)
    cells = [_cells(request.user.language, row, latest.get(row.id)) for row in rows]
    headings = [t(f"answering.column_{name}") for name in COLUMNS]
    note = t("parts.as_of", time=f"{localtime(request.now):%H:%M %d/%m/%Y}")
    result = make_file(_as_xlsx, t("petitions.title"), note, headings, cells)
    return download(request, result, f"{t('answering.title')}.xlsx")


def _cells(language: str, row: Row[Any], answer: Any) -> list[Any]:
    state = text(language, f"petitions.state_{row.state}")
    result = row.result and text(language, f"petitions.result_{row.result}")
    said = (answer.text, answer.notation, answer.day) if answer else ("", "", None)
    return [row.code, row.text, row.place, row.due_again or row.due, state, result, *said]


def _as_xlsx(title: str, note: str, headings: list[str], rows: list[list[Any]]) -> bytes:
    from office.kit.export import Export, as_xlsx

    return as_xlsx(Export(title, note, headings, rows))


def hits(request: PageRequest) -> Iterator[Hit]:
    """Yield a body's latest petitions; who reads them all finds them in the office's list."""
    if not request.user.posts() or may(actor_of(request), READ, None):
        return
    theirs = select(petitions).where(sent_to(actor_of(request))).order_by(P.id.desc())
    with request.site.office.connect() as connection:
        rows = connection.execute(theirs.limit(MOST_FOUND)).all()
    for row in rows:
        yield Hit(row.text, f"{PATH}/{row.id}", joined(row.code, row.place, format_value(row.due)))
