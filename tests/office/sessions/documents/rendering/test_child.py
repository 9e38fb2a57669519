"""The child that parses files, as a process."""

import sys
from subprocess import PIPE, Popen
from tempfile import TemporaryFile
from typing import IO

import pytest

from office.kit.jobs import Retry
from office.sessions.documents import rendering
from office.sessions.documents.pipeline.children import MEMORY, start_parser
from office.sessions.documents.rendering.messages import Survey, send
from tests.support.pace import PATIENCE


def test_it_ends_silently_when_its_worker_stops_during_a_task() -> None:
    with TemporaryFile() as source, TemporaryFile() as made:
        shared = source.fileno(), made.fileno()
        command = [sys.executable, "-m", rendering.__name__, *map(str, (MEMORY, 60, *shared))]
        with Popen(command, stdin=PIPE, stdout=PIPE, stderr=PIPE, pass_fds=shared) as child:
            child.stdout.close()
            send(child.stdin, ("open", (False,)))
            assert (child.wait(PATIENCE), child.stderr.read()) == (0, b"")


def test_a_child_that_was_killed_between_two_tasks_leads_to_another_attempt() -> None:
    with TemporaryFile() as source, TemporaryFile() as made, pytest.raises(Retry):
        ask_a_killed_child(source, made)


def ask_a_killed_child(source: IO[bytes], made: IO[bytes]) -> None:
    with start_parser(source, made) as child:
        child._child.process.kill()
        child._child.process.wait(PATIENCE)
        child.ask(Survey, "open", False)
