"""The first morning: delegates check in, those afar wait in the lobby, the chair is to open."""

import asyncio

from hub.app.operations import SubmitCommand
from hub.auth.service import Door
from hub.meeting.base import HALL, SECOND, CommandContext
from hub.meeting.kinds import AttendanceKind
from hub.meeting.people import Party
from hub.meeting.sitting.attendance import CheckIn, RecordAttendance
from hub.meeting.sitting.home import AttendFromHome
from nghitruong.demo import cast
from nghitruong.demo.afar.camera import Camera
from nghitruong.demo.afar.reels import reels_of
from nghitruong.demo.afar.screen import MediaScreen
from tests.pictures.council import CHAIR, CLERK, SECRETARY, plan, prepared
from tests.pictures.studio import Studio

SITTING = "B1"
LATE = {"vi": "HG013", "en": "HG015"}
AT_HOME = {"vi": cast.FIGURE_AT_HOME, "en": "HG043"}
EXCUSED = ("HG020", "HG054", "HG077")
OPERATOR = "DC02"
FACES = """count => [...document.querySelectorAll('.in-lobby .face video')]
  .filter((film) => film.videoWidth > 0 && film.currentTime > 0).length === count"""


def early() -> list[str]:
    """Return who has checked in before the scene begins."""
    away = {*LATE.values(), *AT_HOME.values(), *EXCUSED}
    return [
        one.id for one in plan().people if one.mandate and one.room == HALL and one.id not in away
    ]


def tell(send: SubmitCommand, now: int) -> None:
    """Three have leave, two attend from home, and the others came in the last twenty minutes."""
    do, _ = prepared(send, now)
    for person in AT_HOME.values():
        do(SECRETARY, AttendFromHome(person=person))
    kind = AttendanceKind.ABSENT_EXCUSED
    do(CLERK, RecordAttendance(sitting=SITTING, people=EXCUSED, kind=kind, reason="Đi công tác"))
    come = early()
    for place, person in enumerate(come):
        send(
            CommandContext(person, now - (len(come) - place) * 15 * SECOND),
            CheckIn(sitting=SITTING),
        )


async def play(studio: Studio) -> None:
    """Look at those who come, then at the desks that receive them."""
    await studio.tablets(early())
    tablets = await studio.screens(LATE, Door.SEAT, "/tablet")
    await tablets.say("tablet.check_in")
    await studio.take("tablet-check-in", tablets)
    await tablets.close()
    await _at_home(studio)
    clerks = await studio.screens(CLERK, Door.DESK, "/desk")
    await clerks.click(".top .fact.roll")
    await clerks.show(".side .ps")
    await studio.take("desk-attendance", clerks)
    await clerks.close()
    desks = await studio.screens(CHAIR, Door.DESK, "/desk")
    await desks.click(".top .who > b")  # a browser rings only once it was touched
    await desks.lose(".door .fact")
    await desks.show(".edge .gold:not(.wait):not(.lock)")
    await studio.take("desk-before", desks)
    await desks.close()
    await _lobby(studio)


async def _at_home(studio: Studio) -> None:
    homes = await studio.screens(AT_HOME, Door.SEAT, "/tablet")
    await homes.each(lambda one: one.page.context.grant_permissions(["camera", "microphone"]))
    await homes.each(lambda one: one.button("hybrid.join").click())
    await homes.show(".lobby-picture video")
    await homes.say("devices.verdict_good")
    await homes.say("devices.line_good")
    await studio.take("home-door", homes)
    await homes.close()


async def _lobby(studio: Studio) -> None:
    """A delegate at home and a remote room knock, while the hall's display is ready to sound."""
    wall = await studio.screen(studio.council.wall, Door.WALL, "/display", "vi")
    await wall.page.locator("body").click()
    knocking: dict[cast.Scene, tuple[MediaScreen, Party]] = {
        "home": (await studio.person(cast.FIGURE_AT_HOME), Party(person=cast.FIGURE_AT_HOME)),
        "room": (await studio.person(OPERATOR, door=Door.DESK), Party(room=cast.FIGURES_ROOM)),
    }
    for scene, (screen, party) in knocking.items():
        camera = Camera(screen, party, await asyncio.to_thread(reels_of, scene))
        studio.closing.callback(asyncio.create_task(camera.send()).cancel)
    desks = await studio.screens(SECRETARY, Door.DESK, "/desk")
    await desks.say("desk.door_waiting", count=len(knocking))
    await desks.click(".lobby-key")
    await desks.each(lambda one: one.page.wait_for_function(FACES, arg=len(knocking)))
    await desks.lose(".wall-trouble")
    await studio.take("desk-lobby", desks)
