"""The list, the Excel export and the search results of the petitions sent to one body.

A body owes work on a petition until it has answered, and again if the accepted answer promises a
result by a certain day.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import Connection, case, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.assignments.kinds import Worklist
from office.casework.assignments.lists import list_context
from office.casework.petitions.answering.access import answerer
from office.casework.petitions.answering.links import letter_number
from office.casework.petitions.answering.notifications import PATH
from office.casework.petitions.answering.operations import DRAFT
from office.casework.petitions.answering.rules import DATED, UNFINISHED
from office.casework.petitions.merged import merged_into, places_of, whole_text
from office.casework.petitions.permissions import ANSWER, READ
from office.casework.petitions.rules import WITH_BODY, State
from office.casework.petitions.store import LIVE, OWED_BY, late_by, sent_to
from office.casework.petitions.tables import Petition, PetitionAnswer, answers, petitions
from office.kit.database.records import fetch_all
from office.kit.download import download, make_file
from office.kit.rights import actor_of, may
from office.kit.search.sources import Hit, joined
from office.kit.tabular.cells import format_value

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


class DuePetition(Petition, frozen=True):
    next_day: date | None


def _load(request: PageRequest, connection: Connection, ids: Sequence[int]) -> list[dict[str, Any]]:
    query = select(petitions, DUE.label("next_day")).where(P.id.in_(ids))
    rows = fetch_all(connection, DuePetition, query)
    merged = Counter(connection.scalars(select(P.merged_into).where(P.merged_into.in_(ids))))
    latest = _latest_answers(connection, rows)
    return [
        {
            **petition.as_dict(),
            "last": latest.get(petition.id),
            "merged": merged[petition.id],
            "late": late_by(petition, request.today),
        }
        for petition in rows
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


def list_page(request: PageRequest) -> Response:
    visitor = answerer(request)
    context = list_context(request, WORKLIST, visitor.theirs, VIEWS)
    if visitor.link:
        context["number"] = letter_number(request.db, visitor.link.paper)
    return visitor.show("list.html", home=visitor.home, **context)


def _latest_answers(
    connection: Connection, rows: Sequence[Petition], skip: str = ""
) -> dict[int, PetitionAnswer]:
    """Return by petition the last answer of its present body, ignoring the state `skip`."""
    query = select(answers).join(petitions).where(P.id.in_([petition.id for petition in rows]))
    query = query.where(answers.c.body == P.body, answers.c.state != skip).order_by(answers.c.id)
    return {answer.petition: answer for answer in fetch_all(connection, PetitionAnswer, query)}


def download_workbook(request: PageRequest) -> Response:
    visitor, t = answerer(request), partial(text, request.user.language)
    query = select(petitions).where(visitor.theirs).order_by(P.number).limit(MOST_EXPORTED)
    rows = fetch_all(request.db, Petition, query)
    latest = _latest_answers(request.db, rows, DRAFT)
    merged = merged_into(request.db, [petition.id for petition in rows])
    language = request.user.language
    cells = [_cells(language, row, merged[row.id], latest.get(row.id)) for row in rows]
    headings = [t(f"answering.column_{name}") for name in COLUMNS]
    note = t("parts.as_of", time=f"{localtime(request.now):%H:%M %d/%m/%Y}")
    result = make_file(_as_xlsx, t("petitions.title"), note, headings, cells)
    return download(request, result, f"{t('answering.title')}.xlsx")


def _cells(
    language: str, petition: Petition, merged: Sequence[Petition], answer: PetitionAnswer | None
) -> list[Any]:
    state = text(language, f"petitions.state_{petition.state}")
    result = petition.result and text(language, f"petitions.result_{petition.result}")
    answer_cells = (answer.text, answer.notation, answer.day) if answer else ("", "", None)
    return [
        petition.code,
        whole_text(petition, merged),
        ", ".join(places_of(petition, merged)),
        petition.due_again or petition.due,
        state,
        result,
        *answer_cells,
    ]


def _as_xlsx(title: str, note: str, headings: list[str], rows: list[list[Any]]) -> bytes:
    from office.kit.export import Export, as_xlsx

    return as_xlsx(Export(title, note, headings, rows))


def hits(request: PageRequest) -> Iterator[Hit]:
    """Yield a body's latest petitions for search.

    A user who may read all petitions gets none here, and finds them through the office's list.
    """
    if not request.user.posts() or may(actor_of(request), READ, None):
        return
    theirs = select(petitions).where(sent_to(actor_of(request))).order_by(P.id.desc())
    rows = fetch_all(request.db, Petition, theirs.limit(MOST_FOUND))
    for petition in rows:
        yield Hit(
            petition.text,
            f"{PATH}/{petition.id}",
            joined(petition.code, petition.place, format_value(petition.due)),
        )
