"""What `test_home.py` shares with other tests."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from msgspec.structs import replace
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.registration import OpenRegistration
from tests.delegate_ui.sitting import (
    CHAIR,
    DISCUSSION,
    OPERATOR,
    REMOTE,
    SITTING,
    council,
)
from tests.media.at_home import reaches
from tests.media.machines import Machine, allow_devices
from tests.media.screens.afar_helpers import entered
from tests.media.through_hub import Hall, a_hall

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(240),
    pytest.mark.usefixtures("bundled", "loopback"),
]
NEIGHBOURS = tuple(f"D{number}" for number in range(70, 76))
LONG = "Công Tằng Tôn Nữ Nguyễn Hoàng Phương Thảo"


@pytest.fixture
async def hall(tmp_path: Path) -> AsyncIterator[Hall]:
    """A discussion under way; seven delegates with long names are at home."""
    planned, afar = council(quorum_needed=False), (REMOTE, *NEIGHBOURS)
    people = tuple(
        replace(one, name=f"{one.id} {LONG}", room="ks", seat=None) if one.id in afar else one
        for one in planned.people
        if one.id != OPERATOR
    )
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall:
        yield await hall.opens(
            replace(planned, people=people),
            (CHAIR, OpenSitting(sitting=SITTING)),
            *((who, CheckIn(sitting=SITTING)) for who in afar),
            (CHAIR, StartItem(item=DISCUSSION)),
            (CHAIR, OpenRegistration()),
        )


async def at_the_door(machine: Machine, hall: Hall) -> Page:
    page = await machine.open(hall, "/tablet", REMOTE, Door.SEAT)
    await allow_devices(page)
    await entered(page)
    await reaches(page, "waiting")
    return page
