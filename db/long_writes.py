"""Warns of a transaction that held the write lock for so long that others will have noticed."""

import logging
import sys
import traceback
from time import monotonic

LIMIT_SECONDS = 1.0
_WRAPPERS = ("db.engine", __name__, "contextlib", "office.kit.changes")

log = logging.getLogger(__name__)
log.addHandler(logging.NullHandler())  # a command has no log, and must not print this instead


def warn_if_long(began: float) -> None:
    """Log the function whose transaction took the lock at `began`, if it was over the limit."""
    if (seconds := monotonic() - began) > LIMIT_SECONDS:
        log.warning("%s held the database's write lock for %.1f s", _caller(), seconds)


def _caller() -> str:
    for frame, _ in traceback.walk_stack(sys._getframe()):
        if (module := frame.f_globals["__name__"]) not in _WRAPPERS:
            return f"{module}.{frame.f_code.co_qualname}"
    return "?"
