"""Reads in a process of its own, so that no file holds up the hall or takes its memory.

A thread would not do: it shares the interpreter's lock with the sockets and cannot be stopped.
"""

from __future__ import annotations

import io
import os
import pickle
import subprocess
import sys
from threading import BoundedSemaphore
from typing import TYPE_CHECKING, TypeVar, TypeVarTuple, cast

from office.kit.tables import apart_child, limits
from office.kit.tables.problems import Unreadable

if TYPE_CHECKING:
    from collections.abc import Callable

Result = TypeVar("Result")
Arguments = TypeVarTuple("Arguments")

_readers = BoundedSemaphore(limits.READERS_LIMIT)


def apart(function: Callable[[*Arguments], Result], *args: *Arguments) -> Result:
    """Return what a module-level function returns in a child process, or raise Unreadable.

    This waits, so a page calls it from a worker thread. Arguments and result are pickled.
    """
    if not _readers.acquire(timeout=limits.WAIT_SECONDS_LIMIT):
        raise Unreadable("office.import.file_busy", limit=limits.READERS_LIMIT)
    try:
        answer = pickle.load(_InPieces(_ask_child(pickle.dumps((function, args)))))
    finally:
        _readers.release()
    if isinstance(answer, Unreadable):
        raise answer
    return cast("Result", answer)


def _ask_child(call: bytes) -> bytes:
    bounds = (str(limits.MEMORY_LIMIT), str(limits.SECONDS_LIMIT))
    try:
        return subprocess.run(
            # The child finds modules where this process does, not in the working directory.
            [sys.executable, "-P", "-m", apart_child.__name__, *bounds],
            env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)},
            input=call,
            stdout=subprocess.PIPE,
            timeout=limits.SECONDS_LIMIT,
            check=True,
        ).stdout
    except subprocess.TimeoutExpired as slow:
        raise Unreadable("office.import.file_too_slow", limit=limits.SECONDS_LIMIT) from slow
    except (subprocess.CalledProcessError, OSError) as crash:
        raise Unreadable("office.import.file_crashed") from crash


class _InPieces(io.BytesIO):
    """Makes unpickling pass through Python for every frame, where other threads get their turn."""

    def read(self, size: int | None = -1, /) -> bytes:
        return super().read(size)
