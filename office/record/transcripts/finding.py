"""Spoken words in the office's search, and those that wait on "Việc hôm nay"."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, func, select

from hub.catalogue import text
from hub.meeting.base import SECOND
from office.documents.tables import paper_items
from office.kit.roles import HEARING, RECORDING
from office.kit.search.index import MOST, ROWS, with_terms
from office.kit.search.sources import Hit, OwnSearch, joined
from office.kit.search.tables import search_terms
from office.kit.today import Todo
from office.record.transcripts.erasing import follow_mark
from office.record.transcripts.tables import Origin, passages, transcripts
from office.session.recordings.rules import clock
from office.session.visiting import roles_in

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Row

    from hub.web.asking import Ask
    from office.kit.search.rules import Query

HAS_TEXT = exists().where(passages.c.transcript == transcripts.c.id)


def path_of(session: int) -> str:
    return f"/office/sessions/{session}/transcripts"


def standing(row: Row[Any]) -> str:
    """Return how far a text can be trusted, as the end of a key."""
    return "confirmed" if row.confirmed_by and row.origin == Origin.MACHINE else str(row.origin)


def find(ask: Ask, query: Query) -> tuple[list[Hit], bool]:
    roles = roles_in(ask, ask.site.sessions.outlines())
    sessions = [number for number, held in roles.items() if held & HEARING]
    if not sessions:
        return [], False
    rows = (
        select(transcripts, *passages.c["text", "words"])
        .select_from(search_terms)
        .join(passages, passages.c.id == search_terms.c.row_id)
        .join(transcripts)
        .where(search_terms.c.table_name == passages.name, transcripts.c.session.in_(sessions))
    )
    with ask.site.office.connect() as connection:
        narrowed = with_terms(connection, rows.limit(MOST), query, query.words, ROWS)
        found = connection.execute(narrowed).all()
    return [_hit(ask.here.language, row) for row in found], len(found) == MOST


def _hit(language: str, row: Row[Any]) -> Hit:
    start = row.words[0]["start"]
    minute = text(language, "transcripts.minute", hour=row.hour, at=clock(round(start * SECOND)))
    place = joined(minute, text(language, f"transcripts.is_{standing(row)}"))
    path = f"{path_of(row.session)}/{row.speech}?at={start}"
    return Hit(row.speaker, path, row.text, place, row.day)


def today(ask: Ask) -> Iterator[Todo]:
    session = ask.site.sessions.current() if ask.here.roles & RECORDING else None
    if session is None:
        return
    waiting = select(func.count()).where(transcripts.c.session == session, HAS_TEXT)
    with ask.site.office.connect() as connection:
        count = connection.scalar(waiting.where(transcripts.c.confirmed_by.is_(None)))
    if count:
        say = partial(text, ask.here.language)
        title = say("transcripts.todo", count=count)
        yield Todo(title=title, path=path_of(session), act=say("transcripts.check"))


# Every change of a mark calls its indexer, so a secret leaves the search as it is marked.
SEARCH = OwnSearch("transcripts.speech", find, {paper_items: follow_mark})
