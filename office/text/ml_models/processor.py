"""Whether this PC's processor can run the models."""

import signal
import sys
from functools import cache
from subprocess import DEVNULL

from hub.errors import UserError
from office.kit.processes import ChildTimeout, python_environment, start_child, time_limit

TRIAL_SECONDS = 30.0
REFUSED = 3  # the trial's exit status if NumPy's own check of the processor raises
_TRIAL = f"""
import resource
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
try:
    import numpy
except RuntimeError:
    raise SystemExit({REFUSED})
"""


@cache
def processor_is_too_old() -> bool:
    """Return whether this processor lacks x86-64-v2, which NumPy needs.

    NumPy is tried in a child process, since importing it may kill the importer.
    """
    environment = python_environment() | {"OPENBLAS_NUM_THREADS": "1"}
    try:
        with (
            start_child([sys.executable, "-P", "-c", _TRIAL], environment, stdin=DEVNULL) as child,
            time_limit(child, TRIAL_SECONDS),
        ):
            return child.process.wait() in (REFUSED, -signal.SIGILL)
    except ChildTimeout, OSError:  # a busy machine says nothing about its processor
        return False


def require_processor() -> None:
    """Raise `UserError` if no model can run on this PC."""
    if processor_is_too_old():
        raise UserError("ml_models.old_processor")
