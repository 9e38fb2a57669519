"""A limit on processor time, which a busy machine does not use up."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager


class TooSlow(BaseException):
    """It is no `Exception`, so that no parser takes it for bad input."""


@contextmanager
def processor_limit(seconds: float = 5) -> Iterator[None]:
    """Raise `TooSlow` in a block that computes for longer. A long search can delay that."""
    signal.signal(signal.SIGPROF, _interrupt)
    signal.setitimer(signal.ITIMER_PROF, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)


def _interrupt(*_: object) -> None:
    raise TooSlow
