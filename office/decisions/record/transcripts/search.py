"""Finds spoken words for the office's search, and lists unconfirmed transcripts on Today."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from sqlalchemy import exists, func, select

from hub.catalogue import text
from hub.meeting.base import SECOND
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.decisions.record.recordings.rules import clock
from office.decisions.record.transcripts.erasure import follow_mark
from office.decisions.record.transcripts.tables import Origin, Transcript, passages, transcripts
from office.kit.database.records import fetch_all
from office.kit.roles import RECORD_KEEPERS, RECORD_READERS
from office.kit.search.index import MAX_HITS, ROW_INDEX, filter_by_terms
from office.kit.search.rules import Query
from office.kit.search.sources import Hit, OwnSearch, joined
from office.kit.search.tables import search_terms
from office.kit.today import Todo
from office.sessions.documents.tables import paper_items
from office.sessions.session.access import roles_by_session

HAS_TEXT = exists().where(passages.c.transcript == transcripts.c.id)


class _FoundPassage(Transcript, frozen=True):
    text: str
    words: list[dict[str, Any]]


def path_of(session: int) -> str:
    return f"/office/sessions/{session}/transcripts"


def transcript_status(transcript: Transcript) -> str:
    """Return how far a transcript can be trusted, as the end of a catalogue key."""
    return (
        "confirmed"
        if transcript.confirmed_by and transcript.origin == Origin.MACHINE
        else transcript.origin
    )


def find(request: PageRequest, query: Query) -> tuple[list[Hit], bool]:
    """Return the matching passages that the user may read, and whether there may be more."""
    roles = roles_by_session(request, known_outlines(request.site, request.user))
    sessions = [number for number, held in roles.items() if held & RECORD_READERS]
    if not sessions:
        return [], False
    select_passages = (
        select(transcripts, *passages.c["text", "words"])
        .select_from(search_terms)
        .join(passages, passages.c.id == search_terms.c.row_id)
        .join(transcripts)
        .where(search_terms.c.table_name == passages.name, transcripts.c.session.in_(sessions))
    )
    with request.site.office.connect() as connection:
        narrowed = filter_by_terms(
            connection, select_passages.limit(MAX_HITS), query, query.words, ROW_INDEX
        )
        found = fetch_all(connection, _FoundPassage, narrowed)
    return [_hit(request.user.language, passage) for passage in found], len(found) == MAX_HITS


def _hit(language: str, passage: _FoundPassage) -> Hit:
    start = passage.words[0]["start"]
    minute = text(
        language, "transcripts.minute", hour=passage.hour, at=clock(round(start * SECOND))
    )
    place = joined(minute, text(language, f"transcripts.is_{transcript_status(passage)}"))
    path = f"{path_of(passage.session)}/{passage.speech}?at={start}"
    return Hit(passage.speaker, path, passage.text, place, passage.day)


def today(request: PageRequest) -> Iterator[Todo]:
    session = request.site.sessions.schedule().last_held()
    if session is None or not request.user.roles_in(session) & RECORD_KEEPERS:
        return
    waiting = select(func.count()).where(transcripts.c.session == session, HAS_TEXT)
    count = request.db.scalar(waiting.where(transcripts.c.confirmed_by.is_(None)))
    if count:
        t = partial(text, request.user.language)
        title = t("transcripts.todo", count=count)
        path = f"/office/sessions/{session}/recordings"
        yield Todo(title=title, path=path, act=t("transcripts.check"))


# Marking an item secret calls `follow_mark`, so its words leave the search at once.
SEARCH = OwnSearch("transcripts.speech", find, {paper_items: follow_mark})
