"""All simulated delegates of a demonstration: ordinary socket clients in a process of their own."""

import asyncio
import random
import sys
from contextlib import suppress

import msgspec
from websockets.exceptions import WebSocketException

from hub.meeting.base import Command
from hub.meeting.media.admission import Admit
from hub.meeting.people import Party
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.sitting.home import AttendFromHome
from hub.settings import raise_descriptor_limit
from nghitruong.demo.afar.camera import Camera
from nghitruong.demo.afar.reels import reels_of
from nghitruong.demo.afar.screen import MediaScreen
from nghitruong.demo.box.tablet import BoxTablet
from nghitruong.demo.delegate import SEEN_AGAIN_SECONDS, SimulatedDelegate, SimulatedOperator
from nghitruong.demo.orders import Actor, Cookies, Feed, Orders
from nghitruong.demo.screen import Refusal, SocketScreen, Unanswered

AGAIN_SECONDS = (0.5, 3.0)
RECORDED_SECONDS = 30 * 60
AWAY = (OSError, WebSocketException, Unanswered)


async def simulate(orders: Orders) -> None:
    """Let everybody live until cancelled."""
    for person in orders.going_home:
        with suppress(*AWAY):
            await _ask_clerk(orders, AttendFromHome(person=person))
    async with asyncio.TaskGroup() as tasks:
        for actor in orders.actors:
            tasks.create_task(_attend(orders, actor), name=actor.person)
        if any(actor.feed for actor in orders.actors):
            tasks.create_task(_spare_the_disk(orders))


async def _spare_the_disk(orders: Orders) -> None:
    """Drawn cameras never tire: left running, their recording would fill the disk."""
    await asyncio.sleep(RECORDED_SECONDS)
    while True:
        if await _ask_chair_to_stop(orders):
            return
        await asyncio.sleep(SEEN_AGAIN_SECONDS)


async def _ask_chair_to_stop(orders: Orders) -> bool:
    with suppress(*AWAY):
        async with _desk(orders, orders.chair) as desk:
            return await stop_recording(desk, orders.why_unrecorded)
    return False


async def stop_recording(desk: SocketScreen, reason: str) -> bool:
    """Switch the recording off at the chair's desk; False if that has to wait for a vote."""
    try:
        await desk.ask(ChangeSettings(changes={"record_sittings": False}, reason=reason))
    except Refusal as error:
        return error.reason != "vote_open"
    return True


async def _attend(orders: Orders, actor: Actor) -> None:
    chance = random.Random(actor.person)  # everybody has habits of their own
    habits = (SimulatedDelegate if actor.delegate else SimulatedOperator)(actor.person, chance)
    pace = random.Random(actor.person).uniform(0.8, 2)
    box = BoxTablet(actor.person, habits.voter, orders.session, pace)
    while True:
        screen = MediaScreen(f"{orders.url}?screen={actor.screen}", actor.cookies, orders.origin)
        try:
            async with screen, asyncio.TaskGroup() as tasks:
                if actor.screen == "tablet":
                    tasks.create_task(habits.live(screen))
                    tasks.create_task(box.live(screen))
                if actor.feed:
                    tasks.create_task(_film(screen, actor.feed))
                if actor.feed and actor.feed.scene != "hall":
                    tasks.create_task(_enter(orders, screen, actor.feed.party))
        except* AWAY:
            pass  # the hub is away: come again, as a tablet does
        await asyncio.sleep(chance.uniform(*AGAIN_SECONDS))


async def _film(screen: MediaScreen, feed: Feed) -> None:
    await Camera(screen, feed.party, await asyncio.to_thread(reels_of, feed.scene)).live()


async def _enter(orders: Orders, screen: SocketScreen, party: Party) -> None:
    """Be let in once in each sitting: whom a visitor sends out stays in the lobby."""
    entered = None
    while not screen.closed.is_set():
        parts = screen.parts
        sitting = parts.get("attendance", {}).get("sitting")
        if sitting != entered and parts.get("session", {}).get("simulation"):
            entered = sitting
            await _ask_clerk(orders, admit_command(party))
        await screen.change(SEEN_AGAIN_SECONDS)


def admit_command(party: Party) -> Admit:
    """Return the command that lets a person or a room in."""
    return Admit(places=(party.room,)) if party.room else Admit(people=(party.person,))


def _desk(orders: Orders, cookies: Cookies) -> SocketScreen:
    return SocketScreen(f"{orders.url}?screen=desk", cookies, orders.origin)


async def _ask_clerk(orders: Orders, command: Command) -> None:
    async with _desk(orders, orders.clerk) as desk:
        with suppress(Refusal):  # it is so already
            await desk.ask(command)


def main() -> None:
    """Read the orders from the standard input; its end is ours, so nobody outlives the hub."""
    raise_descriptor_limit()
    line = sys.stdin.readline()
    if not line.endswith("\n"):  # the hub ended before giving orders, and says why itself
        return
    orders = msgspec.json.decode(line, type=Orders)

    async def until_the_end() -> None:
        task = asyncio.create_task(simulate(orders))
        await asyncio.to_thread(sys.stdin.read)
        task.cancel()

    asyncio.run(until_the_end())


if __name__ == "__main__":
    main()
