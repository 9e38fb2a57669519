"""The photos that prove an answer, and proof that follows after a case was closed without any."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import exists, select

from hub.meeting.base import Refused
from office.feedback import records, resolving, telling
from office.feedback.photos.keeping import is_unjudged, keep
from office.feedback.receiving import add_photos
from office.feedback.rules import AnswerState, State, Step, metres
from office.feedback.tables import answers, cases, photos

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask
    from office.kit.changes import Change

MOST = 6  # for one answer
UNPROVEN = (cases.c.state == State.ANSWERED) & ~cases.c.proven & (cases.c.verdict == "")


def is_missing(case: RowMapping) -> bool:
    """No photo outweighs a reporter's "not solved"."""
    return case["state"] == State.ANSWERED and not (case["proven"] or case["verdict"])


def of(connection: Connection, answer: RowMapping | None) -> Sequence[RowMapping]:
    if answer is None:
        return ()
    found = select(photos).filter_by(answer=answer["id"]).order_by(photos.c.id)
    return connection.execute(found).mappings().all()


def seen_before(connection: Connection, answer: RowMapping | None) -> set[str]:
    """Return the files of an answer that an earlier report or answer has shown already."""
    if answer is None:
        return set()
    earlier = photos.alias()
    same = (earlier.c.file == photos.c.file) & (earlier.c.id < photos.c.id)
    found = select(photos.c.file).filter_by(answer=answer["id"]).join(earlier, same)
    sent = exists().where(answers.c.id == earlier.c.answer, answers.c.state != AnswerState.DRAFT)
    return set(connection.scalars(found.where(earlier.c.answer.is_(None) | sent)))


def keep_uploads(ask: Ask) -> tuple[list[str], Refused | None]:
    """Store the form's photos, outside any change. A bad one does not cost the good ones."""
    chosen, kept = [it for it in ask.uploads if it.name], []
    trouble = Refused("cases.too_many_photos", limit=MOST) if len(chosen) > MOST else None
    for one in chosen[:MOST]:
        try:
            kept.append(keep(ask.site.office, ask.site.doors.settings, one.content, ask.now))
        except Refused as refusal:
            trouble = refusal
    return kept, trouble


def distance(ask: Ask, case: RowMapping) -> int | None:
    """Only the distance is kept, never where the official stood."""
    try:
        lat, lon = map(float, ask.form.get("at", "").split(","))
    except ValueError:
        return None
    known = case["lat"] is not None and abs(lat) <= 90 and abs(lon) <= 180
    return round(metres((case["lat"], case["lon"]), (lat, lon))) if known else None


def add(c: Change, answer: RowMapping, digests: list[str], far: int | None) -> Refused | None:
    """Add the photos that the answer lacks. Those that the centre has held back take no room."""
    held = of(c.connection, answer)
    new = tuple(it for it in dict.fromkeys(digests) if it not in {one["file"] for one in held})
    room = max(0, MOST - sum(bool(it["covered"]) or is_unjudged(it) for it in held))
    add_photos(c, answer["feedback"], new[:room], answer=answer["id"], metres=far)
    return Refused("cases.too_many_photos", limit=MOST) if len(new) > room else None


def ask_for(c: Change, case: int, why: str) -> None:
    _check_missing(c, case)
    row = records.move(c, case, Step.PROOF_ASKED, why)
    telling.tell_lead(c, row, "cases.notice_proof", reason=why)


def hand_in(c: Change, case: int, digests: list[str], far: int | None) -> None:
    row = _check_missing(c, case)
    answer = resolving.last_answer(c.connection, case, AnswerState.PUBLISHED)
    if answer is None:  # an imported case may have been closed without one
        made = resolving.draft(c, case, "")
        c.update(answers, made, state=AnswerState.PUBLISHED, day=row["done_on"])
        answer = records.read(c.connection, made, answers)
    if refusal := add(c, answer, digests, far):
        raise refusal
    records.move(c, case, Step.PROOF_SENT)


def accept(c: Change, case: int) -> None:
    _check_missing(c, case)
    answer = resolving.last_answer(c.connection, case, AnswerState.PUBLISHED)
    if not any(it["covered"] for it in of(c.connection, answer)):
        raise Refused("cases.no_passed_photo")
    records.move(c, case, Step.PROOF_ACCEPTED, proven=True)


def _check_missing(c: Change, case: int) -> RowMapping:
    if not is_missing(row := records.read(c.connection, case)):
        raise Refused("feedback.moved_on")
    return row
