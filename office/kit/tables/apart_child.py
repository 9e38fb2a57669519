"""The process that `apart` starts: one pickled call comes in, one pickled answer goes out."""

from __future__ import annotations

import gc
import pickle
import resource
import signal
import sys
import traceback
from contextlib import redirect_stdout, suppress

from office.kit.priority import lower_priority


def _restrain(memory: int, seconds: int) -> None:
    lower_priority()
    with suppress(ValueError):  # the machine's own bound is lower already
        resource.setrlimit(resource.RLIMIT_AS, (memory, memory))
    # In case the hub is gone and cannot end it.
    signal.alarm(2 * seconds)
    # Nearly all that is read lives to the end; looking for garbage in it only takes time.
    gc.set_threshold(200_000)


def _answer(memory: int) -> bytes:
    # Only now, so that loading them has low priority too.
    from office.kit.tables.limits import MB
    from office.kit.tables.problems import Unreadable

    try:
        with suppress(MemoryError), redirect_stdout(sys.stderr):
            function, args = pickle.load(sys.stdin.buffer)
            return pickle.dumps(function(*args))
    except Unreadable as refusal:
        return pickle.dumps(refusal)
    except Exception as fault:
        # The log gets the place of a fault, not its message, which may quote the file.
        traceback.print_tb(fault.__traceback__)
        sys.exit(type(fault).__name__)
    return pickle.dumps(Unreadable("office.import.file_memory", limit=memory // MB))


def main(memory: int, seconds: int) -> None:
    _restrain(memory, seconds)
    sys.stdout.buffer.write(_answer(memory))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
