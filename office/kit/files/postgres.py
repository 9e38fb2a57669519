"""Store files in PostgreSQL, where every hub can read them and the standby replicates them."""

import atexit
import errno
import secrets
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from itertools import count
from typing import IO

from sqlalchemy import Connection, Engine, select
from sqlalchemy.exc import SQLAlchemyError

from db import postgres, replication
from db.failover import PrimaryFinder
from db.faults import StorageFault, classify_error
from office.kit.database.tables import file_chunks as chunks
from office.kit.files.store import PARTS

# A vote's commit waits until the standby has received all earlier writes. Chunks are therefore
# committed separately and kept small: 21 ms at 100 Mbit/s. A shorter chunk ends a file.
CHUNK = 256 << 10


class DatabaseStore:
    """A store that releases its connection between chunks, so slow downloads hold none."""

    def __init__(self, database_url: str) -> None:
        self._engine = _engine(database_url)

    def put(self, key: str, content: IO[bytes]) -> None:
        """Write the chunks under a temporary key, then give them the real key in one step."""
        temporary_key = f"{PARTS}/half-{secrets.token_hex(8)}"
        for position in count():
            chunk = content.read(CHUNK)
            with self._transaction() as connection:
                row = (temporary_key, position, int(time.time()), chunk)
                connection.execute(chunks.insert().values(row))
            if len(chunk) < CHUNK:
                break
        with self._transaction() as connection:
            postgres.lock(connection, postgres.FILES_LOCK, postgres.OFFICE_IDLE_TIMEOUT)
            connection.execute(chunks.delete().filter_by(key=key))
            connection.execute(chunks.update().filter_by(key=temporary_key).values(key=key))

    def read(self, key: str) -> Iterator[bytes]:
        for position in count():
            with self._transaction() as connection:
                query = select(chunks.c.content).filter_by(key=key, position=position)
                chunk = connection.scalar(query)
            if chunk is None:
                raise FileNotFoundError(errno.ENOENT, "not in the database", key)
            yield chunk
            if len(chunk) < CHUNK:
                return

    def delete(self, key: str) -> None:
        with self._transaction() as connection:
            connection.execute(chunks.delete().filter_by(key=key))

    def older(self, folder: str, timestamp: float) -> Iterator[str]:
        condition = chunks.c.key.startswith(f"{folder}/") & (chunks.c.written_at < timestamp)
        with self._transaction() as connection:
            return iter(connection.scalars(select(chunks.c.key).where(condition).distinct()).all())

    @contextmanager
    def _transaction(self) -> Iterator[Connection]:
        try:
            # A commit would wait for ever for a standby that is gone.
            with (
                self._engine.connect() as connection,
                replication.standby_timeout(connection),
                connection.begin(),
            ):
                yield connection
        except SQLAlchemyError as error:
            code = errno.ENOSPC if classify_error(error) is StorageFault.FULL else errno.EHOSTDOWN
            raise OSError(code, type(error).__name__) from error


@cache
def _engine(database_url: str) -> Engine:
    """Return a separate pool, because callers may already hold one of the office's connections."""
    engine = postgres.create_pooled_engine(
        PrimaryFinder(database_url, postgres.open_connection).connect,
        pool_size=1,
        max_connections=2,
    )
    atexit.register(engine.dispose)
    return engine
