"""The reports that may be the same case as the one being screened. For the centre's staff alone."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from office.feedback import store
from office.feedback.rules import OPEN, AnswerState, metres
from office.feedback.screening.people import first_contacts
from office.feedback.similar import other_villages, rank_reports, screened_text
from office.feedback.store import COUNTED, IS_OPEN, NEAR_DAYS
from office.feedback.tables import answers, cases, reporters
from office.kit.tables.words import normalize_text
from office.petitions.likeness.places import Places
from office.petitions.likeness.reasons import Reason, reason_for
from office.places.queries import gazetteer

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import Connection, Row, RowMapping

    from hub.web.requests import PageRequest
    from office.feedback.screening.queries import Voices

MOST_BY_POSITION, MOST_BY_TEXT = 4, 3
MOST_READ = 200
READ_DAYS = timedelta(days=365)
SAME_SPOT = 30  # metres, within which two people may have called one thing by two kinds
FAR = 500  # metres, beyond which the same words mean another pothole


class Alike(NamedTuple):
    case: RowMapping
    metres: int | None = None
    same_village: bool = False  # and the same kind
    reason: Reason | None = None
    answer: Row[Any] | None = None
    same_contact: bool = False


def alike(
    connection: Connection, request: PageRequest, case: RowMapping, voices: Voices
) -> list[Alike]:
    """Return the cases that are close by, then others that say the same."""
    if case["state"] not in OPEN or "denunciation" in voices.warnings:
        return []
    close = _by_position(connection, case, request.today)[:MOST_BY_POSITION]
    found = (*close, *_by_text(connection, request, case))
    by_id = {it.case["id"]: it for it in found}
    contacts = first_contacts(connection, request.site.auth.settings, [case["id"], *by_id])
    own = contacts.get(case["id"], "")
    return [it._replace(same_contact=contacts.get(id) == own) for id, it in by_id.items()]


def _by_text(connection: Connection, request: PageRequest, case: RowMapping) -> Iterator[Alike]:
    """Answered cases count too: the clerk should know what was said last time."""
    here = Places(gazetteer(connection)).of(case["commune"], "")
    there = cases.c.commune.in_(here.communes) if here.key else cases.c.commune.is_(None)
    query = select(cases).where(COUNTED, there, cases.c.id != case["id"])
    query = query.where(cases.c.received_on >= request.today - READ_DAYS)
    query = query.order_by(cases.c.received_on.desc(), cases.c.id.desc()).limit(MOST_READ)
    rows = {it["id"]: it for it in connection.execute(query).mappings() if not _is_far(case, it)}
    texts = _texts(connection, [case, *rows.values()])
    own = texts.pop(case["id"])
    for match in rank_reports(request.site.auth.settings, own, texts, here.names)[:MOST_BY_TEXT]:
        row = rows[match.id]
        reason = reason_for(own, texts[match.id], here.names)
        if not (match.likely or reason.topic):  # too vague to stand beside a button that merges
            continue
        if not screened_text(row):  # unscreened words may hold a name or a number
            reason = reason._replace(words=[])
        published = select(answers).filter_by(feedback=match.id, state=AnswerState.PUBLISHED)
        answer = connection.execute(published.order_by(answers.c.id.desc()).limit(1)).first()
        same_village = bool(case["village"] and row["village"]) and case["kind"] == row["kind"]
        yield Alike(row, _metres(case, row), same_village, reason, answer)


def _texts(connection: Connection, rows: list[RowMapping]) -> dict[int, str]:
    """Return what the centre has passed, or until then what the reporter typed."""
    texts = {row["id"]: screened_text(row) for row in rows}
    unscreened = [id for id, text in texts.items() if not text]
    typed = select(*reporters.c["feedback", "said"]).filter_by(decides=True)
    found = connection.execute(typed.where(reporters.c.feedback.in_(unscreened)))
    return texts | {row.feedback: row.said for row in found}


def _metres(case: RowMapping, other: RowMapping) -> int | None:
    if case["lat"] is None or other["lat"] is None:
        return None
    return round(metres((case["lat"], case["lon"]), (other["lat"], other["lon"])))


def _is_far(case: RowMapping, other: RowMapping) -> bool:
    apart = _metres(case, other)
    return other_villages(case["village"], other["village"]) if apart is None else apart > FAR


def _by_position(connection: Connection, case: RowMapping, today: date) -> list[Alike]:
    """Return open cases of the kind near by or in the village, then others at the same spot."""
    others, result = (IS_OPEN, cases.c.id != case["id"]), {}
    if case["lat"] is not None:
        near = store.near(connection, (case["lat"], case["lon"]), today, *others)
        result = {row["id"]: Alike(row, far) for far, row in near if _may_be(case, row, far)}
    if case["commune"] and case["village"]:
        same = select(cases).filter_by(commune=case["commune"], kind=case["kind"]).where(*others)
        recent = same.where(cases.c.received_on >= today - NEAR_DAYS).limit(store.MOST_NEAR)
        for row in connection.execute(recent).mappings():
            if normalize_text(row["village"]) == normalize_text(case["village"]):
                result.setdefault(row["id"], Alike(row, same_village=True))
    return sorted(result.values(), key=lambda entry: entry.case["kind"] != case["kind"])


def _may_be(case: RowMapping, other: RowMapping, apart: int) -> bool:
    return apart <= SAME_SPOT or len({case["kind"], other["kind"]} - {"other"}) < 2
