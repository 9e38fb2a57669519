"""Starts the child that hears clips, and holds it to its time."""

from __future__ import annotations

import time
from contextlib import contextmanager, suppress
from subprocess import PIPE, Popen
from typing import IO, TYPE_CHECKING, cast

from msgspec import json

from hub.meeting.base import Refused
from office.documents.pipeline.children import end, limited
from office.record.transcripts import recogniser
from office.record.transcripts.model import child_command, child_environment
from office.record.transcripts.said import Word

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

    from hub.settings import Settings

PATIENCE = 480.0  # for the model, or for a sentence: less than a job may be silent
SLOWEST = 30  # times as long as the clip


class Listener:
    """A child with its model loaded. After a refusal it is gone."""

    def __init__(self, process: Popen[bytes]) -> None:
        self._process = process

    def hear(self, clip: Path, seconds: float) -> Iterator[list[Word]]:
        """Yield a clip's words as they come; Refused if that takes longer or the child dies."""
        deadline, asked = time.monotonic() + seconds, cast("IO[bytes]", self._process.stdin)
        with suppress(BrokenPipeError):
            asked.write(json.encode(str(clip)) + b"\n")
            asked.flush()
        while (words := self.answer(min(PATIENCE, deadline - time.monotonic()))) is not None:
            yield words

    def answer(self, seconds: float) -> list[Word] | None:
        with limited(self._process, seconds):
            if not (line := cast("IO[bytes]", self._process.stdout).readline()).endswith(b"\n"):
                self._process.wait()
        if not line.endswith(b"\n"):
            raise Refused("transcripts.model_broken")
        words: list[Word] | None = json.decode(line, type=list[Word] | None)
        return words


@contextmanager
def listener(settings: Settings) -> Iterator[Listener]:
    command, environment = child_command(recogniser.__name__, settings), child_environment()
    with Popen(command, stdin=PIPE, stdout=PIPE, env=environment, start_new_session=True) as child:
        try:
            made = Listener(child)
            made.answer(PATIENCE)
            yield made
            child.communicate(timeout=PATIENCE)
        finally:
            end(child)
            with suppress(BrokenPipeError):
                cast("IO[bytes]", child.stdin).close()
