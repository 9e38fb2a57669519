"""Files in the shared database: every hub has them, and so has the standby's disk."""

from __future__ import annotations

import atexit
import errno
import secrets
import time
from contextlib import contextmanager
from functools import cache
from itertools import count
from typing import IO, TYPE_CHECKING

from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError

from db import copies, postgres
from db.succession import Succession
from db.trouble import Trouble, trouble_of
from office.kit.database.tables import file_chunks as chunks
from office.kit.files.store import PARTS

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Engine

# A vote's commit waits until the standby has all that was written before it. So each chunk is
# committed by itself, and is small: 21 ms on a link of 100 Mbit/s. A shorter one ends a file.
CHUNK = 256 << 10


class DatabaseStore:
    """Holds no connection between two chunks, however slowly somebody downloads."""

    def __init__(self, database_url: str) -> None:
        self._engine = _engine(database_url)

    def put(self, key: str, content: IO[bytes]) -> None:
        half = f"{PARTS}/half-{secrets.token_hex(8)}"
        for position in count():
            chunk = content.read(CHUNK)
            with self._transaction() as connection:
                row = (half, position, int(time.time()), chunk)
                connection.execute(chunks.insert().values(row))
            if len(chunk) < CHUNK:
                break
        with self._transaction() as connection:
            postgres.lock(connection, postgres.FILES, postgres.OFFICE_HOLDER)
            connection.execute(chunks.delete().filter_by(key=key))
            connection.execute(chunks.update().filter_by(key=half).values(key=key))

    def read(self, key: str) -> Iterator[bytes]:
        for position in count():
            with self._transaction() as connection:
                wanted = select(chunks.c.content).filter_by(key=key, position=position)
                chunk = connection.scalar(wanted)
            if chunk is None:
                raise FileNotFoundError(errno.ENOENT, "not in the database", key)
            yield chunk
            if len(chunk) < CHUNK:
                return

    def delete(self, key: str) -> None:
        with self._transaction() as connection:
            connection.execute(chunks.delete().filter_by(key=key))

    def older(self, folder: str, than: float) -> Iterator[str]:
        old = chunks.c.key.startswith(f"{folder}/") & (chunks.c.written_at < than)
        with self._transaction() as connection:
            return iter(connection.scalars(select(chunks.c.key).where(old).distinct()).all())

    @contextmanager
    def _transaction(self) -> Iterator[Connection]:
        try:
            # A commit would wait for ever for a standby that is gone.
            with self._engine.connect() as connection, copies.soon(connection), connection.begin():
                yield connection
        except SQLAlchemyError as failure:
            number = errno.ENOSPC if trouble_of(failure) is Trouble.FULL else errno.EHOSTDOWN
            raise OSError(number, type(failure).__name__) from failure


@cache
def _engine(database_url: str) -> Engine:
    """A pool of its own: the store is also used by who holds one of the office's connections."""
    engine = postgres.engine_of(Succession(database_url, postgres.line_to).connect, kept=1, most=2)
    atexit.register(engine.dispose)
    return engine
