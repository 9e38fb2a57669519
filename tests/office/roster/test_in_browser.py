"""Every page of the roster, from the proposal to the update of a session."""

import pytest
from msgspec.structs import replace

from office.session.reading import read_session
from office.session.reading.commands import plan_of
from tests.hub.meeting.sentences import CLERK, people
from tests.office.roster.lists import FIRST, ROSTER, SECOND
from tests.office.session.importing.lists import PROGRAMME
from tests.office.session.importing.test_in_browser import press
from tests.office.test_in_browser import LOOKS, look_at, signed_in
from tests.pace import PATIENCE
from tests.servers import wait_until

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
