"""The photos that prove an answer, and proof that follows after a case was closed without any."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from sqlalchemy import exists, select

from hub.errors import UserError
from office.feedback import answers as feedback_answers
from office.feedback import notifications, store
from office.feedback.intake import add_photos
from office.feedback.photos.storage import is_unjudged, store_photo
from office.feedback.rules import AnswerState, State, Step, metres
from office.feedback.tables import answers, cases, photos
from office.kit.files.content import read_stored_file

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

MOST = 6  # for one answer
MOST_COMPARED = 20  # of the reporters' photos
UNPROVEN = (cases.c.state == State.ANSWERED) & ~cases.c.proven & (cases.c.verdict == "")


def is_missing(case: RowMapping) -> bool:
    """No photo outweighs a reporter's "not solved"."""
    return case["state"] == State.ANSWERED and not (case["proven"] or case["verdict"])


def of(connection: Connection, answer: RowMapping | None) -> Sequence[RowMapping]:
    if answer is None:
        return ()
    query = select(photos).filter_by(answer=answer["id"]).order_by(photos.c.id)
    return connection.execute(query).mappings().all()


def seen_before(connection: Connection, answer: RowMapping | None) -> set[str]:
    """Return the files of an answer that an earlier report or answer has shown already."""
    if answer is None:
        return set()
    earlier = photos.alias()
    same = (earlier.c.file == photos.c.file) & (earlier.c.id < photos.c.id)
    query = select(photos.c.file).filter_by(answer=answer["id"]).join(earlier, same)
    sent = exists().where(answers.c.id == earlier.c.answer, answers.c.state != AnswerState.DRAFT)
    return set(connection.scalars(query.where(earlier.c.answer.is_(None) | sent)))


def keep_uploads(request: PageRequest, case: int) -> tuple[list[str], UserError | None]:
    """Store the form's photos, outside any change. A bad one does not cost the good ones."""
    chosen, kept = [entry for entry in request.uploads if entry.name], []
    trouble = UserError("cases.too_many_photos", limit=MOST) if len(chosen) > MOST else None
    settings, before = (
        request.site.auth.settings,
        _reported_photos(request, case) if chosen else [],
    )
    for upload in chosen[:MOST]:
        try:
            kept.append(
                store_photo(
                    request.site.office, settings, upload.content, request.now, unlike=before
                )
            )
        except UserError as error:
            trouble = error
    return kept, trouble


def _reported_photos(request: PageRequest, case: int) -> list[bytes]:
    """Include the covered versions: those are what a lead can download."""
    reported = select(photos.c.file, photos.c.covered).filter_by(feedback=case, answer=None)
    with request.site.office.connect() as connection:
        rows = connection.execute(reported.order_by(photos.c.id).limit(MOST_COMPARED)).all()
    results = []
    for digest in {digest for row in rows for digest in row if digest}:
        with suppress(UserError):  # a lost file must not block the answer
            results.append(read_stored_file(request.site.auth.settings, digest))
    return results


def distance(request: PageRequest, case: RowMapping) -> int | None:
    """Only the distance is kept, never where the official stood."""
    try:
        lat, lon = map(float, request.form.get("at", "").split(","))
    except ValueError:
        return None
    known = case["lat"] is not None and abs(lat) <= 90 and abs(lon) <= 180
    return round(metres((case["lat"], case["lon"]), (lat, lon))) if known else None


def add(tx: Change, answer: RowMapping, digests: list[str], far: int | None) -> UserError | None:
    """Add the photos that the answer lacks. Those that the centre has held back take no room."""
    rows = of(tx.connection, answer)
    new = tuple(
        value for value in dict.fromkeys(digests) if value not in {row["file"] for row in rows}
    )
    room = max(0, MOST - sum(bool(row["covered"]) or is_unjudged(row) for row in rows))
    add_photos(tx, answer["feedback"], new[:room], answer=answer["id"], metres=far)
    return UserError("cases.too_many_photos", limit=MOST) if len(new) > room else None


def ask_for(tx: Change, case: int, reason: str) -> None:
    _check_missing(tx, case)
    row = store.move(tx, case, Step.PROOF_ASKED, reason)
    notifications.notify_lead(tx, row, "cases.notice_proof", reason=reason)


def submit_proof(tx: Change, case: int, digests: list[str], far: int | None) -> None:
    row = _check_missing(tx, case)
    answer = feedback_answers.last_answer(tx.connection, case, AnswerState.PUBLISHED)
    if answer is None:  # an imported case may have been closed without one
        result = feedback_answers.draft(tx, case, "")
        tx.update(answers, result, state=AnswerState.PUBLISHED, day=row["done_on"])
        answer = store.read(tx.connection, result, answers)
    if error := add(tx, answer, digests, far):
        raise error
    store.move(tx, case, Step.PROOF_SENT)


def accept(tx: Change, case: int) -> None:
    _check_missing(tx, case)
    answer = feedback_answers.last_answer(tx.connection, case, AnswerState.PUBLISHED)
    if not any(row["covered"] for row in of(tx.connection, answer)):
        raise UserError("cases.no_passed_photo")
    store.move(tx, case, Step.PROOF_ACCEPTED, proven=True)


def _check_missing(tx: Change, case: int) -> RowMapping:
    if not is_missing(row := store.read(tx.connection, case)):
        raise UserError("feedback.moved_on")
    return row
