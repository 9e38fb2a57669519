"""The votes of the last morning: one on the tablets, and one by a show of hands."""

import asyncio
from collections.abc import Mapping
from typing import NamedTuple

from hub.auth.service import Door
from hub.catalogue import text
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import Choice, Form
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.room_hands import ReportHands
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo import cast
from nghitruong.demo.afar.screen import MediaScreen
from tests.chair_console.page import other, settled
from tests.pace import PATIENCE
from tests.pictures.council import CLERK, SECRETARY
from tests.pictures.shots import OVERVIEW
from tests.pictures.studio import Screen, Studio, Twins

SECONDS = 120  # a busy machine must have its pictures before the clock closes the vote
SLOW, NEVER = 7, 2  # so many have not pressed while the vote is open, and at its close
OPERATORS = ("DC01", "DC02")
DISSENT = {11: Choice.AGAINST, 23: Choice.ABSTAIN, 37: Choice.AGAINST, 48: Choice.ABSTAIN}


class Hall(NamedTuple):
    """The screens in the pictures; `chair` and the `others` act without a browser."""

    desks: Twins
    tablets: Twins
    walls: Twins
    chair: MediaScreen
    others: Mapping[str, MediaScreen]


async def _opened(studio: Studio, hall: Hall, item: str, form: Form) -> str:
    title = studio.council.meeting.items[item].title
    await hall.chair.ask(
        PrepareVote(title=title, item=item, about=THE_DRAFT, form=form, seconds=SECONDS)
    )
    await hall.chair.until(lambda parts: parts["vote"].get("stage") == "prepared", PATIENCE)
    vote: str = hall.chair.parts["vote"]["id"]
    await hall.chair.ask(OpenVote(vote=vote))
    return vote


async def on_tablets(studio: Studio, hall: Hall) -> None:
    """Prepare, open, close and declare the vote on the item under way."""
    await hall.desks.each(_prepare)
    await studio.take("desk-vote-prepare", hall.desks)
    await hall.desks.escape()
    await hall.desks.lose("dialog[open]")
    vote = await _opened(studio, hall, hall.chair.parts["agenda"]["under_way"], Form.NAMED)
    ballots = [
        (screen, CastBallot(vote=vote, choice=DISSENT.get(place, Choice.FOR)))
        for place, screen in enumerate(hall.others.values())
    ]
    slow = ballots[5::11][:SLOW]
    quick = [one for one in ballots if one not in slow]
    await asyncio.gather(*(screen.ask(ballot) for screen, ballot in quick))
    await hall.tablets.click(".ch.for")
    await _while_open(studio, hall, len(quick) + len(hall.tablets))
    await asyncio.gather(*(screen.ask(ballot) for screen, ballot in slow[NEVER:]))
    await hall.chair.ask(CloseVote(vote=vote))
    await hall.desks.say("words.declare")
    await studio.take("desk-vote-declare", hall.desks)
    await hall.chair.ask(DeclareResult(vote=vote))
    await hall.tablets.say("tablet.put_away")
    await studio.take("tablet-result", hall.tablets)
    await hall.walls.show(".w-verdict")
    await studio.take("wall-result", hall.walls)


async def _prepare(desk: Screen) -> None:
    await other(desk.page, text(desk.language, "desk.prepare_vote"))
    await desk.words("desk.how_taken").wait_for()


async def _while_open(studio: Studio, hall: Hall, pressed: int) -> None:
    await hall.desks.show(f".stage :text('{pressed}/')")
    await hall.walls.show(f".w-big:has-text('{pressed}')")
    await hall.tablets.say("words.ballot_recorded_hint")
    await studio.take(OVERVIEW.stem, (hall.walls[0], hall.desks[0], hall.tablets[0]))
    await studio.take("desk-vote-open", hall.desks)
    await studio.take("tablet-vote", hall.tablets)
    await studio.take("wall-vote", hall.walls)


async def by_hands(studio: Studio, hall: Hall) -> None:
    """Let the secretary enter the hands raised for the next draft, and see it declared."""
    agenda = studio.council.meeting.agenda
    done = hall.chair.parts["agenda"]["under_way"]
    item = agenda[agenda.index(done) + 1]
    await hall.chair.ask(StartItem(item=item))
    vote = await _opened(studio, hall, item, Form.HANDS)
    await _hands_afar(studio, hall, vote)
    in_favour = hall.chair.parts["vote"]["afar"]["in_hall"] - 3
    desks = await studio.screens(SECRETARY, Door.DESK, "/desk")
    await desks.each(lambda one: _count(one, (in_favour, 2, 1)))
    await studio.take("desk-hands", desks)
    secretary, clerk = await studio.person(SECRETARY, "desk"), await studio.person(CLERK, "desk")
    await desks.close()
    counted = EnterHands(vote=vote, in_favour=in_favour, against=2, abstain=1, hall_only=True)
    await secretary.ask(counted)
    await clerk.until(lambda parts: "entry" in parts["vote"], PATIENCE)
    await clerk.ask(ConfirmCount(vote=vote, entry=clerk.parts["vote"]["entry"]["id"]))
    await hall.chair.ask(DeclareResult(vote=vote))
    await hall.chair.ask(FinishItem(item=item))


async def _hands_afar(studio: Studio, hall: Hall, vote: str) -> None:
    """Those at home press for themselves, and each remote room's operator reports its hands."""
    for person in cast.AT_HOME:
        await hall.others[person].ask(CastBallot(vote=vote, choice=Choice.FOR))
    for person in OPERATORS:
        operator = await studio.person(person, door=Door.DESK)
        raised = operator.parts["own"]["hands_due"]
        await operator.ask(ReportHands(vote=vote, in_favour=raised, against=0, abstain=0))
    await hall.chair.until(
        lambda parts: len(parts["vote"].get("hands", ())) == len(OPERATORS), PATIENCE
    )


async def _count(desk: Screen, hands: tuple[int, int, int]) -> None:
    await settled(desk.page, text(desk.language, "desk.enter_count"))
    await desk.page.locator(".edge .gold").click()
    for place, count in enumerate(hands):
        await desk.page.locator("dialog .figures input").nth(place).fill(str(count))
