"""Copies into the office's database when and where the publicly scheduled sittings take place.

The portal reads no journal. So the hub notes a move or a cancellation as soon as it is recorded.
"""

from sqlalchemy import Connection, Engine, select

from db.engine import write
from db.summaries import read_outline_rows
from hub.catalogue import LANGUAGES
from hub.meeting.sitting.outline import Outline, outline_of
from hub.record.sketch import sketch_in
from office.kit.calendar_entries import Audience
from office.kit.database.live import read_live
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import Job, JobKind, enqueue
from office.planning.calendars.calendar_entries import (
    dated_sittings,
    place_of,
    sitting_key,
    title_of,
)
from office.planning.calendars.tables import choices
from office.public.publishing.editions import count_change
from office.public.publishing.tables import sitting_plans
from office.public.publishing.weeks.plans import OF_JOURNALS

_PUBLIC = select(*choices.c["id", "entry"]).where(
    OF_JOURNALS, choices.c.audience == Audience.PORTAL
)
_GONE = "", "", "", ""

type _Note = tuple[int, str, str, str, str]  # a row of `sitting_plans`


def note(office: Engine, session: int, outline: Outline) -> None:
    """Store a session's public sittings. It takes the write lock only if they have changed."""
    with office.connect() as connection:
        if not _news(connection, session, outline):
            return
    with write(office) as connection:
        for row in _news(connection, session, outline):
            connection.execute(sitting_plans.delete().filter_by(choice=row[0]))
            connection.execute(sitting_plans.insert().values(row))
        count_change(connection)


def _news(connection: Connection, session: int, outline: Outline) -> set[_Note]:
    """Return the notes that differ from the stored ones."""
    own = choices.c.entry.startswith(f"session-{session}-")
    chosen = connection.execute(
        _PUBLIC.where(own | (choices.c.entry == f"meeting-{session}"))
    ).all()
    if not chosen:
        return set()
    place = fingerprint_of(place_of(LANGUAGES[0], outline))
    planned = {
        sitting_key(session, outline, sitting): (
            *(sitting.starts, sitting.ends),
            *(place, fingerprint_of(title_of(outline, sitting))),
        )
        for sitting in (() if outline.deleted else dated_sittings(outline))
    }
    stored = select(sitting_plans).where(sitting_plans.c.choice.in_([row.id for row in chosen]))
    notes = {(id, *planned.get(entry, _GONE)) for id, entry in chosen}
    return notes - set(map(tuple, connection.execute(stored)))


def queue_catch_up(office: Engine) -> None:
    """Have the notes checked, since a hub may have stopped before one."""
    with office.connect() as connection:
        if not connection.scalar(_PUBLIC.limit(1)):
            return
    with write(office) as connection:
        enqueue(connection, CATCH_UP)


def _catch_up(job: Job) -> None:
    with job.office.connect() as connection:
        sessions = {int(row.entry.split("-")[1]) for row in connection.execute(_PUBLIC)}
    for done, session in enumerate(sorted(sessions, reverse=True)):
        job.progress(done, len(sessions))
        noted = None
        while (outline := _outline(job, session)) and outline != noted:  # it may move meanwhile
            note(job.office, session, noted := outline)


def _outline(job: Job, session: int) -> Outline | None:
    with read_live(job.settings) as journals:
        meeting = sketch_in(read_outline_rows(journals, session))
    return outline_of(meeting) if meeting else None


CATCH_UP = JobKind("publishing.watching_sittings", _catch_up, quiet=True)
