"""Key stores for secret boxes: one file per key, outside the database, logs and backups.

Several hubs share no folder. They keep the keys in a table, wrapped with a key that exists only in
their configuration.
"""

import re
import secrets
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple, Protocol, Self

from sqlalchemy import (
    Column,
    ColumnElement,
    Connection,
    Integer,
    LargeBinary,
    Table,
    Text,
    delete,
    insert,
    inspect,
    select,
)

from db.tables import live
from hub import atomic

type Wrap = Callable[[bytes], bytes]

box_key = Table(
    "box_key",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("vote", Text, primary_key=True),
    Column("wrapped", LargeBinary, nullable=False),
)

KEY_BYTES = 32
_FILE_MODE = 0o600
_FOLDER_MODE = 0o700
_FILE_NAME = re.compile(r"box-(?P<meeting>\d+)-(?P<vote>\w+)\.key")


class BoxName(NamedTuple):
    """Which box: the session's number and the vote's id."""

    meeting: int
    vote: str


class BoxLost(Exception):
    """The box's ballots cannot be recovered intact."""


class KeyRing(Protocol):
    """The keys as one transaction sees them."""

    def make(self, name: BoxName) -> bytes:
        """Return a box's key, creating it if necessary."""

    def read(self, name: BoxName) -> bytes:
        """Return the key of a box, or raise BoxLost."""

    def has(self, name: BoxName) -> bool:
        """Return whether the box has a key, even a damaged one."""

    def names(self) -> set[BoxName]:
        """Return the boxes that have a key."""

    def destroy(self, name: BoxName) -> None:
        """Destroy a box's key. Idempotent."""


class KeyStore(Protocol):
    """A store of box keys."""

    def at(self, connection: Connection) -> KeyRing:
        """Return the keys as a transaction sees them."""


class KeyFolder:
    """Stores keys as files. Every change is synced to disk before the call returns."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def at(self, _connection: Connection) -> Self:
        """Return self: files are not transactional."""
        return self

    def make(self, name: BoxName) -> bytes:
        """Return a box's key, creating it if necessary."""
        try:
            return self.read(name)
        except BoxLost:
            return self._write(name, secrets.token_bytes(KEY_BYTES))

    def read(self, name: BoxName) -> bytes:
        """Return the key of a box, or raise BoxLost."""
        try:
            key = self._file(name).read_bytes()
        except FileNotFoundError as error:
            raise BoxLost(f"no key for {name}") from error
        if len(key) != KEY_BYTES:
            raise BoxLost(f"the key for {name} is damaged")
        return key

    def has(self, name: BoxName) -> bool:
        """Return whether the box has a key, even a damaged one."""
        return self._file(name).exists()

    def names(self) -> set[BoxName]:
        """Return the boxes that have a key here, damaged or not."""
        matches = (_FILE_NAME.fullmatch(file.name) for file in self._folder.glob("box-*.key"))
        return {BoxName(int(name["meeting"]), name["vote"]) for name in matches if name}

    def destroy(self, name: BoxName) -> None:
        """Overwrite and delete a box's key. Idempotent."""
        file = self._file(name)
        if not file.exists():
            return
        with file.open("r+b") as stream:
            stream.write(secrets.token_bytes(KEY_BYTES))
            atomic.sync_stream(stream)
        file.unlink()
        atomic.sync_folder(self._folder)

    def _write(self, name: BoxName, key: bytes) -> bytes:
        self._folder.mkdir(mode=_FOLDER_MODE, parents=True, exist_ok=True)
        file = self._file(name)
        atomic.write(file, key, mode=_FILE_MODE, temporary=file.with_suffix(".new"))
        atomic.sync_folder(self._folder)
        return key

    def _file(self, name: BoxName) -> Path:
        if not name.vote.isalnum():
            raise ValueError(f"a vote has no such name: {name.vote!r}")
        return self._folder / f"box-{name.meeting}-{name.vote}.key"


class KeyTable:
    """Stores wrapped keys in the database. `unwrap` raises ValueError for a foreign key."""

    def __init__(self, wrap: Wrap, unwrap: Wrap) -> None:
        self._wrap = wrap
        self._unwrap = unwrap

    def at(self, connection: Connection) -> KeyRing:
        """Return the keys as a transaction sees them."""
        return _WrappedKeys(connection, self._wrap, self._unwrap)


class _WrappedKeys:
    def __init__(self, connection: Connection, wrap: Wrap, unwrap: Wrap) -> None:
        self._connection = connection
        self._wrap = wrap
        self._unwrap = unwrap

    def make(self, name: BoxName) -> bytes:
        if self.has(name):
            return self.read(name)
        key = secrets.token_bytes(KEY_BYTES)
        self._connection.execute(insert(box_key).values((*name, self._wrap(key))))
        return key

    def read(self, name: BoxName) -> bytes:
        wrapped = self._connection.scalar(select(box_key.c.wrapped).where(_matches(name)))
        if wrapped is None:
            raise BoxLost(f"no key for {name}")
        try:
            return self._unwrap(wrapped)
        except ValueError as error:
            raise BoxLost(f"the key for {name} was wrapped by another installation") from error

    def has(self, name: BoxName) -> bool:
        return bool(self._connection.scalar(select(box_key.c.vote).where(_matches(name))))

    def names(self) -> set[BoxName]:
        return wrapped_names(self._connection)

    def destroy(self, name: BoxName) -> None:
        self._connection.execute(delete(box_key).where(_matches(name)))


def wrapped_names(connection: Connection) -> set[BoxName]:
    """Return the boxes with a key in the database. An older schema lacks the table."""
    if not inspect(connection).has_table(box_key.name):
        return set()
    rows = connection.execute(select(box_key.c.meeting, box_key.c.vote))
    return {BoxName(*row) for row in rows}


def _matches(name: BoxName) -> ColumnElement[bool]:
    return (box_key.c.meeting == name.meeting) & (box_key.c.vote == name.vote)
