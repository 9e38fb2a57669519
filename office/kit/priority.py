"""Lowers the priority of the office's processes, so that the hub goes first."""

import os
from contextlib import suppress

NICE = 10  # at 19, a busy machine would leave too little to read a small file in time


def lower_priority() -> None:
    """Yield the processor to the hub, and be ended before it on a machine short of memory."""
    os.nice(NICE)
    with suppress(OSError), open("/proc/self/oom_score_adj", "wb") as score:
        score.write(b"1000")


def use_batch_scheduling() -> None:
    """Use batch scheduling, where the system has it.

    A thread that wakes then waits for its turn, and interrupts neither the hub nor its siblings.
    """
    if hasattr(os, "SCHED_BATCH"):
        with suppress(OSError):
            os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
