"""A member of the counting committee seals, votes and opens the box from the screen at home."""

import asyncio

import pytest

from hub.auth.service import Door
from hub.meeting.media.admission import Admit
from tests.delegate_ui import boxing
from tests.delegate_ui.conftest import Tablet
from tests.delegate_ui.look_helpers import looked_over
from tests.hub.verifiable.council import MEMBERS, PRESENT, QUESTION
from tests.hub.verifiable.room import a_room
from tests.media.at_home import reaches
from tests.media.machines import a_machine, allow_devices
from tests.media.screens.afar_helpers import entered
from tests.media.through_hub import a_hall

pytestmark = [pytest.mark.long, pytest.mark.timeout(180)]

AT_HOME, IN_HALL = "A84", MEMBERS[1:]


async def takes_part(room, tablet):
    await boxing.seal(room, [tablet], IN_HALL)
    await looked_over(tablet, "box-home-sealed")
    await boxing.open_vote(room)
    tracker = await boxing.choose(tablet, "for")
    await looked_over(tablet, "box-home-confirming")
    await boxing.cast(tablet)
    await room.cast()
    box = await boxing.close_vote(room)
    await room.turn(IN_HALL[:1])
    await boxing.at_step(tablet, "open")
    await looked_over(tablet, "box-home-open")
    assert await boxing.open_box(room, [tablet]) == {box["code"]}
    await tablet.key("Trở lại").click()
    assert await boxing.code_on(tablet) == tracker
    await looked_over(tablet, "box-home-receipt")


async def test_a_member_at_home_takes_every_step(tmp_path, bundled):
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine(camera=True) as home:
        people = {"members": (AT_HOME, *IN_HALL), "present": (*PRESENT, AT_HOME)}
        council = boxing.a_council(hall.hub, **people).enrolled(PRESENT)
        await asyncio.to_thread(hall.hub.start)
        page = await home.open(hall, "/tablet", AT_HOME, Door.SEAT)
        await allow_devices(page)
        await entered(page)
        await reaches(page, "waiting")
        async with a_room(council, PRESENT) as room:
            await room.desk.ask(Admit(people=(AT_HOME,)))
            council.vote_id = str((await room.desk.ask(QUESTION))["number"])
            await takes_part(room, Tablet(page))
