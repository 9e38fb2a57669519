"""A body's cases in its list and in search, and those that wait for the centre today."""

from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial

from sqlalchemy import ColumnElement, Connection, Select, exists, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.assignments.kinds import Worklist
from office.casework.feedback.cases.proof import UNPROVEN
from office.casework.feedback.permissions import ANSWER, READ, SCREEN
from office.casework.feedback.rules import State, Step, code_in, format_code
from office.casework.feedback.store import COUNTED, PATH, WORK
from office.casework.feedback.tables import FeedbackCase, cases, reporters
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.kit.rights import actor_of, may, permitted
from office.kit.search.index import MAX_HITS
from office.kit.search.rules import Query
from office.kit.search.sources import Hit, joined
from office.kit.tabular.words import normalize_text
from office.kit.today import Todo

C = cases.c
VIEWS = {
    "owed": C.state == State.HANDLING,
    "waiting": C.state.in_((State.ASKING, State.REVIEWING)),
    "unproven": UNPROVEN,
    "finished": C.state.in_((State.ANSWERED, State.DECLINED)),
}
_OWED = VIEWS["owed"]
_FIRST_REPORTER = exists().where(reporters.c.feedback == C.id, reporters.c.decides)
_REPLIED, _OBJECTED = (
    _FIRST_REPORTER.where(reporters.c[value] != "") for value in ("reply", "objection")
)
# What waits for the centre, by its name in the catalogue and the page that deals with it.
AT_CENTRE = {
    ("review", "review"): C.state == State.REVIEWING,
    ("proof", "review"): (C.last_step == Step.PROOF_SENT) & (C.state == State.ANSWERED),
    ("reply", "relay"): (C.last_step == Step.RESUMED) & _OWED & _REPLIED,
    ("objection", "relay"): (C.last_step == Step.REOPENED) & _OWED & _OBJECTED,
}


def _led_by_visitor(request: PageRequest) -> ColumnElement[bool]:
    return permitted(actor_of(request), ANSWER, cases)


def _load(_: PageRequest, connection: Connection, ids: Sequence[int]) -> list[dict[str, object]]:
    """Return the worklist's entries. It reads `id` and `code`, and `row.html` draws `case`."""
    found = fetch_all(connection, FeedbackCase, select(cases).where(C.id.in_(ids)))
    return [{"id": case.id, "code": case.code, "case": case} for case in found]


WORKLIST = Worklist(
    prefix="cases",
    path=WORK,
    allowed=ANSWER.allowed,
    action="cases.answer",
    table=cases,
    title=C.title,
    due=C.due,
    visible=lambda actor: permitted(actor, ANSWER, cases),
    views=lambda _: VIEWS,
    load=_load,
    orders=dict.fromkeys(("unproven", "finished"), (C.done_on.desc(), C.id.desc())),
    urgent=C.urgent,
    format_code=format_code,
)


def today(request: PageRequest) -> Iterator[Todo]:
    if may(actor_of(request), SCREEN, None):
        yield from _at_centre(request)


@cached_sql
def _summary(which: ColumnElement[bool]) -> Select[int, int, date]:
    return select(func.count(), func.min(C.id), func.min(C.due).filter(_OWED)).where(which)


def _at_centre(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    for (name, page), which in AT_CENTRE.items():
        total, first, due = request.db.execute(_summary(which)).one()
        if total:
            title, action = t(f"cases.todo_{name}", count=total), t(f"cases.open_{page}")
            yield Todo(title=title, path=f"{PATH}/{first}/{page}", act=action, due=due)


def find(request: PageRequest, query: Query) -> tuple[list[Hit], bool]:
    """Search a body's own cases, and return the hits and whether there may be more.

    Whoever may read all cases finds them through the centre's list instead.
    """
    if not (query.words and request.user.may(ANSWER.allowed)) or may(actor_of(request), READ, None):
        return [], False
    code = code_in(" ".join(query.phrases))
    has_words = [C.words.contains(normalize_text(word), autoescape=True) for word in query.words]
    matching = select(*C["id", "code", "title", "village", "place", "received_on"])
    matching = matching.where(
        _led_by_visitor(request), COUNTED, *([C.code == code] if code else has_words)
    )
    rows = request.db.execute(matching.order_by(C.id.desc()).limit(MAX_HITS)).all()
    return [
        Hit(title or code, f"{WORK}/{id}", joined(format_code(code), village, place), day=day)
        for id, code, title, village, place, day in rows
    ], len(rows) == MAX_HITS
