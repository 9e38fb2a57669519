"""Which sessions a hub serves."""

import asyncio
from pathlib import Path

from hub import settings
from hub.app.operations import create_session
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.sitting.session import PlanSession
from nghitruong.app.application import Application
from tests.hub.meeting.sentences import plan


async def test_a_session_that_is_found_twice_at_once_is_served_once(tmp_path: Path) -> None:
    house = Application(settings.load(tmp_path, {}, host="127.0.0.1", tls=False))
    try:
        asked = CommandContext(HUB_ACTOR, house.clock.now())
        made = create_session(house.engine, lambda ask: ask(asked, PlanSession(plan=plan())))
        one, two = await asyncio.gather(house.add(made.number), house.add(made.number))
        assert one is two
        assert house.meetings == {made.number: one}
    finally:
        house.close()
