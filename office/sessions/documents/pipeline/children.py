"""The child process that parses a document, and the errors that its failures become."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import IO

from msgspec import msgpack

from hub.errors import UserError
from office.kit import processes
from office.kit.jobs import Retry
from office.sessions.documents import rendering
from office.sessions.documents.rendering.messages import ENDED_FROM_OUTSIDE, Answer, receive, send

MEMORY = 1024 << 20
SECONDS = 300  # for one task, such as a page, at the worker's low priority
_TEMPORARY_ERRORS = ("files.no_room", "pipeline.interrupted")


@contextmanager
def job_time_limit(child: processes.Child, seconds: float) -> Iterator[None]:
    """Limit a job's wait for a child. A timeout fails the job; a signal from outside retries it."""
    try:
        with processes.time_limit(child, seconds):
            yield
    except processes.ChildTimeout:
        raise UserError("pipeline.too_slow", limit=round(seconds)) from None
    code = child.process.poll() or 0
    if -code in ENDED_FROM_OUTSIDE or code - 128 in ENDED_FROM_OUTSIDE:
        raise Retry("pipeline.interrupted")


class DocumentParser:
    """The process that parses a file: `office.sessions.documents.rendering.tasks` lists what it
    does.
    """

    def __init__(self, child: processes.Child) -> None:
        self._child = child

    def kill(self) -> None:
        """End the process, and with it a task that another thread waits for."""
        self._child.kill()

    def ask[Result](self, result: type[Result], task: str, *args: object) -> Result:
        """Run a task in the child and return its result.

        Raise UserError if the file cannot be read.
        """
        with job_time_limit(self._child, SECONDS):
            with suppress(BrokenPipeError):
                send(self._child.stdin, (task, args))
            if not (content := receive(self._child.stdout)):
                self._child.process.wait()
        if not content:
            raise UserError("pipeline.crashed")
        answer = msgpack.decode(content, type=Answer)
        if reason := answer.refusal:
            raise (Retry if reason.key in _TEMPORARY_ERRORS else UserError)(
                reason.key, **reason.values
            )
        return msgpack.decode(answer.value, type=result)


@contextmanager
def start_parser(source: IO[bytes], result: IO[bytes]) -> Iterator[DocumentParser]:
    shared = source.fileno(), result.fileno()
    command = processes.python_command(rendering.__name__, MEMORY, SECONDS, *shared)
    with processes.start_child(command, processes.python_environment(), pass_fds=shared) as child:
        yield DocumentParser(child)
