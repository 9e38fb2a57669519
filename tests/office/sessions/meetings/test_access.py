"""A body's meeting opens only for those on its list, and changes nothing for the council."""

from types import SimpleNamespace

import pytest

from hub.meeting.people import Role
from hub.meeting.sitting.session import OpenSitting
from nghitruong.app.session_switcher import SessionSwitcher
from nghitruong.cli.export import select_session_in
from nghitruong.cli.verify import place_of
from nghitruong.rehearsal.folder import real_council
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK
from tests.office.secretariat import Secretariat
from tests.office.sessions.meetings.council import LEGAL, OFFICE, Council

pytestmark = pytest.mark.slow


def test_only_the_body_and_its_clerks_know_of_a_meeting(office: Secretariat) -> None:
    council = Council(office)
    council.held(LEGAL)
    council.running(OFFICE)
    schedule = council.schedule()
    assert (schedule.current, schedule.council, schedule.private) == (1, 1, {2, 3})
    assert not schedule.council_roles("X1")
    office.hub.start()
    for person, knows in {"A12": True, CLERK: True, "A21": False, CHAIR: False}.items():
        visitor = office.visitor(person)
        visitor.open("/meetings")
        assert ("Ban Pháp chế" in visitor.page) is knows, person
    browser = office.visitor(ADMIN).browser
    unknown = browser.get("/office/sessions/99").status_code
    assert browser.get("/office/sessions/2").status_code == unknown != 200


def test_commands_default_to_the_councils_session(office: Secretariat) -> None:
    Council(office).held(LEGAL)
    place = place_of(office.hub.data)
    assert (select_session_in(place, None), select_session_in(place, 2)) == (1, 2)
    assert real_council(office.hub.data).delegates == 85


def test_the_councils_sitting_takes_back_only_its_own_tablets(office: Secretariat) -> None:
    council = Council(office)
    committee = council.running(LEGAL)
    staff = council.running(OFFICE)
    switcher = SessionSwitcher(SimpleNamespace(opened=council))

    def shows(person: str, kind: str, shown: int, *roles: Role) -> int | None:
        user = SimpleNamespace(person=person, through=frozenset(Role), standing=frozenset(roles))
        return switcher.session_for(user, kind, shown)

    assert shows("A12", "tablet", committee) == committee
    assert shows("wall", "hall", 0, Role.DISPLAY) == shows(CLERK, "hall", 0, Role.TECHNICIAN) == 1
    session = office.hub.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
    assert shows("A12", "tablet", committee) == session
    assert shows("X2", "tablet", staff) == staff
