"""Let a restore go on without the stored files that are damaged in its backup, and name them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from db.engine import office_engine, write
from hub import progress
from hub.record import encrypted_backups
from hub.record.replay import VerificationError
from office.kit.database.backup import backup_has_more_changes, backup_store, verify_office_tables
from office.kit.database.verify import VerifiedOffice, verify_files
from office.kit.files.content import is_intact, storage_key
from office.kit.files.tables import files

if TYPE_CHECKING:
    from pathlib import Path


def verify_for_restore(backup: Path, staged: Path) -> tuple[VerifiedOffice, list[str]]:
    """Verify a staged office, mark its damaged files, and return their names too.

    A file that is not there at all still raises Misfit: the folder was copied only in part.
    """
    office, store = verify_office_tables(staged), backup_store(backup)
    verify_files(
        office, lambda digest: digest in office.damaged or store.path(storage_key(digest)).exists()
    )
    if backup_has_more_changes(backup, office):
        raise VerificationError(0, "office_lost")
    needed = progress.track("progress.files", sorted(office.needed))
    damaged = [digest for digest in needed if not is_intact(store, digest)]
    if damaged:
        engine = office_engine(staged)
        with write(engine) as connection:
            for digest in damaged:
                connection.execute(files.update().filter_by(digest=digest).values(damaged=True))
        engine.dispose()
    opened = encrypted_backups.opened(backup)
    return office, [*map(office.describe, damaged), *(opened.lost_parts if opened else ())]
