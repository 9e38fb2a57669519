"""Reads and writes the transcript of one speech. A writer must hold the office's write lock."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import TypedDict, Unpack

from msgspec import convert, to_builtins
from sqlalchemy import Connection, Engine, select

from hub.auth.audit import ActingUser
from office.decisions.record.transcripts.queries import Word
from office.decisions.record.transcripts.rules import text_of
from office.decisions.record.transcripts.speeches import Speech
from office.decisions.record.transcripts.tables import (
    Origin,
    Transcript,
    passages,
    replacements,
    transcripts,
)
from office.kit.changes import change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.search.index import store_terms
from office.kit.search.rules import terms_of
from office.sessions.documents.tables import paper_items


@contextmanager
def rewording(office: Engine, by: ActingUser, now: int) -> Iterator[Connection]:
    """Take the write lock for a change of words, of which the portal's caches must learn."""
    with change(office, by, now) as tx:
        tx.touch(transcripts)
        yield tx.connection


def find_transcript(connection: Connection, session: int, speech: str) -> Transcript | None:
    query = select(transcripts).filter_by(session=session, speech=speech)
    return fetch_first(connection, Transcript, query)


def list_transcripts(
    connection: Connection, session: int, speeches: Iterable[str]
) -> list[Transcript]:
    """Return the transcripts of those of these speeches that have one, the oldest first."""
    query = select(transcripts).filter_by(session=session).order_by(transcripts.c.id)
    return fetch_all(connection, Transcript, query.where(transcripts.c.speech.in_(list(speeches))))


def passages_of(connection: Connection, transcript: Transcript | None) -> dict[int, list[Word]]:
    """Return the words of a transcript's passages in their order, by the passages' ids."""
    if transcript is None:
        return {}
    query = (
        select(*passages.c["id", "words"])
        .filter_by(transcript=transcript.id)
        .order_by(passages.c.id)
    )
    return {id: convert(words, list[Word]) for id, words in connection.execute(query)}


def is_secret(connection: Connection, speech: Speech) -> bool:
    """Return whether a speech's agenda item, or one above it, is marked as a state secret now."""
    marks = select(paper_items.c.id).filter_by(session=speech.session)
    return connection.scalar(marks.where(paper_items.c.item.in_(speech.under))) is not None


def add(
    connection: Connection,
    speech: Speech,
    origin: Origin,
    text: Iterable[list[Word]],
    clip: str = "",
) -> int | None:
    """Store a speech's first transcript and return its id.

    Return None if the speech has one already, or has become a secret.
    """
    if find_transcript(connection, speech.session, speech.id) or is_secret(connection, speech):
        return None
    new = transcripts.insert().values(
        session=speech.session, speech=speech.id, under=speech.under, speaker=speech.speaker,
        day=speech.began.date(), hour=f"{speech.began:%H:%M}", origin=origin, clip=clip, revision=1,
    )  # fmt: skip
    id: int = connection.execute(new.returning(transcripts.c.id)).scalar_one()
    for words in text:
        passage = passages.insert().values(transcript=id, **_columns(words))
        _index(connection, connection.execute(passage.returning(passages.c.id)).scalar_one(), words)
    return id


def rewrite(connection: Connection, passage: int, words: list[Word]) -> None:
    """Replace a passage's words, or delete the passage if there are none."""
    action = passages.update().values(_columns(words)) if words else passages.delete()
    connection.execute(action.filter_by(id=passage))
    _index(connection, passage, words)


class Checking(TypedDict, total=False):
    """Who has corrected and confirmed a transcript. What is left out stays as it is."""

    corrected_by: str | None
    confirmed_by: str | None
    confirmed_at: int | None


def touch(connection: Connection, id: int, **values: Unpack[Checking]) -> None:
    """Raise a transcript's revision, and set these columns."""
    update = transcripts.update().filter_by(id=id)
    connection.execute(update.values(revision=transcripts.c.revision + 1, **values))


def remove(connection: Connection, id: int) -> None:
    for passage in connection.scalars(select(passages.c.id).filter_by(transcript=id)).all():
        rewrite(connection, passage, [])
    connection.execute(replacements.delete().filter_by(transcript=id))
    connection.execute(transcripts.delete().filter_by(id=id))


def _columns(words: list[Word]) -> dict[str, object]:
    return {"text": text_of(words), "words": to_builtins(words)}


def _index(connection: Connection, passage: int, words: list[Word]) -> None:
    """Store a passage's search terms.

    The speaker is no term: a search for a name would bring all that they ever said.
    """
    store_terms(connection, passages, passage, terms_of("", text_of(words)) if words else None)
