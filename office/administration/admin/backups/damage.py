"""Let a restore go on without the stored files that are damaged in its backup, and name them."""

from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import Connection, column, or_, select, table
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, office_engine, read_only_engine, write
from hub import progress
from hub.record import encrypted_backups
from hub.record.replay import VerificationError
from office.kit.database.backup import backup_has_more_changes, backup_store, verify_office_tables
from office.kit.database.migrate import load_metadata
from office.kit.database.verify import VerifiedOffice, verify_files
from office.kit.files.content import is_intact, storage_key
from office.kit.files.tables import files

# By name, since a backup's schema may be older than the code's.
_RENDITIONS = table("rendition", column("id"), column("name"))
_VERSIONS = table("document_version", column("document"), column("rendition"))
_DOCUMENTS = table("document", column("id"), column("title"))
_NAMING_COLUMNS = ("title", "subject", "name")


class Damage(NamedTuple):
    all: list[str]
    new: list[str]  # the office had it intact when the backup was made


def verify_for_restore(backup: Path, staged: Path) -> tuple[VerifiedOffice, Damage]:
    """Verify a staged office, mark its damaged files, and return their names too.

    A file that is not there at all raises VerificationError: the folder was copied in part.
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
    parts = opened.lost_parts if opened else []
    names = {digest: _describe(office, staged, digest) for digest in damaged}
    new = [names[digest] for digest in damaged if digest not in office.damaged]
    return office, Damage([*names.values(), *parts], [*new, *parts])


def _describe(office: VerifiedOffice, staged: Path, digest: str) -> str:
    if digest in office.names:
        return office.describe(digest)
    with read_only_engine(staged, name=OFFICE_FILE).connect() as connection:
        return f"{digest} ({_find_title(connection, digest)})"


def _find_title(connection: Connection, digest: str) -> str:
    """Return the title of the first row that needs a file, or else that row's table and id."""
    for owner in load_metadata().tables.values():
        keys = [key.parent.name for key in owner.foreign_keys if key.references(files)]
        if not keys:
            continue
        with suppress(DBAPIError):  # an older schema
            query = select("*").select_from(table(owner.name))
            query = query.where(or_(*(column(name) == digest for name in keys))).limit(1)
            if (row := connection.execute(query).mappings().first()) is None:
                continue
            rendition = row["id"] if owner.name == _RENDITIONS.name else row.get("rendition")
            if rendition is not None and (title := _document_title(connection, rendition)):
                return title
            # Such a column may be encrypted, and is then no text.
            names = (row.get(name) for name in _NAMING_COLUMNS)
            title = next((name for name in names if name and isinstance(name, str)), "")
            return title or f"{owner.name} {next(iter(row.values()))}"
    return files.name


def _document_title(connection: Connection, rendition: int) -> str:
    title = select(_DOCUMENTS.c.title).where(
        _DOCUMENTS.c.id == _VERSIONS.c.document, _VERSIONS.c.rendition == rendition
    )
    name = select(_RENDITIONS.c.name).where(_RENDITIONS.c.id == rendition)
    return ", ".join(filter(None, (connection.scalar(title), connection.scalar(name))))
