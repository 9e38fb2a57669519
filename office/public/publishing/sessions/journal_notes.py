"""Copies into the office's database what a session's journal has corrected or taken back.

The portal reads no journal. So the hub notes annulled and replaced results, reworded and withdrawn
promises, and withdrawn questions, as soon as it has recorded them.
"""

from contextlib import suppress
from typing import NamedTuple

from sqlalchemy import Connection, Engine, select

from db import journal
from db.engine import write
from hub.batch import EMPTY_CHECKPOINT, BrokenJournal, NewerJournal, replay_rows
from hub.meeting.questioning.promises import withdrawn_in_private
from hub.meeting.sitting.closed import was_private
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import results_of
from hub.settings import Settings
from office.kit.database.live import read_live
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import Job, JobKind, enqueue
from office.public.publishing.editions import State, count_change
from office.public.publishing.sessions.shapes import SESSIONS
from office.public.publishing.tables import (
    annulled_votes,
    corrected_promises,
    editions,
    withdrawn_questions,
)

WITHDRAWN = ""  # in place of a promise's wording
_PUBLISHED = select(editions.c.key).filter_by(kind=SESSIONS, state=State.PUBLISHED).distinct()
_CORRECTING = (
    *("ResultDeclared", "SheetDeclared", "VoteAnnulled"),
    *("PromiseReworded", "PromiseWithdrawn", "QuestionWithdrawn"),
)


class _Notes(NamedTuple):
    votes: set[str]
    promises: dict[str, str]
    questions: set[str]


def annulled_results(connection: Connection) -> dict[int, set[str]]:
    """Return the annulled and replaced results of each session, as `overturned` names them."""
    result: dict[int, set[str]] = {}
    for row in connection.execute(select(annulled_votes)):
        result.setdefault(row.session, set()).add(row.vote)
    return result


def promise_wordings(connection: Connection) -> dict[tuple[int, str], str]:
    """Return by session and id the fingerprint of each reworded promise, or `WITHDRAWN`."""
    rows = connection.execute(select(corrected_promises))
    return {(row.session, row.promise): row.wording for row in rows}


def questions_taken_back(connection: Connection) -> set[tuple[int, str]]:
    """Return the session and id of each question that its asker has withdrawn."""
    return {(row.session, row.question) for row in connection.execute(select(withdrawn_questions))}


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


def _corrected_promises(meeting: Meeting) -> dict[str, str]:
    """Return what has become of promises. What was done behind closed doors does not count."""
    result = {}
    for promise in meeting.questioning.promises.values():
        later = [each for each in promise.wordings[1:] if not was_private(meeting, each.at)]
        if promise.withdrawn and not withdrawn_in_private(meeting, promise):
            result[promise.id] = WITHDRAWN
        elif later:
            result[promise.id] = fingerprint_of(later[-1].text)
    return result


def _notes_of(meeting: Meeting) -> _Notes:
    questions = {id for id, each in meeting.questioning.questions.items() if each.withdrawn}
    return _Notes(overturned(meeting), _corrected_promises(meeting), questions)


def note(office: Engine, session: int, meeting: Meeting) -> None:
    """Store a session's corrections. It takes the write lock only if they have changed."""
    notes = _notes_of(meeting)
    with office.connect() as connection:
        if _stored(connection, session) == notes:
            return
    with write(office) as connection:
        _store(connection, session, notes)


def _stored(connection: Connection, session: int) -> _Notes:
    votes = set(connection.scalars(select(annulled_votes.c.vote).filter_by(session=session)))
    promises = select(*corrected_promises.c["promise", "wording"]).filter_by(session=session)
    wordings = {row.promise: row.wording for row in connection.execute(promises)}
    questions = select(withdrawn_questions.c.question).filter_by(session=session)
    return _Notes(votes, wordings, set(connection.scalars(questions)))


def _store(connection: Connection, session: int, notes: _Notes) -> None:
    """Replace a session's notes. A result stands again when its replacement is annulled."""
    for table in (annulled_votes, corrected_promises, withdrawn_questions):
        connection.execute(table.delete().filter_by(session=session))
    for vote in sorted(notes.votes):
        connection.execute(annulled_votes.insert().values(session=session, vote=vote))
    for promise, wording in notes.promises.items():
        row = {"session": session, "promise": promise, "wording": wording}
        connection.execute(corrected_promises.insert(), row)
    for question in sorted(notes.questions):
        connection.execute(withdrawn_questions.insert().values(session=session, question=question))
    count_change(connection)


def queue_catch_up(office: Engine) -> None:
    """Have the published sessions' notes checked, since a hub may have stopped before one."""
    with office.connect() as connection:
        if not connection.scalar(_PUBLISHED.limit(1)):
            return
    with write(office) as connection:
        enqueue(connection, CATCH_UP)


def _catch_up(job: Job) -> None:
    with job.office.connect() as connection:
        published = sorted(map(int, connection.scalars(_PUBLISHED)), reverse=True)
    for session in published:
        job.progress(0, len(published))
        with suppress(BrokenJournal, NewerJournal):  # it must not hold up the other sessions
            while not _note_from_journal(job, session):
                job.progress(0, len(published))


def _note_from_journal(job: Job, session: int) -> bool:
    """Replay a session and store its notes. Return False if it was corrected meanwhile."""
    if (last := _last_correcting(job.settings, session)) is None:
        return True
    with read_live(job.settings) as journals:
        replayed, _ = replay_rows(session, EMPTY_CHECKPOINT, journal.read(journals, session, 0))
    notes = _notes_of(replayed.meeting)
    with write(job.office) as connection:
        if _last_correcting(job.settings, session) != last:  # the hub's note may be newer
            return False
        if _stored(connection, session) != notes:
            _store(connection, session, notes)
    return True


def _last_correcting(settings: Settings, session: int) -> int | None:
    """Return the number of the last event that may have corrected something."""
    event = journal.event.c
    query = select(event.number).filter_by(meeting=session).where(event.name.in_(_CORRECTING))
    with read_live(settings) as journals:
        last: int | None = journals.scalar(query.order_by(event.number.desc()).limit(1))
    return last


CATCH_UP = JobKind("publishing.watching", _catch_up, quiet=True)
