"""Reads a file in a new process, with limits on time, memory and concurrency."""

import gc
import io
import pickle
import signal
from collections.abc import Callable
from contextlib import suppress
from threading import BoundedSemaphore
from typing import cast

from office.kit.child_main import limit_memory
from office.kit.processes import ChildCrashed, ChildTimeout, call_once
from office.kit.tabular import limits
from office.kit.tabular.problems import Unreadable

_readers = BoundedSemaphore(limits.READERS_LIMIT)


def read_in_child[*Arguments, Result](
    function: Callable[[*Arguments], Result], *args: *Arguments
) -> Result:
    """Return what a module-level function returns in a child process, or raise Unreadable.

    This blocks, so a page calls it from a worker thread. Arguments and result are pickled.
    """
    if not _readers.acquire(timeout=limits.WAIT_SECONDS_LIMIT):
        raise Unreadable("office.import.file_busy", limit=limits.READERS_LIMIT)
    try:
        call = pickle.dumps((function, args))
        seconds = limits.SECONDS_LIMIT
        pickled = call_once(seconds, _call_with_limits, call, limits.MEMORY_LIMIT, seconds)
        answer = pickle.load(_YieldingStream(pickled))
    except ChildTimeout as error:
        raise Unreadable("office.import.file_too_slow", limit=limits.SECONDS_LIMIT) from error
    except ChildCrashed as error:
        raise Unreadable("office.import.file_crashed") from error
    finally:
        _readers.release()
    if isinstance(answer, Unreadable):
        raise answer
    return cast("Result", answer)


def _call_with_limits(call: bytes, memory: int, seconds: int) -> bytes:
    """Run in the child. The call is unpickled only after the limits are set."""
    limit_memory(memory)
    signal.alarm(2 * seconds)  # in case the parent has died and cannot kill this process
    gc.set_threshold(200_000)  # nearly all objects live to the end, so collecting only takes time
    try:
        with suppress(MemoryError):
            function, args = pickle.loads(call)
            return pickle.dumps(function(*args))
    except Unreadable as error:
        return pickle.dumps(error)
    return pickle.dumps(Unreadable("office.import.file_memory", limit=memory // limits.MB))


class _YieldingStream(io.BytesIO):
    """Makes unpickling pass through Python for every frame, where other threads get their turn."""

    def read(self, size: int | None = -1, /) -> bytes:
        return super().read(size)
