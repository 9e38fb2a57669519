"""What a secretary does to a transcript: type, correct or confirm it, or have it made again."""

from collections.abc import Mapping

from sqlalchemy import Connection, select

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.rules import (
    apply_correction,
    clear_doubts,
    in_passages,
    split,
    spread,
    text_of,
)
from office.decisions.record.transcripts.speeches import Speech
from office.decisions.record.transcripts.tables import Origin, Transcript, replacements
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id


def retyped(form: Mapping[str, str]) -> dict[int, str]:
    """Return the passages that the user changed in the form, by id.

    The others are ignored, because they may be outdated.
    """
    typed = {parse_id(key[5:]): text for key, text in form.items() if key.startswith("text-")}
    return {
        id: text
        for id, text in typed.items()
        if fingerprint_of(" ".join(text.split())) != form.get(f"was-{id}")
    }


def save_form(request: PageRequest, speech: Speech, seconds: float) -> list[tuple[str, str]]:
    """Save the form's typed text or corrections, all or nothing. Sending it twice is harmless.

    Return the text of each corrected passage, before and after.
    """
    with storage.rewording(request.site.office, request.acting_user, request.now) as connection:
        transcript = storage.find_transcript(connection, speech.session, speech.id)
        if "whole" in request.form:
            _save_typed(connection, request, speech, transcript, seconds)
            return []
        if transcript is None:
            raise UserError("transcripts.changed_meanwhile")
        return _correct(connection, request, transcript)


def discard(request: PageRequest, speech: Speech) -> None:
    """Delete a transcript that nobody has worked on, so that its clip is transcribed again."""
    with write(request.site.office) as connection:
        if transcript := storage.find_transcript(connection, speech.session, speech.id):
            if not is_untouched(connection, transcript):
                raise UserError("transcripts.changed_meanwhile")
            storage.remove(connection, transcript.id)


def is_untouched(connection: Connection, transcript: Transcript) -> bool:
    """Return whether nobody has corrected or confirmed a transcript, or replaced a word in it."""
    replaced = connection.scalar(
        select(replacements.c.id).filter_by(transcript=transcript.id).limit(1)
    )
    return transcript.corrected_by is None and transcript.confirmed_by is None and replaced is None


def _save_typed(
    connection: Connection,
    request: PageRequest,
    speech: Speech,
    transcript: Transcript | None,
    seconds: float,
) -> None:
    """Store a transcript that a person typed whole. It is confirmed at once."""
    words = spread(split(request.form["whole"]), 0, seconds)
    if not words:
        raise UserError("transcripts.nothing_typed")
    if stored := storage.passages_of(connection, transcript):
        if " ".join(map(text_of, stored.values())) == text_of(words):
            return
        raise UserError("transcripts.changed_meanwhile")
    if transcript:
        storage.remove(connection, transcript.id)
    if (id := storage.add(connection, speech, Origin.HAND, in_passages(words))) is None:
        raise UserError("transcripts.not_written")
    storage.touch(connection, id, confirmed_by=request.session.person, confirmed_at=request.now)


def _correct(
    connection: Connection, request: PageRequest, transcript: Transcript
) -> list[tuple[str, str]]:
    """Save the changed passages, and confirm the transcript if the form asks for that.

    Two people may correct different passages, but only a revision that was seen can be confirmed.
    """
    stored, person = storage.passages_of(connection, transcript), request.session.person
    changed = {
        id: typed
        for id, typed in retyped(request.form).items()
        if " ".join(split(typed)) != text_of(stored.get(id, ()))
    }
    confirms = request.form.get("act") == "confirm" and transcript.confirmed_by is None
    if confirms and request.form.get("seen") != fingerprint_of(
        (transcript.id, transcript.revision)
    ):
        raise UserError("transcripts.changed_meanwhile")
    for id, raw_value in changed.items():
        if id not in stored or fingerprint_of(text_of(stored[id])) != request.form.get(f"was-{id}"):
            raise UserError("transcripts.changed_meanwhile")
        corrected = apply_correction(stored[id], raw_value)
        storage.rewrite(connection, id, clear_doubts(stored[id], corrected))
    if changed:
        storage.touch(connection, transcript.id, corrected_by=person)
    if confirms or (changed and transcript.confirmed_by):
        storage.touch(connection, transcript.id, confirmed_by=person, confirmed_at=request.now)
    return [(text_of(stored[id]), " ".join(split(typed))) for id, typed in changed.items()]
