"""The photos that prove an answer, and proof that follows after a case was closed without any."""

from collections.abc import Sequence
from contextlib import suppress

from sqlalchemy import Connection, exists, select

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import answers as feedback_answers
from office.casework.feedback import notifications, store
from office.casework.feedback.intake import add_photos
from office.casework.feedback.photos.storage import awaits_review, store_photo
from office.casework.feedback.rules import AnswerState, State, Step, metres
from office.casework.feedback.tables import (
    CaseAnswer,
    CasePhoto,
    FeedbackCase,
    answers,
    cases,
    photos,
)
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.files.content import read_stored_file

MOST_PHOTOS = 6  # for one answer
MOST_COMPARED = 20  # of the reporters' photos
UNPROVEN = (cases.c.state == State.ANSWERED) & ~cases.c.proven & (cases.c.verdict == "")


def is_missing(case: FeedbackCase) -> bool:
    """Return whether a case was answered without proof, and proof can still be added.

    After the reporter's verdict it cannot: no photo outweighs a "not solved".
    """
    return case.state == State.ANSWERED and not (case.proven or case.verdict)


def photos_of_answer(connection: Connection, answer: CaseAnswer | None) -> Sequence[CasePhoto]:
    if answer is None:
        return ()
    query = select(photos).filter_by(answer=answer.id).order_by(photos.c.id)
    return fetch_all(connection, CasePhoto, query)


def reused_files(connection: Connection, answer: CaseAnswer | None) -> set[str]:
    """Return the files of an answer that an earlier report or answer has shown already."""
    if answer is None:
        return set()
    earlier = photos.alias()
    same = (earlier.c.file == photos.c.file) & (earlier.c.id < photos.c.id)
    query = select(photos.c.file).filter_by(answer=answer.id).join(earlier, same)
    sent = exists().where(answers.c.id == earlier.c.answer, answers.c.state != AnswerState.DRAFT)
    return set(connection.scalars(query.where(earlier.c.answer.is_(None) | sent)))


def store_uploads(request: PageRequest, case_id: int) -> tuple[list[str], UserError | None]:
    """Store the form's photos, and return their digests and the last error, if any.

    A bad photo does not cost the good ones. Call this outside any change.
    """
    chosen, digests = [upload for upload in request.uploads if upload.name], []
    last_error = (
        UserError("cases.too_many_photos", limit=MOST_PHOTOS) if len(chosen) > MOST_PHOTOS else None
    )
    settings = request.site.auth.settings
    reported = _reported_photos(request, case_id) if chosen else []
    for upload in chosen[:MOST_PHOTOS]:
        try:
            digests.append(
                store_photo(
                    request.site.office, settings, upload.content, request.now, unlike=reported
                )
            )
        except UserError as error:
            last_error = error
    return digests, last_error


def _reported_photos(request: PageRequest, case_id: int) -> list[bytes]:
    """Return the content of the reporters' photos, so that a copy is not accepted as proof.

    The covered versions are included, because those are what a lead can download.
    """
    reported = select(photos.c.file, photos.c.covered).filter_by(feedback=case_id, answer=None)
    rows = request.db.execute(reported.order_by(photos.c.id).limit(MOST_COMPARED)).all()
    results = []
    for digest in {digest for row in rows for digest in row if digest}:
        with suppress(UserError):  # a lost file must not block the answer
            results.append(read_stored_file(request.site.auth.settings, digest))
    return results


def distance(request: PageRequest, case: FeedbackCase) -> int | None:
    """Return the metres from the case to the position that the official's phone sent, if known.

    Only this distance is stored, never where the official stood.
    """
    try:
        lat, lon = map(float, request.form.get("at", "").split(","))
    except ValueError:
        return None
    is_valid = abs(lat) <= 90 and abs(lon) <= 180
    return round(metres(case.position, (lat, lon))) if case.position and is_valid else None


def add(
    tx: Change, answer: CaseAnswer, digests: list[str], distance_metres: int | None
) -> UserError | None:
    """Attach new photos to an answer. Return an error if some did not fit.

    Photos that the centre has held back do not count towards the limit.
    """
    existing = photos_of_answer(tx.connection, answer)
    stored = {photo.file for photo in existing}
    new = tuple(digest for digest in dict.fromkeys(digests) if digest not in stored)
    counted = sum(bool(photo.covered) or awaits_review(photo) for photo in existing)
    room = max(0, MOST_PHOTOS - counted)
    add_photos(tx, answer.feedback, new[:room], answer=answer.id, metres=distance_metres)
    return UserError("cases.too_many_photos", limit=MOST_PHOTOS) if len(new) > room else None


def ask_for(tx: Change, case_id: int, reason: str) -> None:
    """Ask the lead for proof of a case that was closed without any."""
    _check_missing(tx, case_id)
    case = store.take_step(tx, case_id, Step.PROOF_ASKED, reason)
    notifications.notify_lead(tx, case, "cases.notice_proof", reason=reason)


def submit_proof(tx: Change, case_id: int, digests: list[str], distance_metres: int | None) -> None:
    """Attach late proof to the published answer, for the centre to review."""
    case = _check_missing(tx, case_id)
    answer = feedback_answers.last_answer(tx.connection, case_id, AnswerState.PUBLISHED)
    if answer is None:  # an imported case may have been closed without one
        answer_id = feedback_answers.draft(tx, case_id, "")
        tx.update(answers, answer_id, state=AnswerState.PUBLISHED, day=case.done_on)
        answer = store.get_answer(tx.connection, answer_id)
    if error := add(tx, answer, digests, distance_metres):
        raise error
    store.take_step(tx, case_id, Step.PROOF_SENT)


def accept(tx: Change, case_id: int) -> None:
    """Mark a case as proven. The centre must have approved one of the answer's photos."""
    _check_missing(tx, case_id)
    answer = feedback_answers.last_answer(tx.connection, case_id, AnswerState.PUBLISHED)
    if not any(photo.covered for photo in photos_of_answer(tx.connection, answer)):
        raise UserError("cases.no_passed_photo")
    store.take_step(tx, case_id, Step.PROOF_ACCEPTED, proven=True)


def _check_missing(tx: Change, case_id: int) -> FeedbackCase:
    case = store.get_case(tx.connection, case_id)
    if not is_missing(case):
        raise UserError("feedback.moved_on")
    return case
