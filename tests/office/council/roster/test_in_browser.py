"""Every page of the roster, from the proposal to the update of a session."""

from datetime import date

import pytest
from msgspec.structs import replace
from playwright.sync_api import expect

from hub.auth.service import Door
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from office.sessions.session.reading import read_session
from office.sessions.session.reading.commands import plan_of
from tests.hub.meeting.sentences import CHAIR, CLERK, people
from tests.office.council.roster.in_office_helpers import enter
from tests.office.council.roster.lists import FIRST, ROSTER, SECOND
from tests.office.in_browser_helpers import ARTEFACTS, LOOKS, look_at, signed_in
from tests.office.sessions.members.council import SIX, council
from tests.office.sessions.session.importing.in_browser_helpers import press
from tests.office.sessions.session.importing.lists import PROGRAMME
from tests.support.browsing import faults, pictured_now
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = [pytest.mark.long, pytest.mark.timeout(180)]


@pytest.mark.parametrize("look", [LOOKS[0], pytest.param(LOOKS[1], marks=pytest.mark.soak)])
def test_a_clerk_confirms_imports_edits_and_updates(chromium, office, look):
    plan = plan_of(read_session(f"{PROGRAMME.replace('2027', '2077')}\n\n{FIRST}".encode()).plan)
    office.opens(
        replace(plan, people=(*plan.people, *(one for one in people() if one.id == CLERK)))
    )
    with chromium.new_context(base_url=office.hub.url) as context:
        page = signed_in(context, office, CLERK, *look)

        def check(name, path=""):
            if path:
                page.goto(path)
            look_at(page, f"roster-{look[0]}-{name}")

        check("proposal", f"{ROSTER}/proposal")
        press(page, ".key.gold")
        check("import", f"{ROSTER}/import")
        page.fill("#pasted", SECOND)
        press(page, ".key.gold")
        page.check("[name=close]")
        check("preview")
        press(page, ".key.gold")
        check("list")
        check("bodies", f"{ROSTER}/bodies")
        check("body", "/office/units/1")
        check("devices", "/office/devices")
        check("leave", f"{ROSTER}/2/leave")
        check("edit", f"{ROSTER}/2/edit")
        page.fill("[name=group]", "2")
        press(page, ".key.gold")
        check("delegate")
    wait_until(lambda: office.meeting().people["DB002"].group == "T2", PATIENCE)
    assert "DB003" not in office.meeting().people
    assert office.account("DB003").closed


def test_a_suspension_reaches_the_open_console_and_tablet(chromium, office):
    present = [(person, CheckIn(sitting="B1")) for person in sorted(SIX)]
    office.opens(council(day_ahead(0)), *present, (CHAIR, OpenSitting(sitting="B1")))
    with office.tables() as engine:
        enter(engine, *sorted(SIX))
    url, wait = office.hub.url, {"timeout": PATIENCE * 1000}
    with (
        chromium.new_context(base_url=url) as in_office,
        chromium.new_context(base_url=url) as at_desk,
        chromium.new_context(base_url=url) as at_seat,
    ):
        clerk, console = signed_in(in_office, office, CLERK), signed_in(at_desk, office, CHAIR)
        cookies = office.hub.cookies("A5", Door.SEAT, "seat") | {"nt-language": "vi"}
        at_seat.add_cookies([{"name": k, "value": v, "url": url} for k, v in cookies.items()])
        tablet = at_seat.new_page()
        tablet.goto("/tablet")
        console.goto("/desk")
        expect(tablet.locator(".sitting:not(.stale)")).to_be_visible(**wait)
        clerk.goto(f"{ROSTER}/5/suspensions/new")
        clerk.fill("[name=day]", f"{date.fromisoformat(day_ahead(0)):%d/%m/%Y}")
        clerk.fill("[name=paper]", "12/NQ-TTHĐND")
        look_at(clerk, "roster-suspend")
        press(clerk, ".key.gold")
        look_at(clerk, "roster-suspended")
        expect(tablet.locator("h1")).to_contain_text("tạm đình chỉ", **wait)
        pictured_now(tablet, ARTEFACTS / "roster-suspended-tablet.png")
        assert faults(tablet) == []
        console.click(".fact.roll")
        expect(console.get_by_text("đang tạm đình chỉ")).to_be_visible(**wait)
        pictured_now(console, ARTEFACTS / "roster-suspended-console.png")
