"""The worker's children. Each has a time limit, and none outlives the job that started it."""

from __future__ import annotations

import os
import signal
import sys
from contextlib import contextmanager, suppress
from subprocess import PIPE, Popen
from threading import Event, Timer
from typing import IO, TYPE_CHECKING, TypeVar, cast

from msgspec import msgpack

from hub.meeting.base import Refused
from office.documents import rendering
from office.documents.rendering.messages import ENDED_FROM_OUTSIDE, Answer, receive, send
from office.kit.jobs import Retry

if TYPE_CHECKING:
    from collections.abc import Iterator

Result = TypeVar("Result")

MEMORY = 1024 << 20
SECONDS = 300  # for one task, such as a page, at the worker's low priority
_PASSING = ("files.no_room", "pipeline.interrupted")


@contextmanager
def limited(process: Popen[bytes], seconds: float) -> Iterator[None]:
    """Wait for a process that leads a session, and tell a bad file from a server that stops."""
    late = Event()
    watch = Timer(seconds, _end_late, (process, late))
    watch.daemon = True
    watch.start()
    try:
        yield
    except BaseException:
        end(process)
        raise
    finally:
        watch.cancel()
    if late.is_set():
        raise Refused("pipeline.too_slow", limit=round(seconds))
    code = process.poll() or 0
    if -code in ENDED_FROM_OUTSIDE or code - 128 in ENDED_FROM_OUTSIDE:
        raise Retry("pipeline.interrupted")


def _end_late(process: Popen[bytes], late: Event) -> None:
    late.set()
    end(process)


def end(process: Popen[bytes]) -> None:
    """Kill a process with all that it has started; LibreOffice ignores a request."""
    if process.returncode is None:
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)


class Child:
    """The process that parses a file: `office.documents.rendering.tasks` lists what it does."""

    def __init__(self, process: Popen[bytes]) -> None:
        self._process = process

    def ask(self, result: type[Result], task: str, *args: object) -> Result:
        """Return what a task returns, or raise why the file can't be read."""
        process = self._process
        with limited(process, SECONDS):
            with suppress(BrokenPipeError):
                send(cast("IO[bytes]", process.stdin), (task, args))
            if not (content := receive(cast("IO[bytes]", process.stdout))):
                process.wait()
        if not content:
            raise Refused("pipeline.crashed")
        answer = msgpack.decode(content, type=Answer)
        if why := answer.refusal:
            raise (Retry if why.key in _PASSING else Refused)(why.key, **why.values)
        return msgpack.decode(answer.value, type=result)


@contextmanager
def child_with(source: IO[bytes], made: IO[bytes]) -> Iterator[Child]:
    shared = source.fileno(), made.fileno()
    numbers = map(str, (MEMORY, SECONDS, *shared))
    command = [sys.executable, "-P", "-m", rendering.__name__, *numbers]
    # It finds modules where this process does, and is told none of the installation's secrets.
    environment = {name: value for name, value in os.environ.items() if _is_passed_on(name)}
    environment["PYTHONPATH"] = os.pathsep.join(sys.path)
    process = Popen(
        command, stdin=PIPE, stdout=PIPE, pass_fds=shared, env=environment, start_new_session=True
    )
    with process:
        try:
            yield Child(process)
        finally:
            end(process)
            with suppress(BrokenPipeError):  # an unsent task must not hide why the child is gone
                cast("IO[bytes]", process.stdin).close()


def _is_passed_on(name: str) -> bool:
    return name in ("PATH", "LD_LIBRARY_PATH") or name.startswith("PYTHON")
