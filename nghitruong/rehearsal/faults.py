"""What is broken on purpose while delegates vote, and how soon everything is whole again."""

import asyncio
import random
import time
from typing import TYPE_CHECKING

from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import ContinueVote
from nghitruong.rehearsal.crowd import Delegate, tablets_on
from nghitruong.rehearsal.notes import Strike, Struck, TabletsReturned
from nghitruong.rehearsal.sitting import TABLETS_PRESS_WITHIN, Hall

if TYPE_CHECKING:
    from nghitruong.rehearsal.process import HubProcess

PRESS_WITHIN = 4.0  # seconds: the strikes fall while some have pressed and some have not
CUT_AFTER, KILL_AFTER = 0.8, 2.4
CUT_SHARE, DEAF_SHARE = 3, 10  # one in so many
BACK_SECONDS = 15.0
LOOK_SECONDS = 0.5


async def broken_vote(hall: Hall, hub: HubProcess) -> None:
    """Hold a vote during which connections are cut, screens hang, and the hub is killed."""
    chance = random.Random(7)
    everybody = list(hall.crowd.delegates)
    vote = await hall.open_vote()
    deaf = chance.sample(everybody, max(1, len(everybody) // DEAF_SHARE))
    hearing = [entry for entry in everybody if entry not in deaf]
    for delegate in deaf:
        delegate.screen.stop_reading()
    async with asyncio.TaskGroup() as tasks:
        for delegate in hearing:
            tasks.create_task(_vote(hall, delegate, vote, chance.uniform(0, PRESS_WITHIN)))
        await _cut(hall, chance.sample(hearing, max(1, len(everybody) // CUT_SHARE)))
        await _kill(hall, hub, hearing, vote)
    await _wake(hall, deaf)
    async with asyncio.TaskGroup() as tasks:
        for delegate in deaf:
            tasks.create_task(_vote(hall, delegate, vote, 0))
    await hall.declare(vote)


async def _vote(hall: Hall, who: Delegate, vote: str, delay: float) -> None:
    await asyncio.sleep(delay)
    ballot = CastBallot(vote=vote, choice=hall.choice())
    hall.acknowledged(who, ballot, await who.ask(ballot))


async def _cut(hall: Hall, struck: list[Delegate]) -> None:
    """Tear connections off; they are back before the hub itself is struck."""
    await asyncio.sleep(CUT_AFTER)
    began = time.monotonic()
    for delegate in struck:
        delegate.here.clear()
        delegate.screen.cut()
    await _note(hall, Strike.CUT, struck, began)
    await asyncio.sleep(max(0, began + KILL_AFTER - CUT_AFTER - time.monotonic()))


async def _kill(hall: Hall, hub: HubProcess, hearing: list[Delegate], vote: str) -> None:
    """Kill the hub, start it again, and let the chair go on with the vote it finds interrupted."""
    began, tablets = time.monotonic(), set(tablets_on(hall.clerk))
    everybody = [*hearing, hall.chair, hall.clerk]
    for delegate in everybody:
        delegate.here.clear()
    await hub.kill()
    # The hub takes screens before it says that it is ready, so the watch starts first.
    watch = asyncio.create_task(_await_tablets_back(hall, tablets, everybody))
    try:
        await hub.start()
        await _note(hall, Strike.KILLED, everybody, began)
        await hall.chair_sees("vote", "interrupted_at")
        await hall.chair.ask(ContinueVote(vote=vote))
        await asyncio.wait_for(watch, 2 * BACK_SECONDS)
    finally:
        watch.cancel()
    if tablets:
        await asyncio.sleep(TABLETS_PRESS_WITHIN)


async def _await_tablets_back(hall: Hall, tablets: set[str], simulated: list[Delegate]) -> None:
    """Time the real tablets, from the moment at which the first simulated screen is back."""
    if not tablets:
        return
    returns = [asyncio.create_task(delegate.here.wait()) for delegate in simulated]
    try:
        await asyncio.wait(returns, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for waiting in returns:
            waiting.cancel()
    began, back = time.monotonic(), dict[str, float]()
    while len(back) < len(tablets) and time.monotonic() < began + BACK_SECONDS:
        await hall.clerk.screen.change(LOOK_SECONDS)
        for tablet in tablets.intersection(
            tablets_on(hall.clerk) if hall.clerk.here.is_set() else ()
        ):
            back.setdefault(tablet, round(time.monotonic() - began, 3))
    at = hall.notebook.since(began)
    hall.notebook.write(TabletsReturned(at=at, tablets=len(tablets), seconds=tuple(back.values())))


async def _wake(hall: Hall, deaf: list[Delegate]) -> None:
    """Let the screens that hung read again: what they find is a socket long dead."""
    began = time.monotonic()
    for delegate in deaf:
        delegate.here.clear()
        delegate.screen.read_again()
    await _note(hall, Strike.DEAF, deaf, began)


async def _note(hall: Hall, strike: Strike, struck: list[Delegate], began: float) -> None:
    late = await hall.crowd.all_here(struck, BACK_SECONDS)
    hall.notebook.write(
        Struck(
            at=hall.notebook.since(began),
            strike=strike,
            struck=len(struck),
            back=len(struck) - late,
            seconds=round(time.monotonic() - began, 3),
        )
    )
