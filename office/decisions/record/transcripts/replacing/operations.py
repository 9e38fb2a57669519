"""Replaces a phrase at chosen places, and undoes that. The caller holds the write lock."""

from collections.abc import Collection
from typing import NamedTuple, Unpack

from msgspec import convert, to_builtins
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.errors import UserError
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.queries import Word
from office.decisions.record.transcripts.replacing.queries import Place, SessionText, by_speech
from office.decisions.record.transcripts.replacing.rules import Correction, SpeechWords
from office.decisions.record.transcripts.rules import apply_correction
from office.decisions.record.transcripts.tables import ReplacedPlace, Transcript, replacements
from office.kit.database.records import fetch_all


class Batch(NamedTuple):
    """One submitted replacement, and the speeches that it may change."""

    key: str
    person: str
    session: int
    speeches: Collection[str]


def replace_places(
    connection: Connection, batch: Batch, correction: Correction, chosen: set[str], now: int
) -> None:
    """Change all chosen places, or none if one is no longer as the preview showed it."""
    if connection.scalar(select(replacements.c.id).filter_by(batch=batch.key).limit(1)):
        return  # the form was sent twice
    if not chosen:
        raise UserError("transcripts.nothing_chosen")
    found = SessionText(connection, batch.session, batch.speeches).places(correction)
    places = [place for place in found if place.key in chosen]
    if len(places) != len(chosen):
        raise UserError("transcripts.places_changed")
    grouped = by_speech(places)
    for transcript in storage.list_transcripts(connection, batch.session, grouped):
        _replace_in_speech(connection, batch, transcript, grouped[transcript.speech], now)


def _replace_in_speech(
    connection: Connection, batch: Batch, transcript: Transcript, places: list[Place], now: int
) -> None:
    """Replace the phrase at these places of one transcript, and record each for undoing."""
    text = SpeechWords(storage.passages_of(connection, transcript))
    records = []
    for start, end, phrase in (place.match for place in reversed(places)):
        old = text.words[start:end]
        new = [replace(word, unsure=False) for word in apply_correction(old, phrase)]
        text.replace(start, end, new)
        records.append({"position": start, "old_words": old, "new_words": new})
    insert = replacements.insert().values(
        batch=batch.key,
        person=batch.person,
        at=now,
        transcript=transcript.id,
        confirmed_by=transcript.confirmed_by,
        confirmed_at=transcript.confirmed_at,
    )
    connection.execute(insert, to_builtins(records[::-1]))
    # As with a single correction, whoever changes a confirmed text answers for it.
    confirmation: storage.Checking = (
        {"confirmed_by": batch.person, "confirmed_at": now} if transcript.confirmed_by else {}
    )
    _save(connection, transcript, text, **confirmation)


def undo_replacement(connection: Connection, batch: Batch) -> tuple[int, int]:
    """Undo a batch of replacements.

    Return how many places were restored, and how many stay because they were edited or confirmed
    since.
    """
    query = select(replacements).filter_by(batch=batch.key, person=batch.person)
    records: dict[int, list[ReplacedPlace]] = {}
    for record in fetch_all(connection, ReplacedPlace, query.order_by(replacements.c.position)):
        records.setdefault(record.transcript, []).append(record)
    allowed = storage.list_transcripts(connection, batch.session, batch.speeches)
    transcripts = [transcript for transcript in allowed if transcript.id in records]
    if not transcripts:
        raise UserError("transcripts.nothing_to_undo")
    restored = sum(
        _undo_in_speech(connection, transcript, records[transcript.id])
        for transcript in transcripts
    )
    return restored, sum(len(records[transcript.id]) for transcript in transcripts) - restored


def _undo_in_speech(
    connection: Connection, transcript: Transcript, records: list[ReplacedPlace]
) -> int:
    """Restore the places of one transcript that are unchanged since, and return their count."""
    first = records[0]
    if transcript.confirmed_at not in (None, first.at):
        return 0
    text, restored = SpeechWords(storage.passages_of(connection, transcript)), []
    for record in records:
        new = convert(record.new_words, list[Word])
        if (start := text.locate(new, record.position)) is not None:
            text.replace(start, start + len(new), convert(record.old_words, list[Word]))
            restored.append(record.id)
    if restored:
        connection.execute(replacements.delete().where(replacements.c.id.in_(restored)))
        _save(
            connection,
            transcript,
            text,
            confirmed_by=first.confirmed_by,
            confirmed_at=first.confirmed_at,
        )
    return len(restored)


def _save(
    connection: Connection,
    transcript: Transcript,
    text: SpeechWords,
    **values: Unpack[storage.Checking],
) -> None:
    """Store the changed passages as a new revision, and set these columns of the transcript."""
    for passage, words in text.changed_passages().items():
        storage.rewrite(connection, passage, words)
    storage.touch(connection, transcript.id, **values)
