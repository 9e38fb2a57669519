"""Runs speech recognition in a child process, with a time limit for each clip."""

import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from msgspec import json

from hub.errors import UserError
from hub.settings import Settings
from office.decisions.record.transcripts import recogniser
from office.decisions.record.transcripts.model import child_command, child_environment
from office.decisions.record.transcripts.queries import Word
from office.kit.processes import Child, start_child
from office.sessions.documents.pipeline.children import job_time_limit

PATIENCE = 480.0  # seconds for loading, or for a sentence; less than a job may be silent
SLOWEST = 30  # transcribing may take this many times as long as the clip


class RecogniserProcess:
    """A child process with its model loaded. After an error it has exited."""

    def __init__(self, child: Child) -> None:
        self._child = child

    def hear(self, clip: Path, seconds: float, hints: Sequence[str] = ()) -> Iterator[list[Word]]:
        """Yield a clip's words as they come; raise `UserError` on a timeout or a crash."""
        deadline = time.monotonic() + seconds
        with suppress(BrokenPipeError):
            self._child.stdin.write(json.encode((str(clip), hints)) + b"\n")
            self._child.stdin.flush()
        while (words := self.answer(min(PATIENCE, deadline - time.monotonic()))) is not None:
            yield words

    def answer(self, seconds: float) -> list[Word] | None:
        """Wait for the child's next line, and return its words; None at the end of a clip."""
        with job_time_limit(self._child, seconds):
            if not (line := self._child.stdout.readline()).endswith(b"\n"):
                self._child.process.wait()
        if not line.endswith(b"\n"):
            raise UserError("transcripts.model_broken")
        words: list[Word] | None = json.decode(line, type=list[Word] | None)
        return words


@contextmanager
def start_recogniser(settings: Settings) -> Iterator[RecogniserProcess]:
    with start_child(child_command(recogniser.__name__, settings), child_environment()) as child:
        client = RecogniserProcess(child)
        client.answer(PATIENCE)  # the first answer says that the model is loaded
        yield client
        child.process.communicate(timeout=PATIENCE)
