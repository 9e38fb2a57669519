"""What `test_in_browser.py` shares with other tests."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, BrowserContext, ConsoleMessage, Page

from hub.auth.service import Door
from hub.meeting.kinds import AttendanceKind, Form
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.questions import EnterQuestion
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.rooms import AddRoom
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.sessions.session.reading import read_session
from office.sessions.session.reading.commands import plan_of
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, people, plan
from tests.hub.web.in_browser_helpers import SIDEWAYS, SIZES, SMALL
from tests.office.secretariat import Secretariat
from tests.office.sessions.session.importing.views_helpers import session_file
from tests.support.browsing import faults, pictured_now
from tests.support.pace import PATIENCE_MS

ARTEFACTS = Path(__file__).resolve().parents[2] / "artefacts/office"
LOOKS = [("desktop", "light", "vi"), ("phone", "dark", "en")]
GOLD = """() => [...document.querySelectorAll('.key.gold')]
    .filter((key) => key.checkVisibility()).length"""


@pytest.fixture
def context(chromium: Browser, office: Secretariat) -> Iterator[BrowserContext]:
    made = chromium.new_context(base_url=office.hub.url, accept_downloads=True)
    made.set_default_timeout(PATIENCE_MS)
    complaints: list[str] = []
    made.on("console", lambda said: complaints.append(said.text) if wrong(said) else None)
    yield made
    made.close()
    assert complaints == []


def wrong(said: ConsoleMessage) -> bool:
    """Refused forms are no fault of ours."""
    return said.type == "error" and not said.text.endswith("400 (Bad Request)")


def signed_in(context: BrowserContext, office: Secretariat, person: str, *look: str) -> Page:
    # A second sign-in on one device would end the first, under the pages that are open.
    cookies = office.hub.cookies(person, Door.DESK, f"{person}-browser-{len(context.pages)}")
    size, theme, language = look or LOOKS[0]
    cookies |= {"nt-theme": theme, "nt-language": language}
    url = office.hub.url
    context.add_cookies(
        [{"name": key, "value": value, "url": url} for key, value in cookies.items()]
    )
    page = context.new_page()
    width, height = SIZES[size]
    page.set_viewport_size({"width": width, "height": height})
    return page


def look_at(page: Page, name: str) -> None:
    pictured_now(page, ARTEFACTS / f"{name}.png", full_page=True)
    assert faults(page) == [], name
    assert page.locator("[hidden]:visible").count() == 0, name
    assert page.evaluate(SIDEWAYS) <= 0, name
    assert page.evaluate(SMALL) == [], name
    assert page.evaluate(GOLD) <= 1, name


def counting(office: Secretariat) -> None:
    """Start on a sitting whose vote on paper waits for its count; everybody has a seat.

    Two groups are made, and a question form was handed in.
    """
    seats = plan_of(read_session(session_file()).plan).seats
    seated = plan(seats=seats, people=people())

    def opens(meeting: Meeting) -> OpenVote:
        return OpenVote(vote=meeting.rooms["hall"].vote or "")

    here = AttendanceKind.PRESENT
    office.opens(
        seated,
        (CLERK, AddRoom(id="to1", name="Tổ 1", kind="group", presiding="A4", groups=("G1",))),
        (CLERK, AddRoom(id="to2", name="Tổ 2", kind="group")),
        (CLERK, ListOfficeHolder(person="I1", office="Giám đốc", body="Sở Nông nghiệp")),
        (CLERK, EnterQuestion(person="A5", to="I1", topic="Kè", text="Khi nào?")),
        (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:60], kind=here)),
        (CHAIR, OpenSitting(sitting="B1")),
        (CHAIR, PrepareVote(title="Bầu Ủy viên Ủy ban nhân dân tỉnh", form=Form.PAPER)),
        (CHAIR, opens),
    )
