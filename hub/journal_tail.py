"""Keep the end of each session's journal in the hub's data folder, outside the database.

A database that goes back in time cannot tell that it did. These files can, and their rows can be
put back. They hold no secret ballot, because no journal row does. They are written after the
acknowledgement, so after a crash the last moments may be missing from them.
"""

import asyncio
import logging
import os
import struct
from collections import deque
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from threading import Lock
from typing import NamedTuple

import msgspec

from db.journal import Head, Row
from hub import atomic

log = logging.getLogger(__name__)

FOLDER = "journal-tails"
MAX_UNSAVED = 5_000  # rows
MAX_BYTES = 8 << 20  # about 35,000 ballots; a larger file loses its older half
BURST_SECONDS = 0.1
_LENGTH = struct.Struct(">I")
_decode_rows = msgspec.msgpack.Decoder(list[Row]).decode


class TailHeader(msgspec.Struct, frozen=True):
    """Which journal a tail belongs to.

    `first` is the digest of its first event, and `restores` are the times at which the database
    was restored from a backup. `unchecked_at` is when the hub found a running session without a
    tail, and so could not tell whether anything was lost before.
    """

    first: bytes
    restores: frozenset[int] = frozenset()
    unchecked_at: int | None = None


class SavedTail(NamedTuple):
    """A header, and at least one row. The rows follow each other without a gap."""

    header: TailHeader
    rows: list[Row]

    @property
    def head(self) -> Head:
        return Head(self.rows[-1].number, self.rows[-1].digest)


def tail_file(data_dir: Path, session: int) -> Path:
    return data_dir / FOLDER / f"session-{session}"


def saved_tails(data_dir: Path) -> Iterator[tuple[int, SavedTail]]:
    """Yield each readable tail in a data folder, with its session's number."""
    for file in sorted((data_dir / FOLDER).glob("session-*")):
        number = file.name.removeprefix("session-")
        if number.isdecimal() and (tail := read_tail(file)):
            yield int(number), tail


def read_tail(file: Path) -> SavedTail | None:
    """Read a tail as far as it is whole. Return None if there is no usable one."""
    header, rows = None, list[Row]()
    with suppress(OSError, StopIteration, msgspec.DecodeError):
        frames = _split_frames(file.read_bytes())
        header = msgspec.msgpack.decode(next(frames), type=TailHeader)
        for frame in frames:
            rows += _decode_rows(frame)
    return SavedTail(header, _after_last_gap(rows)) if header and rows else None


def write_tail(file: Path, tail: SavedTail) -> None:
    """Replace a tail atomically."""
    file.parent.mkdir(mode=0o700, exist_ok=True)
    content = _frame(tail.header) + _frame(tail.rows)
    atomic.write(file, content, mode=0o600, temporary=file.with_suffix(".new"))


def _frame(value: object) -> bytes:
    body = msgspec.msgpack.encode(value)
    return _LENGTH.pack(len(body)) + body


def _split_frames(content: bytes) -> Iterator[bytes]:
    position = 0
    while position + _LENGTH.size <= len(content):
        (length,) = _LENGTH.unpack_from(content, position)
        position += _LENGTH.size + length
        yield content[position - length : position]


def _after_last_gap(rows: list[Row]) -> list[Row]:
    start = len(rows) - 1
    while start and rows[start - 1].number == rows[start].number - 1:
        start -= 1
    return rows[start:]


def _append(file: Path, content: bytes) -> int:
    """Append to an existing file and sync it. Return its size."""
    with open(os.open(file, os.O_WRONLY | os.O_APPEND), "wb") as opened:
        opened.write(content)
        atomic.sync_stream(opened)
        return os.fstat(opened.fileno()).st_size


class JournalTail:
    """The latest rows of one journal. Without a file, it keeps them in memory only.

    `add` is called on the event loop and never blocks. The other methods block on the disk.
    """

    def __init__(self, file: Path | None = None) -> None:
        self._file = file
        self._header: TailHeader | None = None
        self._unsaved: deque[Row] = deque(maxlen=MAX_UNSAVED)
        self._may_append = False  # false until this process has written the file whole
        self._continues_file = True
        self._failed = False
        self._lock = Lock()
        self._changed = asyncio.Event()
        self._urgent = asyncio.Event()

    def read(self) -> SavedTail | None:
        """Return the saved rows and those that still wait for the disk."""
        with self._lock:
            return self._read(list(self._unsaved))

    def begin(self, header: TailHeader, rows: Sequence[Row], *, keep_saved: bool) -> None:
        """Go on with these rows, after the saved ones or in their place."""
        with self._lock:
            self._header = header
            self._continues_file = keep_saved
            self._may_append = False
            self._unsaved.clear()
            self._unsaved.extend(rows)
        self.save()

    def add(self, rows: Sequence[Row], *, urgent: bool) -> None:
        """Queue committed rows. Unless they are urgent, they wait for the rest of their burst."""
        self._unsaved.extend(rows)
        self._changed.set()
        if urgent:
            self._urgent.set()

    async def run(self) -> None:
        """Save new rows until cancelled."""
        while True:
            await self._changed.wait()
            with suppress(TimeoutError):
                async with asyncio.timeout(BURST_SECONDS):
                    await self._urgent.wait()
            self._changed.clear()
            self._urgent.clear()
            await asyncio.to_thread(self.save)

    def save(self) -> None:
        """Write the waiting rows. A failure is logged once, and never stops the sitting."""
        with self._lock:
            rows = list(self._unsaved)
            if self._file is None or not rows:
                return
            try:
                self._save(self._file, rows)
            except OSError as error:
                if not self._failed:
                    log.warning("the journal's tail was not saved: %s", type(error).__name__)
                self._failed, self._may_append = True, False
                return
            self._failed, self._may_append, self._continues_file = False, True, True
            while self._unsaved and self._unsaved[0].number <= rows[-1].number:
                self._unsaved.popleft()

    def _save(self, file: Path, rows: list[Row]) -> None:
        if self._may_append and file.exists():
            if _append(file, _frame(rows)) > MAX_BYTES and (tail := read_tail(file)):
                write_tail(file, SavedTail(tail.header, tail.rows[len(tail.rows) // 2 :]))
        elif tail := self._read(rows):  # this also drops a frame that a crash left unfinished
            write_tail(file, tail)

    def _read(self, unsaved: list[Row]) -> SavedTail | None:
        saved = read_tail(self._file) if self._file and self._continues_file else None
        header = self._header or (saved and saved.header)
        older = saved.rows if saved else []
        rows = [row for row in older if not unsaved or row.number < unsaved[0].number] + unsaved
        return SavedTail(header, _after_last_gap(rows)) if header and rows else None
