"""What is due when: a vote's clock runs out by an ordinary command of the hub, asked on time."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

from hub.clock import asleep
from hub.meeting.base import SECOND
from hub.meeting.deadlines import Due, deadline

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from hub.clock import Ticking
    from hub.meeting.state.meeting import Meeting

LONGEST_WAIT = ASK_AGAIN_SECONDS = 1.0  # a machine that has slept wakes up in the middle of a wait


async def keep_time(
    clock: Ticking,
    meeting: Callable[[], Meeting],
    changed: asyncio.Event,
    ask: Callable[[Due, bool], Awaitable[None]],
) -> None:
    """Ask for what is due when it is due, until cancelled; `changed` says that the meeting has.

    The command's id derives from what it ends, so that several hubs asking end it once. With it is
    told whether the machine was asleep when it became due.
    """
    while True:
        changed.clear()
        due, slept = deadline(meeting()), asleep()
        if due is None:
            await changed.wait()
        elif not await _changes(changed, (due.at - clock.now()) / SECOND) and clock.now() >= due.at:
            await ask(due, asleep() - slept > SECOND)
            await _changes(changed, ASK_AGAIN_SECONDS)


async def _changes(changed: asyncio.Event, seconds: float) -> bool:
    """Wait so long, a second at most; say whether the meeting has changed meanwhile."""
    try:
        async with asyncio.timeout(max(0.0, min(seconds, LONGEST_WAIT))):
            await changed.wait()
    except TimeoutError:
        return False
    return True
