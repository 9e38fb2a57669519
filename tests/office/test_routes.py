"""Every page of the office against everybody of a session, with real pages behind the guard."""

from urllib.parse import urlsplit

import pytest

from hub.auth.service import Door
from office.kit.registry import pages
from tests.hub.meeting.sentences import people, plan
from tests.hub.web.guests import TABLE, where
from tests.office import access
from tests.office.casework.petitions.meetings.planning import plan as plan_meeting
from tests.office.routes_helpers import FILLED, ROLES, filled
from tests.office.secretariat import Secretariat

PATHS = sorted(page.path for page in pages())
AT_SEATS = {path for path in PATHS if not path.startswith("/office")}
FILLED |= {"act": "group", "room": "to9", "sitting": "B1", "file": "floor.opus"}
# tests/hub/web/test_access.py puts every role before the guard, so one person is enough at first.
PEOPLE = [pytest.param(it, marks=() if it == "A5" else pytest.mark.slow) for it in ROLES]
# These need something that the test's council lacks, although their paths name no row.
NEED_A_ROW = (
    "/office/addresses/edit",
    "/office/bills",
    "/office/delegation",
    "/office/rehearsal/report",
)


def names_a_row(path):
    return "{" in path.replace("/sessions/{session}", "") or path.startswith(NEED_A_ROW)


def test_every_page_says_beside_its_tests_who_reaches_it() -> None:
    assert sorted(access.expected()) == PATHS, "each page has a line in its slice's access.toml"


@pytest.mark.timeout(60)
@pytest.mark.no_cover
@pytest.mark.parametrize("person", PEOPLE)
def test_each_of_a_session_reaches_their_pages_and_no_other(
    office: Secretariat, person: str
) -> None:
    office.opens()
    plan_meeting(office.visitor("C1"))  # its typing page tells scripts 404 while there is none
    asks = [("GET", page.path) for page in pages() if page.get]
    asks += [("POST", page.path) for page in pages() if page.post]
    visitor, wanted = office.visitor(person), access.reached_by(*ROLES[person], "anybody")
    for method, path in asks:
        answer = visitor.browser.request(method, filled(path))
        let_in = (200, 303, 400) if method == "GET" else (400,)  # the form has no token
        let_in += (404,) if path in AT_SEATS or (method == "GET" and names_a_row(path)) else ()
        assert answer.status_code in (let_in if path in wanted else (403,)), path
        if answer.status_code == 303:
            assert TABLE.rule_for(urlsplit(where(answer)).path).path in wanted, path


def test_a_seats_door_and_nobody_reach_no_page_of_the_office(office: Secretariat) -> None:
    office.opens()
    delegate = office.visitor("A1", Door.SEAT)
    for path in sorted({*PATHS} - AT_SEATS):
        assert delegate.browser.get(filled(path)).status_code == 303, path


def test_whoever_is_nothing_in_another_session_does_not_see_it(office: Secretariat) -> None:
    office.hub.prepare(plan(people=tuple(one for one in people() if one.id != "C1")))
    office.opens()
    clerk = office.visitor("C1")
    assert clerk.open("/office/sessions/2/people").status_code == 200
    for other, status in (("1", 400), ("3", 404), ("x", 404)):
        assert clerk.open(f"/office/sessions/{other}/people").status_code == status, other
    clerk.open("/office/prepare")
    assert 'href="/office/sessions/2"' in clerk.page
    assert 'href="/office/sessions/1"' not in clerk.page
