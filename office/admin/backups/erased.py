"""Find the erasures that a restore undoes, so that the office can carry them out again.

An erasure deletes somebody's data or a document on purpose; an older backup still has it. A subject
is the key of the row that an erasure request is about. `staged` is the folder into which the backup
was unpacked.
"""

from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from sqlalchemy import column, select, table
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, read_only_engine
from hub.auth.keys import Key
from hub.record.backup_writer import BackupWriteError
from hub.record.installations import backups_of, owners
from hub.record.packing import unpacked
from hub.record.replay import VerificationError
from office.kit.database.backup import extract

# By name, since a backup's schema may be older than the code's.
_REQUESTS = table("erasure_request", column("subject"), column("state"))
_RENDITIONS = table("rendition", column("id"), column("state"), column("name"))


def undone_erasures(
    backup: Path, staged: Path, key: Key | None, replaced: Iterable[Path] = ()
) -> list[str]:
    """Return the names of the erased subjects and documents that `staged` would bring back.

    They are those that the newest backup, or a `replaced` data folder, has erased.
    """
    subjects: set[str] = set()
    renditions: set[int] = set()
    with TemporaryDirectory(prefix="nghitruong-") as scratch:
        if newest := _newer_backup(backup.resolve()):
            with suppress(VerificationError, BackupWriteError), unpacked(newest, key) as whole:
                extract(whole, Path(scratch))
        for folder in (Path(scratch), *replaced):
            subjects |= _erased_subjects(folder)
            renditions |= {id for id, name in _renditions(folder).items() if name is None}
    documents = [name for id, name in _renditions(staged).items() if name and id in renditions]
    return [*sorted(subjects - _erased_subjects(staged)), *documents]


def _newer_backup(backup: Path) -> Path | None:
    """Return the same installation's newest backup, unless that is this one."""
    found = owners(backup.parent)
    owner = next((found[known] for known in found if known.path == backup), None)
    siblings = backups_of(owner, found) if owner else []
    return siblings[-1].path if siblings and siblings[-1].path != backup else None


def _erased_subjects(folder: Path) -> set[str]:
    """Return the subjects of a folder's completed erasure requests, if it can be read."""
    query = select(_REQUESTS.c.subject).filter_by(state="erased")
    with suppress(DBAPIError), read_only_engine(folder, name=OFFICE_FILE).connect() as connection:
        return set(connection.scalars(query))
    return set()


def _renditions(folder: Path) -> dict[int, str | None]:
    """Return each uploaded document's file name, or None if it is erased."""
    with suppress(DBAPIError), read_only_engine(folder, name=OFFICE_FILE).connect() as connection:
        rows = connection.execute(select(_RENDITIONS))
        return {row.id: None if row.state == "erased" else row.name for row in rows}
    return {}
