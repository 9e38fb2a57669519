"""Loads the original of a version that was handed in as a Word file."""

from sqlalchemy import Connection, Engine, select

from hub.settings import Settings
from office.kit.files.content import read_stored_file
from office.kit.files.tables import files
from office.kit.tabular.limits import FILE_LIMIT


def is_docx(connection: Connection, digest: str) -> bool:
    query = select(files.c.digest).filter_by(digest=digest, type="docx")
    return bool(connection.scalar(query.where(files.c.size <= FILE_LIMIT)))


def load_docx(office: Engine, settings: Settings, digest: str) -> bytes:
    """Return the content of a stored DOCX, or empty bytes for any other or too large a file."""
    with office.connect() as connection:
        wanted = is_docx(connection, digest)
    return read_stored_file(settings, digest) if wanted else b""
