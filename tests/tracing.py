"""Coverage is not measured of work that only repeats what other tests cover."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps


@contextmanager
def without_coverage() -> Iterator[None]:
    """Stop tracing this thread for the block; not where the product is among the callers."""
    tracing = sys.gettrace()
    sys.settrace(None)
    try:
        yield
    finally:
        sys.settrace(tracing)


def untraced[**Given, Result](function: Callable[Given, Result]) -> Callable[Given, Result]:
    """Return a function whose calls are not traced, whoever makes them.

    Tracing stops and goes on in one frame. With a context manager the tracer misses a return,
    and counts the lines of each caller for another file.
    """

    @wraps(function)
    def call(*args: Given.args, **named: Given.kwargs) -> Result:
        tracing = sys.gettrace()
        sys.settrace(None)
        try:
            return function(*args, **named)
        finally:
            sys.settrace(tracing)

    return call
