"""Notes the annulled votes of published sessions, since the portal reads no journal."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from db import journal
from db.engine import reading_engine, write
from hub.meeting.registry import decode_event
from hub.meeting.votes.vote_results import VoteAnnulled
from office.kit.jobs import Job, JobKind
from office.publishing.editions import State
from office.publishing.sessions.public import SESSIONS, annulled_in
from office.publishing.tables import annulled_votes, editions

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine

_PUBLISHED = select(editions.c.key).filter_by(kind=SESSIONS, state=State.PUBLISHED).distinct()
_read: dict[int, journal.Head] = {}  # so that a journal that stands still is searched only once


def _watch(job: Job) -> None:
    with job.office.connect() as connection:
        published = list(map(int, connection.scalars(_PUBLISHED)))
    if not published:
        return
    live = reading_engine(job.settings.data_dir, job.settings.database_url)
    try:
        with live.connect() as journals:
            for session in published:
                if (head := journal.head(journals, session)) != _read.get(session):
                    _note(job.office, session, _annulled(journals, session))
                    _read[session] = head
    finally:
        live.dispose()


def _annulled(journals: Connection, session: int) -> set[str]:
    wanted = select(journal.event.c.body).filter_by(meeting=session, name=VoteAnnulled.__name__)
    events = map(decode_event, journals.scalars(wanted))
    return {one.vote for one in events if isinstance(one, VoteAnnulled)}


def _note(office: Engine, session: int, votes: set[str]) -> None:
    if votes:
        with write(office) as connection:
            for vote in sorted(votes - annulled_in(connection).get(session, set())):
                connection.execute(annulled_votes.insert().values(session=session, vote=vote))


WATCH = JobKind("publishing.watching", _watch, every=timedelta(seconds=10))
