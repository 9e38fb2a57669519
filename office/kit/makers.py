"""Makes PDF, DOCX and XLSX in child processes while the page that asked for one waits.

A thread would share the interpreter's lock with the hall's sockets. The job queue would write its
arguments down, PINs among them, and paper is needed most when something else is broken. A child
stays for a minute, since loading its libraries takes longer than making a sheet.
"""

from __future__ import annotations

import atexit
import os
import subprocess
import sys
import traceback
from contextlib import suppress
from queue import Empty, LifoQueue
from typing import TYPE_CHECKING, TypeVarTuple

from hub.meeting.base import Refused
from office.kit.priority import lower_priority

if TYPE_CHECKING:
    from collections.abc import Callable
    from multiprocessing.connection import Connection

Arguments = TypeVarTuple("Arguments")

MAKERS = 2
WAIT_SECONDS = 30.0
MAKE_SECONDS = 180.0
IDLE_SECONDS = 60.0


def make_file(function: Callable[[*Arguments], bytes], *args: *Arguments) -> bytes:
    """Return what a module-level function returns in a child process; arguments are pickled.

    Let the function import its library itself, so that the hub never loads it.
    """
    try:
        maker = _free.get(timeout=WAIT_SECONDS)
    except Empty:
        raise Refused("files.makers_busy") from None
    try:
        return maker.make((function, args))
    finally:
        _free.put(maker)


class _Maker:
    """A child process that is started when it is needed."""

    def __init__(self) -> None:
        self._child: tuple[subprocess.Popen[bytes], Connection] | None = None
        atexit.register(self._stop)

    def make(self, call: object) -> bytes:
        for _ in range(2 if self._child else 1):  # one that was idle may have left
            with suppress(OSError, EOFError):
                _, pipe = self._child = self._child or _start_child()
                pipe.send(call)
                if not pipe.poll(MAKE_SECONDS):
                    break
                return pipe.recv_bytes()
            self._stop()
        self._stop()
        raise Refused("files.not_made")

    def _stop(self) -> None:
        if self._child:
            (process, pipe), self._child = self._child, None
            process.terminate()  # it handles no signal and has nothing to save
            process.wait()
            pipe.close()


def _start_child() -> tuple[subprocess.Popen[bytes], Connection]:
    from multiprocessing import Pipe

    ours, theirs = Pipe()
    with theirs:
        process = subprocess.Popen(
            # The child finds modules where this process does, not in the working directory.
            [sys.executable, "-P", "-m", __name__],
            env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)},
            stdin=theirs.fileno(),
            stdout=subprocess.DEVNULL,
        )
    return process, ours


def _answer_calls() -> None:
    from multiprocessing.connection import Connection

    lower_priority()
    pipe = Connection(os.dup(0))
    try:
        while pipe.poll(IDLE_SECONDS):
            function, args = pipe.recv()
            pipe.send_bytes(function(*args))
    except (EOFError, ConnectionError, KeyboardInterrupt):
        return  # the hub has ended
    except Exception as fault:
        # The log gets the place of a fault, not its message, which may quote a PIN.
        traceback.print_tb(fault.__traceback__)
        sys.exit(type(fault).__name__)


_free: LifoQueue[_Maker] = LifoQueue()  # the one used last is the one that is warm
for _ in range(MAKERS):
    _free.put(_Maker())

if __name__ == "__main__":
    _answer_calls()
