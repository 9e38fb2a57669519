"""Structured logging that leaks no ballots or secrets, and never blocks the hub.

Only our own loggers have their arguments formatted, and only listed fields are written. Library
messages keep the first line of their format string. Exceptions keep their type and stack, because
their message could contain a vote.
"""

import json
import logging
import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import datetime
from queue import Full, Queue
from time import monotonic
from typing import TextIO

from hub.meeting.rules.day_count import HALL_ZONE

PROJECT_LOGGERS = (
    "nghitruong",
    "hub",
    "db",
    "office",
    "chair_console",
    "delegate_ui",
    "room_display",
    "media",
    "portal",
)
FIELDS = ("hub", "meeting", "command", "outcome", "screen", "reason", "seconds", "count")
DROP_COUNTS = ("more", "lost")  # counts of suppressed repeats and of dropped lines
MAX_QUEUED = 10_000
MAX_REPEATS = 20  # per message and window
WINDOW_SECONDS = 10.0
KEY_LENGTH = 80
MAX_KEYS = 1000
MAX_STACK_FRAMES = 12
END_SECONDS = 2.0


def record_fields(record: logging.LogRecord) -> dict[str, object]:
    """Return the fields of a record that are safe to log, in output order."""
    ours = record.name.split(".")[0] in PROJECT_LOGGERS
    message = record.getMessage() if ours else str(record.msg).partition("\n")[0]
    fields: dict[str, object] = {
        "time": datetime.fromtimestamp(record.created, HALL_ZONE).isoformat(
            timespec="milliseconds"
        ),
        "level": record.levelname.lower(),
        "logger": record.name,
        "message": message,
    }
    if ours:
        fields |= {name: record.__dict__[name] for name in FIELDS if name in record.__dict__}
    fields |= {name: record.__dict__[name] for name in DROP_COUNTS if name in record.__dict__}
    if record.exc_info and record.exc_info[1] is not None:
        fields |= exception_fields(record.exc_info[1])
    return fields


def exception_fields(error: BaseException) -> dict[str, object]:
    """Return an exception's type and stack (a group's first), but never its message."""
    leaves = _leaves(error)
    frames = traceback.extract_tb(leaves[0].__traceback__)[-MAX_STACK_FRAMES:]
    where = [f"{frame.filename}:{frame.lineno} {frame.name}" for frame in frames]
    return {"error": " ".join(type(inner).__name__ for inner in leaves), "where": where}


def _leaves(error: BaseException) -> list[BaseException]:
    if not isinstance(error, BaseExceptionGroup):
        return [error]
    return [leaf for inner in error.exceptions for leaf in _leaves(inner)]


class JsonFormatter(logging.Formatter):
    """Formats a record as one line of JSON."""

    def format(self, record: logging.LogRecord) -> str:
        return json.dumps(record_fields(record), ensure_ascii=False)


class TextFormatter(logging.Formatter):
    """Formats a record for a terminal, with any stack below it."""

    def format(self, record: logging.LogRecord) -> str:
        fields = record_fields(record)
        where = fields.pop("where", ())
        head = [str(fields.pop(name)) for name in ("time", "level", "logger", "message")]
        rest = [f"{name}={value}" for name, value in fields.items()]
        stack = [f"\n    {frame}" for frame in where] if isinstance(where, list) else []
        return " ".join((*head, *rest)) + "".join(stack)


class RateLimitFilter(logging.Filter):
    """Limits repeats so that clients cannot fill the disk, and reports how many it dropped."""

    def __init__(self, clock: Callable[[], float] = monotonic) -> None:
        super().__init__()
        self._clock = clock
        self._kinds: dict[tuple[str, str], tuple[float, int]] = {}  # window start, count

    def filter(self, record: logging.LogRecord) -> bool:
        if record.levelno < logging.INFO:
            return True  # debug output is not limited
        kind = (record.name, str(record.msg)[:KEY_LENGTH])
        now = self._clock()
        since, count = self._kinds.get(kind, (now, 0))
        if now - since >= WINDOW_SECONDS:
            if count > MAX_REPEATS:
                record.more = count - MAX_REPEATS
            since = now
            count = 0
        if len(self._kinds) >= MAX_KEYS:
            self._kinds.clear()
        self._kinds[kind] = since, count + 1
        return count < MAX_REPEATS


class BackgroundHandler(logging.Handler):
    """Writes lines in a thread. Drops and counts them when the queue is full."""

    def __init__(self, stream: TextIO) -> None:
        super().__init__()
        self._stream = stream
        self._lines: Queue[str | None] = Queue(MAX_QUEUED)
        self._lost = 0
        self._thread = threading.Thread(target=self._write, name="log", daemon=True)
        self._thread.start()

    def emit(self, record: logging.LogRecord) -> None:
        """Queue a record without blocking."""
        if self._lost:
            record.lost = self._lost
        try:
            self._lines.put_nowait(self.format(record))
            self._lost = 0
        except Full:
            self._lost += 1

    def close(self) -> None:
        """Flush the queue and stop the thread."""
        with suppress(Full):
            self._lines.put(None, timeout=END_SECONDS)
        self._thread.join(END_SECONDS)
        super().close()

    def _write(self) -> None:
        while (line := self._lines.get()) is not None:
            try:
                self._stream.write(f"{line}\n")
                self._stream.flush()
            except OSError, ValueError:  # the stream is closed, or the disk is full
                self._lost += 1


@contextmanager
def configure_logging(log_format: str, level: str, stream: TextIO | None = None) -> Iterator[None]:
    """Configure logging for the block. The format is json, text, or auto (text on a terminal)."""
    stream = stream or sys.stderr
    text = log_format == "text" or (log_format == "auto" and stream.isatty())
    handler = BackgroundHandler(stream)
    handler.setFormatter(TextFormatter() if text else JsonFormatter())
    handler.addFilter(RateLimitFilter())
    root = logging.getLogger()
    root.addHandler(handler)
    old_levels = {name: logging.getLogger(name).level for name in PROJECT_LOGGERS}
    for name in PROJECT_LOGGERS:
        logging.getLogger(name).setLevel(level.upper())
    try:
        yield
    finally:
        for name, old_level in old_levels.items():
            logging.getLogger(name).setLevel(old_level)
        root.removeHandler(handler)
        handler.close()
