"""A checksum of a journal's first rows that SQLite helps to compute, far faster than the chain.

It says nothing about whether rows are genuine, only whether they are the same as before.
"""

from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from hashlib import sha256

from sqlalchemy import Engine

from db.journal import SALT_BYTES, Row

CHUNK_SIZE = 1_000
THREADS = 2
_CHUNK = "FROM event WHERE meeting = ? AND number > ? AND number <= ?"
_ROWS = f"SELECT {', '.join(Row._fields)} {_CHUNK} ORDER BY number"
# No byte can move to another row unnoticed: no text has this separator, and the rest has a fixed
# length. SQLite sorts all texts before the empty blob, which is the quickest test of their types.
_SEPARATOR = "\x1f"
_COLUMNS = f"""
    SELECT count(*),
        sum(
            typeof(number) = 'integer' AND typeof(at) = 'integer'
            AND max(actor, command_id, name) < x'' AND min(body, salt, digest) >= x''
            AND length(salt) = {SALT_BYTES} AND length(digest) = 32
        ),
        CAST(group_concat(at, '{_SEPARATOR}') AS BLOB),
        CAST(group_concat(actor, '{_SEPARATOR}') AS BLOB),
        CAST(group_concat(command_id, '{_SEPARATOR}') AS BLOB),
        CAST(group_concat(name, '{_SEPARATOR}') AS BLOB),
        CAST(group_concat(body, '{_SEPARATOR}') AS BLOB),
        CAST(group_concat(salt) AS BLOB),
        CAST(group_concat(digest) AS BLOB)
    {_CHUNK}
"""


def of_stored(engine: Engine, meeting: int, last: int) -> bytes:
    """Return the checksum of the stored rows up to number `last`, or b"" if any is malformed."""
    # SQLite and the digests release the interpreter lock, so the threads use a core each.
    with ThreadPoolExecutor(THREADS, "checksum") as pool:
        chunks = list(pool.map(partial(_stored_chunk, engine, meeting), _ranges(last)))
    return sha256(b"".join(chunks)).digest() if all(chunks) else b""


def _stored_chunk(engine: Engine, meeting: int, numbers: tuple[int, int]) -> bytes:
    after, upto = numbers
    with engine.connect() as connection:
        result = connection.exec_driver_sql(_COLUMNS, (meeting, after, upto))
        count, well_formed, *columns = result.one()
    return _digests(columns) if count == well_formed == upto - after else b""


def of_rows(chunks: Iterable[Sequence[Row]]) -> bytes:
    """Return the same checksum for what `read_chunks` yields."""
    checksum = sha256()
    for rows in filter(None, chunks):
        _numbers, *texts, salts, digests = zip(*rows, strict=True)
        checksum.update(_digests([*map(_join, texts), b",".join(salts), b",".join(digests)]))
    return checksum.digest()


def _join(column: Sequence[object]) -> bytes:
    separator = _SEPARATOR.encode()
    joined = separator.join(one if isinstance(one, bytes) else str(one).encode() for one in column)
    if joined.count(separator) >= len(column):
        raise ValueError("a row contains the separator")
    return joined


def _digests(columns: Iterable[bytes | None]) -> bytes:
    return b"".join(sha256(column or b"").digest() for column in columns)


def read_chunks(engine: Engine, meeting: int, last: int) -> Iterator[list[Row]]:
    """Use a short transaction for each chunk: a long one delays the erasure of sealed ballots."""
    for after, upto in _ranges(last):
        with engine.connect() as connection:
            rows = connection.exec_driver_sql(_ROWS, (meeting, after, upto)).all()
        yield list(map(Row._make, rows))


def _ranges(last: int) -> Iterator[tuple[int, int]]:
    return ((after, min(after + CHUNK_SIZE, last)) for after in range(0, last, CHUNK_SIZE))
