"""Stops a presentation whose version is no longer issued to all, whichever process changed that."""

import asyncio
from collections.abc import Mapping
from contextlib import suppress

from sqlalchemy import Engine

from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.deadlines import derived_id
from hub.meeting.sitting.presentations import StopPresenting
from hub.processor import MeetingProcessor
from nghitruong.app.live import LiveMeeting
from office.sessions.documents.presenting.presentable import is_presentable

POLL_SECONDS = 1.0


async def monitor_presentations(office: Engine, meetings: Mapping[int, LiveMeeting]) -> None:
    """Poll until cancelled. The office is queried only during a presentation."""
    while True:
        await asyncio.sleep(POLL_SECONDS)
        for live in list(meetings.values()):
            await _stop_withdrawn(office, live.processor)


async def _stop_withdrawn(office: Engine, processor: MeetingProcessor) -> None:
    for room, presentation in processor.meeting.presentations.items():
        if await asyncio.to_thread(is_presentable, office, processor.number, presentation.version):
            continue
        context = CommandContext(HUB_ACTOR, processor.clock.now())
        stop = StopPresenting(room=room, presentation=presentation.id)
        with suppress(UserError):  # it has already ended, or the next poll retries
            await processor.execute(
                context, derived_id("unpresentable", presentation.id, presentation.version), stop
            )
