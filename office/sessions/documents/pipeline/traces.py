"""Removes the traces of an erased file: its name in other rows, and deleted bytes in SQLite."""

import json
import re
from typing import Any

from sqlalchemy import Column, Connection, Engine, Text, func, or_, select, text

from db.engine import truncate_wal, write
from db.integrity import FULL_TEXT_TABLES
from db.postgres import OFFICE_WAIT_MS
from hub.web.download import safe_name
from office.kit.files.file_types import with_extension
from office.kit.files.tables import files, uploads
from office.kit.jobs import Retry
from office.kit.jobs.tables import jobs
from office.kit.notices.tables import notice

NO_NAME = "…"
MERGE_PAGES = 250  # of a full-text index in one transaction: 1 MB
MERGE_TRIES = 5


def forget_name(connection: Connection, name: str, digest: str | None) -> None:
    """Take a file's name out of uploads, jobs and notices."""
    as_large = select(uploads, files.c.type).join(files, files.c.size == uploads.c.size)
    names = {name or NO_NAME}
    for upload in connection.execute(as_large.where(files.c.digest == digest)).all():
        if name in (upload.name, safe_name(with_extension(upload.name, upload.type))):
            names.add(upload.name)
            nameless = uploads.update().filter_by(id=upload.id)
            connection.execute(nameless.values(name=NO_NAME, args=_without(names, upload.args)))
    for column in (jobs.c.args, jobs.c.outcome, notice.c.facts):
        _blank_names(connection, column, names)


def _blank_names(connection: Connection, column: Column[Any], names: set[str]) -> None:
    table = column.table
    # Only the rows that hold a name are decoded. JSON may escape its letters or not.
    spellings = {
        json.dumps(name, ensure_ascii=escaped)[1:-1] for name in names for escaped in (True, False)
    }
    has_name = or_(
        *(column.cast(Text).contains(spelling, autoescape=True) for spelling in spellings)
    )
    for id, value in connection.execute(select(table.c.id, column).where(has_name)).all():
        if (blanked := _without(names, value)) != value:
            connection.execute(table.update().filter_by(id=id).values({column: blanked}))


def _without(names: set[str], value: Any) -> Any:
    """Return a JSON value without the names. They count as whole words, so "1" spoils no id."""
    if isinstance(value, dict):
        return {key: _without(names, part) for key, part in value.items()}
    if isinstance(value, list):
        return [_without(names, part) for part in value]
    if not isinstance(value, str):
        return value
    either = "|".join(map(re.escape, sorted(names, key=len, reverse=True)))
    return re.sub(rf"(?<![\w.])({either})(?!\w)", NO_NAME, value)


def overwrite_deleted(office: Engine) -> None:
    """Leave no deleted text in SQLite's files. PostgreSQL has no way to promise that.

    `secure_delete` zeroes free pages, but a full-text index keeps deleted words until it is merged,
    and the log keeps old pages until it is emptied.
    """
    if office.dialect.name != "sqlite":
        return
    with office.connect() as connection:
        tables = connection.scalars(text(FULL_TEXT_TABLES)).all()
    for table in tables:
        _rewrite_index(office, table)
    if not truncate_wal(office, OFFICE_WAIT_MS / 1000):  # a long reader still needs the log
        raise Retry("pipeline.erasing_goes_on")


def _rewrite_index(office: Engine, table: str) -> None:
    """Merge a full-text index's segments into one, as its `optimize` does, but in short steps."""
    if not any(_merge_segments(office, table) for _ in range(MERGE_TRIES)):
        raise Retry("pipeline.erasing_goes_on")


def _merge_segments(office: Engine, table: str) -> bool:
    """Merge the segments that exist now. Return False if other writers' new ones stall that.

    A merge drops all its inputs at its end, so it is enough to watch the largest. That one's id
    may be reused at once, but by a shorter segment.
    """
    largest = text(f'SELECT segid, pgno FROM "{table}_idx" ORDER BY pgno DESC LIMIT 1')
    remains = text(f'SELECT 1 FROM "{table}_idx" WHERE segid = :segid AND pgno = :pgno')
    with write(office) as connection:
        watched = connection.execute(largest).mappings().first()
        if watched is None or not _merge(connection, table, -MERGE_PAGES):
            return True
    while True:
        with write(office) as connection:
            if not connection.scalar(remains, dict(watched)):
                return True
            if not _merge(connection, table, MERGE_PAGES):
                return False


def _merge(connection: Connection, table: str, pages: int) -> bool:
    """Continue a merge, or begin one of all segments if `pages` is negative. False if idle."""
    written = select(func.total_changes())
    before: int = connection.execute(written).scalar_one()
    command = f"""INSERT INTO "{table}"("{table}", rank) VALUES ('merge', :pages)"""
    connection.execute(text(command), {"pages": pages})
    return bool(connection.execute(written).scalar_one() - before > 1)
