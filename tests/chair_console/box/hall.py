"""The chair's desk and the wall in browsers, among the simulated devices of a council."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass

from msgspec.structs import replace
from playwright.async_api import Page

from tests.chair_console.chamber import Chamber
from tests.chair_console.page import picture, press_gold, sound
from tests.delegate_ui.sitting import name_of
from tests.delegate_ui.wire import Wire
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, people, plan
from tests.hub.verifiable.council import MEMBERS, Council
from tests.hub.verifiable.room import Room, a_room
from tests.room_display.conftest import Chamber as Walls
from tests.room_display.measuring import readable

NAMES = {who: name_of(place) for place, who in enumerate(DELEGATES)}


def a_council(hub, size=85, members=MEMBERS):
    seated = (one for one in people() if one.id in (*DELEGATES[:size], CLERK))
    named = (replace(one, name=NAMES.get(one.id, one.name)) for one in seated)
    return Council(hub, members, DELEGATES[:size], plan(people=tuple(named)))


@dataclass
class Hall:
    room: Room
    desk: Page
    wall: Page
    origin: str

    async def shows(self, words):
        await self.wall.locator(".layer:last-child").get_by_text(words).first.wait_for()

    async def gold(self, words, answer=None):
        await press_gold(self.desk, words)
        if answer:
            await self.answer(answer)

    async def answer(self, words):
        await self.desk.get_by_role("dialog").get_by_role("button", name=words, exact=True).click()
        await self.desk.get_by_role("dialog").wait_for(state="detached")

    async def seen(self, name, desk, wall):
        """Wait for these words on both screens, and check that all on them can be read."""
        await self.desk.locator(".middle, .right, .edge").get_by_text(desk).first.wait_for()
        await self.shows(wall)
        await picture(self.wall, f"box-{name}-wall")
        await sound(self.desk, f"box-{name}-desk")
        await readable(self.wall)


@asynccontextmanager
async def a_hall(sitting, browser, theme="light"):
    """The wall comes by another address than the public one, as it does on the hub's machine."""
    hub = sitting.hub
    async with AsyncExitStack() as closing:
        desks, walls = Chamber(hub, browser, closing), Walls(hub, browser, closing)
        desks.wire = await closing.enter_async_context(Wire(hub.port))
        hub.environment["NGHITRUONG_ORIGINS"] = f"{desks.wire.url},{hub.url}"
        await asyncio.to_thread(hub.start)
        desk = await desks.desk(CHAIR, theme=theme)
        wall = await walls.wall(query="?theme=light" if theme == "dark" else "")
        room = await closing.enter_async_context(a_room(sitting))
        yield Hall(room, desk, wall, desks.wire.url)
