"""Lowers the priority of the office's processes, so that the hub goes first."""

import os
from contextlib import suppress

NICE = 10  # at 19, a busy machine would leave too little to read a small file in time


def lower_priority() -> None:
    """Yield the processor to the hub, and be ended before it on a machine short of memory."""
    os.nice(NICE)
    # A container may mount /proc read-only.
    with suppress(OSError), open("/proc/self/oom_score_adj", "wb") as score:
        score.write(b"1000")


def use_batch_scheduling() -> None:
    """Use batch scheduling.

    A thread that wakes then waits for its turn, and interrupts neither the hub nor its siblings.
    """
    os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
