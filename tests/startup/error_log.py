"""Collects the errors of all processes of a test in one file.

Every Python that a test starts loads this, so it imports little, and nothing of the project.
"""

import json
import logging
import os
import sys
import traceback
from contextlib import suppress
from typing import NamedTuple

VARIABLE = "TEST_ERROR_LOG"
# A handler that survives an outage logs a warning. These exceptions are never an outage.
BUGS = (ArithmeticError, AssertionError, AttributeError, LookupError, NameError, TypeError)


class Error(NamedTuple):
    summary: str
    details: str


def install():
    """Watch every log record of this process, whichever handlers it has."""
    make_record = logging.getLogRecordFactory()

    def make_watched_record(*args, **kwargs):
        record = make_record(*args, **kwargs)
        if (record.levelno or 0) >= logging.WARNING:
            check(record)
        return record

    if make_record.__name__ != make_watched_record.__name__:
        logging.setLogRecordFactory(make_watched_record)


def check(record):
    """Append a record that is an error, or a warning that hides a bug."""
    exception = (record.exc_info or sys.exc_info())[1]
    if record.levelno < logging.ERROR and not isinstance(exception, BUGS):
        return
    summary = f"{record.name}: {record.getMessage().strip()}".partition("\n")[0]
    if exception is None:
        append(summary, f"at {record.pathname}:{record.lineno}")
    else:
        stack = "".join(traceback.format_exception(exception))
        append(f"{summary}: {type(exception).__name__}: {exception}".partition("\n")[0], stack)


def append(summary, details):
    """Add an error to the running test's file, unless this process may not write there."""
    with suppress(KeyError, OSError), open(os.environ[VARIABLE], "ab", buffering=0) as file:
        file.write(json.dumps([summary, details]).encode() + b"\n")


_read = {}  # bytes, by file


def take(path):
    """Return the errors that were added to a file since the last call."""
    try:
        with open(path, "rb") as file:
            file.seek(_read.get(path, 0))
            lines = [line for line in file if line.endswith(b"\n")]
    except FileNotFoundError:
        return []
    _read[path] = _read.get(path, 0) + sum(map(len, lines))
    return [Error(*json.loads(line)) for line in lines]
