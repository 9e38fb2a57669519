"""Stops a presentation whose version is no longer issued to all, whichever process changed that."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import TYPE_CHECKING

from hub.meeting.base import HUB_ACTOR, Asked, Refused
from hub.meeting.deadlines import derived_id
from hub.meeting.sitting.presenting import StopPresenting
from office.documents.presenting.presentable import is_presentable

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Engine

    from hub.app.live import LiveMeeting
    from hub.keeper import Keeper

LOOK_SECONDS = 1.0


async def watch_presented(office: Engine, meetings: Mapping[int, LiveMeeting]) -> None:
    """Look until cancelled; the office is asked only while something is presented."""
    while True:
        await asyncio.sleep(LOOK_SECONDS)
        for live in list(meetings.values()):
            await _look(office, live.keeper)


async def _look(office: Engine, keeper: Keeper) -> None:
    for room, one in keeper.meeting.presentations.items():
        if await asyncio.to_thread(is_presentable, office, keeper.number, one.version):
            continue
        asked = Asked(HUB_ACTOR, keeper.clock.now())
        stop = StopPresenting(room=room, presentation=one.id)
        with suppress(Refused):  # it has ended meanwhile, or the next look asks again
            await keeper.hear(asked, derived_id("unpresentable", one.id, one.version), stop)
