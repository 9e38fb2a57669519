"""Submit a command from the hub when a deadline passes, such as the end of a vote.

`hub/meeting/deadlines.py` says what is due. The command's id is derived from the deadline, so it is
decided once. A hub that starts during a vote stops the vote's clock, and lets the chair choose.
"""

import asyncio
from collections.abc import Awaitable, Callable

from hub.clock import TimeSource
from hub.meeting.base import SECOND, Command
from hub.meeting.deadlines import Due

MAX_WAIT_SECONDS = RETRY_SECONDS = 1.0  # short, because the machine may suspend during a wait


async def run_timers(
    clock: TimeSource,
    next_due: Callable[[], Due | None],
    changed: asyncio.Event,
    submit: Callable[[str, Command], Awaitable[object]],
) -> None:
    """Submit each command when it is due, until cancelled. `changed` signals a new state.

    The command's id derives from what it ends, so it takes effect once even with several hubs.
    """
    while True:
        changed.clear()
        due = next_due()
        if due is None:
            await changed.wait()
        elif (
            not await _wait_for_change(changed, (due.at - clock.now()) / SECOND)
            and clock.now() >= due.at
        ):
            await submit(due.command_id, due.command)
            await _wait_for_change(changed, RETRY_SECONDS)


async def _wait_for_change(changed: asyncio.Event, seconds: float) -> bool:
    """Wait for a change for up to `seconds`, one at most. Return whether there was one."""
    try:
        async with asyncio.timeout(max(0.0, min(seconds, MAX_WAIT_SECONDS))):
            await changed.wait()
    except TimeoutError:
        return False
    return True
