"""The child that parses files, as a process."""

import sys
from subprocess import PIPE, Popen
from tempfile import TemporaryFile

from office.documents import rendering
from office.documents.pipeline.children import MEMORY
from office.documents.rendering.messages import send
from tests.pace import PATIENCE


def test_it_ends_silently_when_its_worker_stops_during_a_task() -> None:
    with TemporaryFile() as source, TemporaryFile() as made:
        shared = source.fileno(), made.fileno()
        command = [sys.executable, "-m", rendering.__name__, *map(str, (MEMORY, 60, *shared))]
        with Popen(command, stdin=PIPE, stdout=PIPE, stderr=PIPE, pass_fds=shared) as child:
            child.stdout.close()
            send(child.stdin, ("open", (False,)))
            assert (child.wait(PATIENCE), child.stderr.read()) == (0, b"")
