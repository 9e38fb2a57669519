"""The child process: it does one task after another until its worker closes the pipe."""

import errno
import os
import resource
import signal
import sys
import traceback

from msgspec import Raw, msgpack

from hub.errors import UserError
from office.kit.child_main import limit_memory
from office.sessions.documents.content import Remark
from office.sessions.documents.rendering.messages import Answer, receive, send
from office.sessions.documents.rendering.tasks import Tasks

NOTHING = Raw(msgpack.encode(None))


def answer(tasks: Tasks, name: str, args: list[object]) -> Answer:
    try:
        return Answer(Raw(msgpack.encode(getattr(tasks, name)(*args))))
    except UserError as error:
        return Answer(NOTHING, Remark(error.reason, error.values))
    except MemoryError:
        return Answer(NOTHING, Remark("pipeline.too_big"))
    except Exception as fault:  # parsers raise all sorts over a broken file
        # The log gets the place of a fault, not its message, which may quote the file.
        traceback.print_tb(fault.__traceback__, limit=-1)
        full = isinstance(fault, OSError) and fault.errno in (errno.ENOSPC, errno.EDQUOT)
        return Answer(NOTHING, Remark("files.no_room" if full else "pipeline.damaged"))


def main(memory: int, seconds: int, source: int, result: int) -> None:
    """Limit this process, then answer tasks from stdin.

    `source` and `result` are file descriptors.
    """
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    limit_memory(memory)
    with open(source, "r+b", 0) as first, open(result, "r+b", 0) as second:
        tasks = Tasks(first, second)
        while asked := receive(sys.stdin.buffer):
            signal.alarm(2 * seconds)  # in case the worker is gone and can't end it
            send(sys.stdout.buffer, answer(tasks, *msgpack.decode(asked)))
            signal.alarm(0)


if __name__ == "__main__":
    os.environ["OMP_THREAD_LIMIT"] = "1"  # more threads make tesseract no faster
    try:
        main(*map(int, sys.argv[1:]))
    except BrokenPipeError:  # the worker has stopped; Python's own exit would flush and fail again
        os._exit(0)
