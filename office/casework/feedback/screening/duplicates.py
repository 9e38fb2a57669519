"""The reports that may be the same case as the one being screened. For the centre's staff alone."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.casework.feedback import store
from office.casework.feedback.answers import last_answer
from office.casework.feedback.rules import OPEN, AnswerState, metres
from office.casework.feedback.screening.people import first_contacts
from office.casework.feedback.screening.queries import ReporterTexts
from office.casework.feedback.similar import rank_reports, screened_text, villages_differ
from office.casework.feedback.store import COUNTED, IS_OPEN, NEAR_DAYS
from office.casework.feedback.tables import CaseAnswer, FeedbackCase, cases, reporters
from office.casework.petitions.likeness.places import Places
from office.casework.petitions.likeness.reasons import Reason, reason_for
from office.council.places.queries import gazetteer
from office.kit.database.records import fetch_all
from office.kit.tabular.words import normalize_text

MOST_BY_POSITION, MOST_BY_TEXT = 4, 3
MOST_READ = 200
READ_DAYS = timedelta(days=365)
SAME_SPOT = 30  # metres, within which two people may have called one thing by two kinds
FAR = 500  # metres, beyond which the same words mean another pothole


class PossibleDuplicate(NamedTuple):
    case: FeedbackCase
    metres: int | None = None
    same_village: bool = False  # and the same kind
    reason: Reason | None = None
    answer: CaseAnswer | None = None
    same_contact: bool = False


def find_duplicates(
    request: PageRequest, case: FeedbackCase, reporter_texts: ReporterTexts
) -> list[PossibleDuplicate]:
    """Return the cases that are close by, then others that say the same."""
    if case.state not in OPEN or "denunciation" in reporter_texts.warnings:
        return []
    close = _by_position(request.db, case, request.today)[:MOST_BY_POSITION]
    found = (*close, *_by_text(request, case))
    by_id = {candidate.case.id: candidate for candidate in found}
    contacts = first_contacts(request.db, request.site.auth.settings, [case.id, *by_id])
    own_contact = contacts.get(case.id, "")
    return [
        candidate._replace(same_contact=contacts.get(id) == own_contact)
        for id, candidate in by_id.items()
    ]


def _by_text(request: PageRequest, case: FeedbackCase) -> Iterator[PossibleDuplicate]:
    """Yield the commune's recent cases that say the same.

    Answered cases count too: the clerk should know what was said last time.
    """
    here = Places(gazetteer(request.db)).of(case.commune, "")
    in_commune = cases.c.commune.in_(here.communes) if here.key else cases.c.commune.is_(None)
    query = select(cases).where(COUNTED, in_commune, cases.c.id != case.id)
    query = query.where(cases.c.received_on >= request.today - READ_DAYS)
    query = query.order_by(cases.c.received_on.desc(), cases.c.id.desc()).limit(MOST_READ)
    recent = fetch_all(request.db, FeedbackCase, query)
    others = {other.id: other for other in recent if not _is_far(case, other)}
    texts = _texts(request.db, [case, *others.values()])
    own_text = texts.pop(case.id)
    for match in rank_reports(request.site.auth.settings, own_text, texts, here.names)[
        :MOST_BY_TEXT
    ]:
        other = others[match.id]
        reason = reason_for(own_text, texts[match.id], here.names)
        if not (match.likely or reason.topic):  # too vague to stand beside a button that merges
            continue
        if not screened_text(other):  # unscreened words may hold a name or a number
            reason = reason._replace(words=[])
        answer = last_answer(request.db, match.id, AnswerState.PUBLISHED)
        same_village = bool(case.village and other.village) and case.kind == other.kind
        yield PossibleDuplicate(other, _metres(case, other), same_village, reason, answer)


def _texts(connection: Connection, rows: list[FeedbackCase]) -> dict[int, str]:
    """Return each case's screened text by id, or what its reporter typed if it is unscreened."""
    texts = {row.id: screened_text(row) for row in rows}
    unscreened = [id for id, text in texts.items() if not text]
    typed = select(*reporters.c["feedback", "said"]).filter_by(decides=True)
    found = connection.execute(typed.where(reporters.c.feedback.in_(unscreened)))
    return texts | {row.feedback: row.said for row in found}


def _metres(case: FeedbackCase, other: FeedbackCase) -> int | None:
    if case.position is None or other.position is None:
        return None
    return round(metres(case.position, other.position))


def _is_far(case: FeedbackCase, other: FeedbackCase) -> bool:
    """Return whether two cases are too far apart to be one, by position or else by village."""
    apart = _metres(case, other)
    return villages_differ(case.village, other.village) if apart is None else apart > FAR


def _by_position(
    connection: Connection, case: FeedbackCase, today: date
) -> list[PossibleDuplicate]:
    """Return open cases of the kind near by or in the village, then others at the same spot."""
    others, result = (IS_OPEN, cases.c.id != case.id), {}
    if case.position is not None:
        near = store.list_nearby(connection, case.position, today, *others)
        result = {
            other.id: PossibleDuplicate(other, distance)
            for distance, other in near
            if _may_be_same(case, other, distance)
        }
    if case.commune and case.village:
        same = select(cases).filter_by(commune=case.commune, kind=case.kind).where(*others)
        recent = same.where(cases.c.received_on >= today - NEAR_DAYS).limit(store.MOST_NEAR)
        for other in fetch_all(connection, FeedbackCase, recent):
            if normalize_text(other.village) == normalize_text(case.village):
                result.setdefault(other.id, PossibleDuplicate(other, same_village=True))
    return sorted(result.values(), key=lambda entry: entry.case.kind != case.kind)


def _may_be_same(case: FeedbackCase, other: FeedbackCase, apart: int) -> bool:
    """Return whether two nearby cases may be one: they are at one spot, or their kinds agree."""
    kinds_agree = case.kind == other.kind or "other" in (case.kind, other.kind)
    return apart <= SAME_SPOT or kinds_agree
