"""Code that runs inside a child process. It imports little, so that limits apply early."""

import os
import resource
import sys
import traceback
from contextlib import suppress

from office.kit.priority import lower_priority

IDLE_SECONDS = 60.0


def limit_memory(size: int) -> None:
    """Limit this process's address space to `size` bytes, unless its limit is lower already."""
    hard_limit = resource.getrlimit(resource.RLIMIT_AS)[1]
    if hard_limit == resource.RLIM_INFINITY or hard_limit > size:
        with suppress(ValueError):  # not every system supports this limit
            resource.setrlimit(resource.RLIMIT_AS, (size, size))


def serve_calls(idle_seconds: float = IDLE_SECONDS) -> None:
    """Run each function that the parent sends on standard input, and send back its result.

    Return when the parent closes the pipe, or sends nothing for `idle_seconds`.
    """
    lower_priority()
    from multiprocessing.connection import Connection

    try:
        with Connection(os.dup(0)) as pipe:
            while pipe.poll(idle_seconds):
                function, args = pipe.recv()
                pipe.send_bytes(function(*args))
    except EOFError, ConnectionError, KeyboardInterrupt:
        return
    except Exception as error:
        # Log the traceback without the message, which may quote a PIN or a file.
        traceback.print_tb(error.__traceback__)
        sys.exit(type(error).__name__)


if __name__ == "__main__":
    serve_calls(*map(float, sys.argv[1:]))
