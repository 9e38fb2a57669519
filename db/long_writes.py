"""Warns of a transaction that held the write lock for so long that others will have noticed."""

import logging
import sys
import traceback
from inspect import CO_GENERATOR
from time import monotonic

LIMIT_SECONDS = 1.0

log = logging.getLogger(__name__)
log.addHandler(logging.NullHandler())  # a command has no log, and must not print this instead


def warn_if_long(began: float) -> None:
    """Log the function whose transaction took the lock at `began`, if it was over the limit."""
    if (seconds := monotonic() - began) > LIMIT_SECONDS:
        log.warning("%s held the database's write lock for %.1f s", _caller(), seconds)


def _caller() -> str:
    """Return the name of the nearest function that is no context manager."""
    for frame, _ in traceback.walk_stack(sys._getframe()):
        module, code = frame.f_globals.get("__name__"), frame.f_code
        if module not in (__name__, "contextlib") and not code.co_flags & CO_GENERATOR:
            return f"{module}.{code.co_qualname}"
    return "?"
