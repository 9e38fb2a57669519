"""Copies the ids of published sessions' annulled and replaced votes into the office's database.

The portal needs them there, because it reads no journal (a session's log of events). Such a result
is called overturned.
"""

from contextlib import suppress
from datetime import timedelta

from sqlalchemy import Connection, Engine, select

from db import journal
from db.engine import write
from hub.batch import EMPTY_CHECKPOINT, BrokenJournal, NewerJournal, replay_rows
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import results_of
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind
from office.publishing.editions import State
from office.publishing.sessions.public import SESSIONS, annulled_results
from office.publishing.tables import annulled_votes, editions

_PUBLISHED = select(editions.c.key).filter_by(kind=SESSIONS, state=State.PUBLISHED).distinct()
_DECIDING = "ResultDeclared", "SheetDeclared", "VoteAnnulled"
# Each journal's head and last deciding event, so that it is replayed only after a new result.
_read: dict[int, tuple[journal.Head, bytes | None]] = {}


def _watch(job: Job) -> None:
    """Check the journal of every published session for overturned results."""
    with job.office.connect() as connection:
        published = list(map(int, connection.scalars(_PUBLISHED)))
    if not published:
        return
    with read_live(job.settings) as journals:
        for session in published:
            _follow(job.office, journals, session)


def _follow(office: Engine, journals: Connection, session: int) -> None:
    """Replay a session's journal if it has a new result or annulment, and store what is
    overturned.
    """
    event = journal.event.c
    deciding = select(event.digest).filter_by(meeting=session).where(event.name.in_(_DECIDING))
    head = journal.head(journals, session)
    known_head, known_last = _read.get(session, (None, None))
    if head == known_head:
        return
    last = journals.scalar(deciding.order_by(event.number.desc()).limit(1))
    if last != known_last:
        with suppress(BrokenJournal, NewerJournal):  # it must not hold up the other sessions
            replayed, _ = replay_rows(session, EMPTY_CHECKPOINT, journal.read(journals, session, 0))
            _note(office, session, overturned(replayed.meeting))
    _read[session] = head, last


def overturned(meeting: Meeting) -> set[str]:
    """Return the ids of the votes whose results no longer count.

    A vote that was replaced only in part gives "vote:item" for the replaced draft, or "vote:" if
    the part is not a draft.
    """
    results = results_of(meeting)
    gone = {vote for vote in results.status if not results.counts(vote)}
    in_part = (
        replacement for replacement in results.replacements if replacement.earlier not in gone
    )
    return gone | {
        f"{replacement.earlier}:"
        f"{replacement.matter.key if replacement.matter.kind == 'draft' else ''}"
        for replacement in in_part
    }


def _note(office: Engine, session: int, votes: set[str]) -> None:
    """Store the ids of a session's overturned results, in place of those stored before."""
    if not votes:
        return
    with write(office) as connection:
        # A result stands again when the vote that replaced it is annulled.
        of_session = annulled_votes.delete().filter_by(session=session)
        connection.execute(of_session.where(annulled_votes.c.vote.not_in(votes)))
        for vote in sorted(votes - annulled_results(connection).get(session, set())):
            connection.execute(annulled_votes.insert().values(session=session, vote=vote))


WATCH = JobKind("publishing.watching", _watch, every=timedelta(seconds=10))
