"""What `test_lobby_bell.py` shares with other tests."""

from pathlib import Path

from playwright.async_api import Page

from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.sitting.session import OpenSitting
from tests.delegate_ui.sitting import CHAIR, DELEGATES, SECRETARY, SITTING, council
from tests.media.through_hub import Hall
from tests.support.browsing import grave, pictured

ARTEFACTS = Path(__file__).resolve().parents[3] / "artefacts/door"


async def sitting(hall: Hall, *at_home: str) -> None:
    come = RecordAttendance(sitting=SITTING, people=DELEGATES[:80], kind=AttendanceKind.PRESENT)
    moves = ((SECRETARY, AttendFromHome(person=who)) for who in at_home)
    await hall.opens(council(), (SECRETARY, come), *moves, (CHAIR, OpenSitting(sitting=SITTING)))


async def looks_right(page: Page, name: str) -> None:
    await pictured(page, ARTEFACTS / f"{name}.png")
    assert await grave(page) == []
