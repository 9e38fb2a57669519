"""The afternoon before the session: the office prepares, and the hall's devices are set up."""

from playwright.async_api import FilePayload

from hub.app.operations import SubmitCommand
from hub.auth.service import Door
from hub.meeting.sitting.discussion import group_rooms
from hub.meeting.sitting.group_rooms import members_of
from hub.meeting.sitting.rooms import AppointPresiding
from hub.meeting.sitting.summaries import AppointGroupSecretary
from nghitruong.demo.office.workbook import NAME, sample_xlsx
from tests.pictures.council import CLERK, SECRETARY, prepared
from tests.pictures.studio import Screen, Studio

OFFICE = {
    "office-today": "/office",
    "office-prepare": "{session}",
    "office-cards": "{session}/cards",
    "office-groups": "{session}/groups",
    "office-list": "/office/guests",
}


def tell(send: SubmitCommand, now: int) -> None:
    """The session is imported, and each group has somebody who leads and somebody who writes."""
    do, meeting = prepared(send, now)
    for room in group_rooms(meeting):
        leader, writer = members_of(meeting, room)[1:3]
        do(SECRETARY, AppointPresiding(room=room, to=leader))
        do(SECRETARY, AppointGroupSecretary(room=room, to=writer))


async def play(studio: Studio) -> None:
    """Go through the office's pages, then to a new tablet and a new display."""
    office = await studio.screens(CLERK, Door.DESK, "/office")
    for name, path in OFFICE.items():
        await office.go(path.format(session=studio.council.path))
        await studio.take(name, office)
    await office.go("/office/import")
    await office.each(_hand_in)
    await studio.take("office-import", office)
    tablets = await studio.screens("", Door.SEAT, "/sign-in")
    await tablets.each(lambda one: one.page.fill("#number", "12"))
    await studio.take("tablet-sign-in", tablets)
    walls = await studio.screens("", Door.WALL, "/pair")
    await walls.show(".six")
    await studio.take("wall-pairing", walls)


async def _hand_in(office: Screen) -> None:
    workbook = FilePayload(name=NAME, mimeType="", buffer=sample_xlsx())
    await office.page.set_input_files("#file", workbook)
    await office.page.locator("button.gold[form=hand-in]").click()
    await office.page.wait_for_url("**/office/import/*")
