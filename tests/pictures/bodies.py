"""A committee meets around one laptop, and a clerk starts a video call."""

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.session import OpenSitting
from office.sessions.meetings.operations import SITTING
from tests.pictures import eve
from tests.pictures.council import CLERK, OTHER_CLERK

tell = eve.tell

OPINION = "Đề nghị bổ sung số liệu về các vụ việc tồn đọng trên ba năm."


async def play(studio):
    await _call(studio)
    number = studio.council.planned_meeting
    meeting = studio.council.read(number)
    members = [person.id for person in meeting.people.values() if person.mandate]
    head = meeting.rooms[HALL].presiding
    chair = await studio.person(head, "desk", session=number)
    item = meeting.agenda[0]
    await chair.ask(OpenSitting(sitting=SITTING))
    for member in members:
        await (await studio.person(member, session=number)).ask(CheckIn(sitting=SITTING))
    await chair.ask(StartItem(item=item))
    await chair.ask(WriteNote(item=item, text=OPINION, speaker=members[1]))
    desks = await studio.screens(head, Door.DESK, f"/desk?session={number}")
    await desks.show(f":text('{OPINION}')")
    await studio.take("small-meetings", desks)


async def _call(studio):
    clerks = await studio.screens({"vi": CLERK, "en": OTHER_CLERK}, Door.DESK, "/office/meet-now")
    await clerks.each(lambda clerk: clerk.page.context.grant_permissions(["camera", "microphone"]))
    await clerks.each(lambda clerk: clerk.button("calls.start").click())
    await clerks.say("call.link")
    playing = "() => document.querySelector('video')?.videoWidth > 0"
    await clerks.each(lambda clerk: clerk.page.wait_for_function(playing))
    await studio.take("online", clerks)
    await clerks.close()
