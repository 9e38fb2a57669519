"""The folder of a rehearsal: never one that holds, or will hold, the record of a real session."""

import os
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from sqlalchemy.exc import DBAPIError

from db import journal
from db.engine import LIVE_FILE, OFFICE_FILE, read_only_engine
from hub import journal_tail
from hub.meeting.kinds import Mark
from hub.meeting.sitting.attendance import total_delegates
from hub.meeting.sitting.session import SessionPlanned
from hub.meeting.state.meeting import Meeting
from hub.record.replay import VerificationError, replay
from hub.record.sketch import council_journals
from hub.settings import FILE as SETTINGS_FILE
from nghitruong.app.storage import LOCK_FILE, lock

SIGN = "rehearsal.sign"  # lies in every folder that a rehearsal has made its own
ALLOWED = frozenset({SETTINGS_FILE, LOCK_FILE})


class NotARehearsalFolder(Exception):
    """The folder holds something else; nothing in it was touched."""


class RealCouncil(NamedTuple):
    """What is known of the real council: its name and how many delegates it has."""

    council: str = ""
    delegates: int = 0


def refuse_other_folder(data: Path) -> None:
    """Raise NotARehearsals unless the folder is empty, or a rehearsal's and holds nothing else."""
    if not data.exists():
        return
    if not (data / SIGN).exists() and any(path.name not in ALLOWED for path in data.iterdir()):
        raise NotARehearsalFolder(str(data))
    if (data / LIVE_FILE).exists() and set(_marks(data)) - {Mark.REHEARSAL}:
        raise NotARehearsalFolder(str(data))


def clear(data: Path) -> None:
    """Take the record of an earlier rehearsal away; its reports and certificates stay.

    Raises AlreadyServed while another process serves the folder.
    """
    data.mkdir(parents=True, exist_ok=True)
    handle = lock(data)
    try:
        refuse_other_folder(data)  # nobody can have put anything in meanwhile
        (data / SIGN).touch()
        for name in (LIVE_FILE, OFFICE_FILE):
            for end in ("", "-wal", "-shm"):
                (data / f"{name}{end}").unlink(missing_ok=True)
        shutil.rmtree(data / journal_tail.FOLDER, ignore_errors=True)
    finally:
        os.close(handle)


def real_council(data: Path, database: str = "") -> RealCouncil:
    """Return what the real record, only read, says of its newest session, if anything."""
    if not database and not (data / LIVE_FILE).is_file():
        return RealCouncil()
    try:
        *_, newest = _meetings(data, database)
    except ValueError, VerificationError, DBAPIError:
        return RealCouncil()
    return RealCouncil(newest.session.council, total_delegates(newest))


def _marks(data: Path) -> Iterator[Mark | None]:
    """Yield what each session of a record is marked as, from its first event."""
    engine = read_only_engine(data)
    with engine.connect() as connection:
        for number in journal.meetings(connection):
            try:
                planned = next(replay(journal.read(connection, number))).event
            except VerificationError:
                planned = None  # whatever that is, it is not ours
            yield planned.plan.marked if isinstance(planned, SessionPlanned) else None


def _meetings(data: Path, database: str) -> Iterator[Meeting]:
    with read_only_engine(data, database).connect() as connection:
        for number in council_journals(connection):
            *_, last = replay(journal.read(connection, number))
            yield last.after
