"""The last morning: a draft is discussed and adopted, hands are counted, the council rests."""

import asyncio

from hub.app.operations import SubmitCommand
from hub.auth.service import Door
from hub.meeting.base import HALL, Command, CommandContext
from hub.meeting.kinds import AttendanceKind, SeriesKind
from hub.meeting.sitting.sittings import ResumeSitting
from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.speaking.speakers import AskToSpeak, WithdrawRequest
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.series import PrepareSeries, TakeOut
from hub.wire import Signal
from nghitruong.demo.decisions import load_decisions as left
from nghitruong.demo.story import MINUTE, Story
from tests.pictures import voting
from tests.pictures.council import CHAIR, CLERK, TECHNICIAN, plan
from tests.pictures.studio import Studio
from tests.pictures.voting import Hall

SITTING = "B5"
AT_TABLETS = {"vi": "HG013", "en": "HG015"}
LOW_BATTERY = "HG024"
HERE = (AttendanceKind.PRESENT, AttendanceKind.ONLINE)


def tell(send: SubmitCommand, now: int) -> None:
    """The demonstration's story; then a delegate in the hall has spoken for a minute."""
    told: list[Meeting] = []

    def noting(asked: CommandContext, command: Command) -> Meeting:
        if not _is_special(command):
            told[:] = [send(asked, command)]
        return told[0]

    def do(who: str, command: Command) -> None:
        noting(CommandContext(who, now - MINUTE), command)

    Story(plan(), now - MINUTE).tell(noting)
    for request in told[0].rooms[HALL].queue[1:]:  # no camera plays here
        do(told[0].requests[request].person, WithdrawRequest(request=request))
    for person in (*AT_TABLETS.values(), "HG028"):
        do(person, AskToSpeak())


def _is_special(command: Command) -> bool:
    """What the demonstration leaves for its visitors to try would crowd an ordinary sitting."""
    common_list = isinstance(command, PrepareSeries) and command.kind is SeriesKind.CONSENT
    waiting = isinstance(command, ProposeAmendment) and command.text == left().amendment.text
    return common_list or waiting or isinstance(command, TakeOut)


async def play(studio: Studio) -> None:
    """Go through the sitting as the chair does, then to the office and the technician."""
    await asyncio.to_thread(studio.council.back_up)
    hall = await _seated(studio)
    await _speaking(studio, hall)
    await voting.on_tablets(studio, hall)
    await _spare_browsers(studio, hall)
    await voting.by_hands(studio, hall)
    await _resting(studio, hall)
    await _office(studio)
    await _watch(studio, hall)


async def _seated(studio: Studio) -> Hall:
    council = studio.council
    present = [who for who, one in council.meeting.attendance[SITTING].items() if one.kind in HERE]
    others = await studio.tablets(who for who in present if who not in AT_TABLETS.values())
    desks, tablets, walls = await asyncio.gather(
        studio.screens(CHAIR, Door.DESK, "/desk"),
        studio.screens(AT_TABLETS, Door.SEAT, "/tablet"),
        studio.screens(council.wall, Door.WALL, "/display?lang={language}"),
    )
    await walls.click("body")  # a browser sounds only once it was touched
    await desks.click(".top .who > b")
    await desks.lose(".door .fact")
    return Hall(desks, tablets, walls, await studio.person(CHAIR, "desk"), others)


async def _speaking(studio: Studio, hall: Hall) -> None:
    await hall.desks.show(".stage .drum")
    await studio.take("desk-speaking", hall.desks)
    await hall.tablets.say("tablet.withdraw")
    await studio.take("tablet-floor", hall.tablets)
    await hall.walls.show(".w-name")
    await studio.take("wall-speaker", hall.walls)
    await hall.desks.click(".edge .menu > button")
    await hall.desks.click(".others .group:nth-of-type(3)")
    await hall.desks.show(".others .listed")
    await studio.take("desk-menu", hall.desks)
    await hall.desks.escape()
    await hall.chair.ask(EndSpeech(speech=hall.chair.parts["floor"]["speech"]["id"]))


async def _spare_browsers(studio: Studio, hall: Hall) -> None:
    """Tablets and walls are in no more pictures; they stay connected, or they would be missed."""
    await studio.tablets(AT_TABLETS.values())
    await studio.person(studio.council.wall, "hall")
    await hall.tablets.close()
    await hall.walls.close()


async def _resting(studio: Studio, hall: Hall) -> None:
    await hall.desks[0].button("desk.suspend").click()
    await hall.desks.say("desk.break_longer", minutes=5)
    await studio.take("desk-break", hall.desks)
    await hall.chair.ask(ResumeSitting(sitting=SITTING))
    await hall.desks.each(lambda one: one.button("desk.suspend").wait_for())
    await hall.desks.each(lambda one: one.button("words.other_acts").click())
    await hall.desks.click(".others .last button")
    await hall.desks.show("dialog.closing")
    await studio.take("desk-close", hall.desks)
    await hall.desks.close()


async def _office(studio: Studio) -> None:
    office = await studio.screens(CLERK, Door.DESK, "/office")
    for page in ("paper", "questioning"):
        await office.go(f"{studio.council.path}/{page}")
        await studio.take(f"office-{page}", office)


async def _watch(studio: Studio, hall: Hall) -> None:
    """All is well, but one tablet's battery runs low."""
    await hall.others[LOW_BATTERY].tell(Signal(trip=12, battery=14, charging=False))
    watch = await studio.screens(TECHNICIAN, Door.DESK, "/watch")
    await watch.show(f"#troubled tr:has-text('{studio.council.meeting.people[LOW_BATTERY].name}')")
    await watch.lose("#troubled tbody tr:nth-child(2)")
    await studio.take("watch", watch)
