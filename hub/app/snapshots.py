"""Save a long session's state, so that a start need not replay its whole journal.

A snapshot is only a cache. Its signature covers the rules' code and every byte of the journal up to
its last event, so it cannot hide a change to either. See docs/decisions/0112-snapshots.md.
"""

import hmac
import io
import logging
import pickle
import sys
import time
from collections.abc import Collection, Iterator
from enum import Enum
from hashlib import sha256
from pathlib import Path
from typing import Any

import msgspec
from sqlalchemy import Engine
from sqlalchemy.exc import SQLAlchemyError

import hub.meeting
from db import journal, journal_checksum
from hub import atomic
from hub.auth.keys import Key
from hub.batch import EMPTY_CHECKPOINT, BrokenJournal, Checkpoint

log = logging.getLogger(__name__)

FOLDER = "snapshots"
PAUSE_SECONDS = 0.001
_BUILD_STRUCT = ("msgspec._utils", "rebuild")  # how a struct with keyword fields is pickled


class Snapshot(msgspec.Struct, frozen=True):
    head: journal.Head
    state: bytes
    signature: bytes


class SnapshotStore:
    """One file for each session of an SQLite record."""

    def __init__(self, data_dir: Path, engine: Engine, key: Key) -> None:
        self._folder = data_dir / FOLDER
        self._engine = engine
        # Read now: an upgrade may replace the files while this process runs.
        self._key = key.derive("snapshot", _rules_digest())

    def load(self, session: int) -> Checkpoint:
        """Return the saved state if the journal still leads to it, or else the empty state."""
        try:
            snapshot = msgspec.msgpack.decode(self._file(session).read_bytes(), type=Snapshot)
            checksum = journal_checksum.of_stored(self._engine, session, snapshot.head.number)
            expected = self._sign(snapshot.head, checksum, snapshot.state)
            if hmac.compare_digest(snapshot.signature, expected):
                return Checkpoint(_StateUnpickler(io.BytesIO(snapshot.state)).load(), snapshot.head)
        except FileNotFoundError:
            return EMPTY_CHECKPOINT
        except OSError, SQLAlchemyError, msgspec.DecodeError, pickle.PickleError:
            pass  # the replay reports whatever is wrong with the journal itself
        log.info("the snapshot does not fit; replaying the journal", extra={"meeting": session})
        return EMPTY_CHECKPOINT

    def save(self, session: int, checkpoint: Checkpoint) -> None:
        """Raise BrokenJournal if the stored rows were changed since they led to this state."""
        checksum = journal_checksum.of_rows(self._verified_chunks(session, checkpoint.head))
        self._folder.mkdir(mode=0o700, exist_ok=True)
        _StatePickler(buffer := io.BytesIO(), pickle.HIGHEST_PROTOCOL).dump(checkpoint.meeting)
        state = buffer.getvalue()
        snapshot = Snapshot(checkpoint.head, state, self._sign(checkpoint.head, checksum, state))
        file, content = self._file(session), msgspec.msgpack.encode(snapshot)
        atomic.write(file, content, sync=False, temporary=file.with_suffix(".new"))

    def keep_only(self, sessions: Collection[int]) -> None:
        for file in set(self._folder.glob("session-*")) - set(map(self._file, sessions)):
            file.unlink(missing_ok=True)

    def _file(self, session: int) -> Path:
        return self._folder / f"session-{session}"

    def _sign(self, head: journal.Head, checksum: bytes, state: bytes) -> bytes:
        return self._key.digest("state", msgspec.msgpack.encode((head, checksum, state)))

    def _verified_chunks(self, session: int, head: journal.Head) -> Iterator[list[journal.Row]]:
        digest = journal.GENESIS
        for rows in journal_checksum.read_chunks(self._engine, session, head.number):
            for row in rows:
                digest = journal.digest_of(digest, row, row.salt)
                if digest != row.digest:
                    raise BrokenJournal(session, row.number)
            yield rows
            time.sleep(PAUSE_SECONDS)  # let the screens be served
        if digest != head.digest:
            raise BrokenJournal(session, head.number)


class _StatePickler(pickle.Pickler):
    """Unlike JSON, this keeps shared objects shared: the state holds earlier states."""

    def reducer_override(self, obj: object) -> Any:
        # Some Pythons would use `getattr` for a member, which must not be allowed when loading.
        return (type(obj), (obj.value,)) if isinstance(obj, Enum) else NotImplemented


class _StateUnpickler(pickle.Unpickler):
    """Builds only the meeting's data classes, even for somebody who has the key."""

    def find_class(self, module: str, name: str) -> Any:
        found = getattr(sys.modules.get(module), name, None)
        is_data = isinstance(found, type) and issubclass(found, (msgspec.Struct, Enum, tuple))
        if (is_data and module.startswith("hub.meeting.")) or (module, name) == _BUILD_STRUCT:
            return found
        raise pickle.UnpicklingError(f"{module}.{name} is no part of a meeting")


def _rules_digest() -> bytes:
    """Another version may derive another state from the same events."""
    digest = sha256(f"{sys.version} {msgspec.__version__}".encode())
    for file in sorted(Path(hub.meeting.__file__).parent.rglob("*.py")):
        digest.update(file.read_bytes())
    return digest.digest()
