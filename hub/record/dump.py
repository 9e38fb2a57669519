"""A record as PostgreSQL's own tools write it to one file, read back without a server."""

import os
import re
import shutil
import sqlite3
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Any

from sqlalchemy import Table

from db.engine import LIVE_FILE, live_engine
from db.migrate import latest_revision, upgrade
from db.peer_auth import peer_user
from db.postgres import open_read_only
from db.tables import live
from hub.record.integrity import NotReadable
from hub.record.replay import VerificationError

ENDS = b"\\."
MISSING = b"\\N"
VERSION = "live_version"
PORTION = 1 << 20
HANGS_SECONDS = 60  # a table that somebody locks for so long is not waited for
_COPY = re.compile(rb"COPY (?:\w+\.)?\"?(\w+)\"? \(([^)]*)\) FROM stdin;\n?")
_ESCAPED = re.compile(rb"\\(.)", re.DOTALL)
_LETTERS = {b"t": b"\t", b"n": b"\n", b"r": b"\r", b"b": b"\b", b"f": b"\f", b"v": b"\v"}
READERS: dict[type, Callable[[bytes], object]] = {
    int: int,
    bool: lambda told: told == b"t",
    bytes: lambda told: bytes.fromhex(told[2:].decode()),
    str: bytes.decode,
}


class ToolFailed(Exception):
    """One of PostgreSQL's tools has ended badly; the text is what it said."""


class NoTool(Exception):
    """One of PostgreSQL's tools is not on this machine."""


def dump(address: str, file: Path) -> None:
    """Write the record as it is at one moment; the wrapped keys of secret votes stay out of it."""
    place, secret = _place(address)
    asked = ["pg_dump", "--format=custom", "--exclude-table-data=box_key", "--no-password"]
    asked += ["--exclude-table-data=file_chunk"]  # the office's files lie beside the dump
    asked += ["--exclude-table-data=shared_recovery"]  # an old sheet must not reveal a new code
    asked += ["--compress=0"]  # compressed dumps would share no blocks
    asked += [f"--lock-wait-timeout={HANGS_SECONDS}s", f"--dbname={place}"]
    with file.open("xb") as written, _told_by(asked, peer_user(place), **secret) as told:
        shutil.copyfileobj(told, written, PORTION)


def read_back(file: Path, folder: Path) -> None:
    """Write what a dump holds into a folder, as the record of a hub with a file of its own.

    Raise Misfit where it is damaged or cut short.
    """
    try:
        result = _version(file)
        engine = live_engine(folder)
        upgrade(engine, to=result)
        _load(file, folder / LIVE_FILE)
    except ToolFailed as damaged:
        raise VerificationError(0, "file", told=str(damaged)) from damaged
    upgrade(engine)
    engine.dispose()


def _load(file: Path, into: Path) -> None:
    with closing(sqlite3.connect(into)) as record, record, contents(file) as told:
        for name, columns, rows in tables_in(told):
            if name in live.tables:
                _fill(record, live.tables[name], columns, rows)


def _version(file: Path) -> str:
    """Return the last step that the record in a dump has gone through; raise NotReadable."""
    results = first_column(file, VERSION)
    if not results:
        raise NotReadable("foreign")
    if results[0] > latest_revision():
        raise NotReadable("newer")
    return results[0]


def first_column(file: Path, table: str) -> list[str]:
    """Return the first value of each row of a table; none where the dump has no such table."""
    with contents(file, f"--table={table}") as told:
        return [row[0].decode() for _, _, rows in tables_in(told) for row in rows]


def contents(file: Path, *which: str) -> AbstractContextManager[IO[bytes]]:
    """Give the rows of a dump as the text of COPY."""
    return _told_by(["pg_restore", "--data-only", *which, "--file=-", str(file.absolute())])


def _place(address: str) -> tuple[str, dict[str, str]]:
    """Return where the record is just now, and its password, which no list of processes shows."""
    from psycopg.conninfo import conninfo_to_dict, make_conninfo  # not needed with SQLite

    from db.failover import PrimaryFinder

    with PrimaryFinder(address, open_read_only).connect() as line:
        here = {"host": line.info.host, "port": str(line.info.port)}
    said: dict[str, Any] = dict(conninfo_to_dict(address))
    said.pop("target_session_attrs", None)
    secret = said.pop("password", None)
    return make_conninfo(**said | here), {"PGPASSWORD": str(secret)} if secret else {}


@contextmanager
def _told_by(
    command: list[str], user: str | None = None, **environment: str
) -> Iterator[IO[bytes]]:
    """Give what a tool writes; raise ToolFailed when it ends badly."""
    known = os.environ | environment | {"LC_ALL": "C"}
    with TemporaryFile() as complaints:
        try:
            tool = subprocess.Popen(
                command, stdout=subprocess.PIPE, stderr=complaints, env=known, user=user, cwd="/"
            )
        except FileNotFoundError as missing:
            raise NoTool(command[0]) from missing
        with tool:
            assert tool.stdout is not None
            try:
                yield tool.stdout
                tool.stdout.read()
            except BaseException:
                tool.kill()
                raise
        if tool.returncode:
            complaints.seek(0)
            raise ToolFailed(" ".join(complaints.read().decode(errors="replace").split()))


def tables_in(told: IO[bytes]) -> Iterator[tuple[str, list[str], Iterator[list[bytes]]]]:
    """Yield each table's name, its columns and its rows, which must be read before the next."""
    for line in told:
        if begun := _COPY.fullmatch(line):
            columns = [name.strip(b' "').decode() for name in begun[2].split(b",")]
            yield begun[1].decode(), columns, _rows(told)


def _rows(told: IO[bytes]) -> Iterator[list[bytes]]:
    for line in told:
        if line.rstrip(b"\n") == ENDS:
            return
        yield line.rstrip(b"\n").split(b"\t")


def _fill(
    record: sqlite3.Connection, table: Table, columns: list[str], rows: Iterator[list[bytes]]
) -> None:
    places = ", ".join("?" * len(columns))
    statement = f"INSERT INTO {table.name} ({', '.join(columns)}) VALUES ({places})"
    try:
        read = [READERS[table.c[name].type.python_type] for name in columns]
        values = ([value_of(*pair) for pair in zip(read, row, strict=True)] for row in rows)
        record.executemany(statement, values)
    except (KeyError, ValueError, sqlite3.IntegrityError) as damaged:
        raise VerificationError(0, "table", table=table.name) from damaged


def value_of(read: Callable[[bytes], object], told: bytes) -> object:
    """Return one field of a row of COPY."""
    if told == MISSING:
        return None
    plain = _ESCAPED.sub(lambda match: _LETTERS.get(match[1], match[1]), told)
    return read(plain)
