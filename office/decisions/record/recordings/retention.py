"""Works out when each recording is deleted, warns of that, and deletes it."""

import shutil
from collections.abc import Iterator
from datetime import date, timedelta
from enum import StrEnum, auto
from pathlib import Path

from msgspec import Struct
from sqlalchemy import Connection, or_, select

from db.engine import write
from db.summaries import read_outline_rows
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import Stage
from hub.meeting.state.meeting import Meeting
from hub.record.sketch import sketch_in
from hub.settings import Settings
from office.decisions.record.recordings.queries import retention_days
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.recordings.tables import choices, deletions, periods, warnings
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind, enqueue
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.tables import outgoing

WARNING = timedelta(days=14)  # no recording is deleted sooner after Today first says so
TRASH = ".deleted"  # in the folder of recordings: what is being deleted, as SESSION/SITTING


class KeepReason(StrEnum):
    """Why a recording is not deleted, however old it is."""

    RUNNING = auto()
    CHOSEN = auto()
    MINUTES = auto()


class Recording(Struct, frozen=True, kw_only=True):
    session: int
    title: str
    folder: Path
    ended_on: date | None
    hold: KeepReason | None
    delete_on: date | None


def read_meetings(settings: Settings) -> dict[int, Meeting]:
    """Return, by number, the meetings that have a folder of recordings on this machine.

    Each is only an outline, read without replaying its whole journal.
    """
    names = (folder.name for folder in settings.recordings_dir.glob("*/"))
    numbers = sorted(int(name) for name in names if name.isdecimal())
    with read_live(settings) as journals:
        found = {number: sketch_in(read_outline_rows(journals, number)) for number in numbers}
    return {number: meeting for number, meeting in found.items() if meeting}


def recordings_of(
    connection: Connection,
    settings: Settings,
    meetings: dict[int, Meeting],
    days: int | None,
    today: date,
) -> Iterator[Recording]:
    """Yield the recordings of these meetings, with their last days under a period of `days`."""
    warned = {
        (row.session, row.sitting): row.delete_on for row in connection.execute(select(warnings))
    }
    for number, meeting in meetings.items():
        hold = _keep_reason(connection, number, meeting)
        for sitting in meeting.sittings.values():
            folder = RecordingFolder.of(settings, number, sitting.id).folder
            if not folder.is_dir():
                continue
            ended_on = localtime(sitting.closed_at).date() if sitting.closed_at else None
            delete_on = None
            if days and ended_on and not hold:
                earliest = warned.get((number, folder.name), today + WARNING)
                delete_on = max(ended_on + timedelta(days), earliest)
            yield Recording(
                session=number,
                title=sitting.title,
                folder=folder,
                ended_on=ended_on,
                hold=hold,
                delete_on=delete_on,
            )


def _keep_reason(connection: Connection, number: int, meeting: Meeting) -> KeepReason | None:
    """Return why a meeting's recordings are exempt from deletion, or None if they are not."""
    if any(
        sitting.stage not in (Stage.PLANNED, Stage.CLOSED) for sitting in meeting.sittings.values()
    ):
        return KeepReason.RUNNING
    keep = connection.scalar(select(choices.c.keep).filter_by(session=number))
    if keep is not None:
        return KeepReason.CHOSEN if keep else None
    return None if _has_final_minutes(connection, number) else KeepReason.MINUTES


def _has_final_minutes(connection: Connection, session: int) -> bool:
    """Return whether a meeting's minutes are issued, and no correction waits for signatures."""
    subjects = f"minutes:{session}", f"proceedings:{session}:minutes"  # a council's, and a body's
    editions = (outgoing.c.subject.startswith(f"{subject}:") for subject in subjects)
    query = select(outgoing.c.state).where(or_(outgoing.c.subject.in_(subjects), *editions))
    return set(connection.scalars(query.where(outgoing.c.state.in_(STANDING)))) == {State.ISSUED}


def set_period(tx: Change, days: int | None) -> int:
    """Save the period, and start the warnings anew. Return the id of its row."""
    row = tx.connection.execute(select(periods)).first()
    if row and row.days == days:
        return int(row.id)
    tx.connection.execute(warnings.delete())
    enqueue(tx.connection, EXPIRE)
    if row is None:
        return int(tx.insert(periods, days=days))
    tx.update(periods, row.id, days=days)
    return int(row.id)


def choose(tx: Change, session: int, keep: bool | None) -> None:
    """Save an exception for a meeting's recordings, or remove it with None.

    True keeps them beyond the period. False lets them be deleted without issued minutes.
    """
    id = tx.connection.scalar(select(choices.c.id).filter_by(session=session))
    if id and keep is None:
        tx.delete(choices, id)
    elif id:
        tx.update(choices, id, keep=keep)
    elif keep is not None:
        tx.insert(choices, session=session, keep=keep)
    tx.connection.execute(warnings.delete().filter_by(session=session))
    enqueue(tx.connection, EXPIRE)


def _expire(job: Job) -> None:
    """Warn of the recordings whose period ends soon, and delete those whose period is over."""
    _empty_trash(job)  # of a run that was interrupted
    with job.office.connect() as connection:
        if not retention_days(connection):
            return
    meetings, today = read_meetings(job.settings), localtime(job.now).date()
    for done, (number, meeting) in enumerate(meetings.items()):
        job.progress(done, len(meetings))
        # Under the write lock, so that nobody keeps a recording between the check and the move.
        with write(job.office) as connection:
            days = retention_days(connection)
            for found in list(
                recordings_of(connection, job.settings, {number: meeting}, days, today)
            ):
                _warn_or_discard(connection, job.settings, found, today)
        _empty_trash(job)


def _warn_or_discard(
    connection: Connection, settings: Settings, recording: Recording, today: date
) -> None:
    """Store the warning for a recording that is soon due, and move it to the trash once it is."""
    identity = {"session": recording.session, "sitting": recording.folder.name}
    connection.execute(warnings.delete().filter_by(**identity))
    if recording.delete_on is None or recording.delete_on > today + WARNING:
        return
    connection.execute(warnings.insert().values(**identity, delete_on=recording.delete_on))
    if recording.delete_on <= today and not RecordingFolder(recording.folder).is_being_cut:
        trash = settings.recordings_dir / TRASH / str(recording.session)
        trash.parent.mkdir(mode=0o700, exist_ok=True)
        trash.mkdir(mode=0o700, exist_ok=True)
        recording.folder.rename(trash / recording.folder.name)


def _empty_trash(job: Job) -> None:
    """Delete each discarded recording, and log it unless an interrupted run has done so."""
    for folder in sorted((job.settings.recordings_dir / TRASH).glob("*/*/")):
        identity = {"session": int(folder.parent.name), "sitting": folder.name}
        with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            was_warned = tx.connection.execute(warnings.delete().filter_by(**identity)).rowcount
            if was_warned or not tx.connection.scalar(select(deletions.c.id).filter_by(**identity)):
                tx.insert(deletions, **identity, day=localtime(job.now).date())
        shutil.rmtree(folder)


EXPIRE = JobKind("recordings.expiring", _expire, every=timedelta(days=1), deletes=True)
