"""Who reaches which screen of a body's meeting, and that the council's desk stays closed."""

import re
from datetime import timedelta

import pytest
from msgspec.structs import replace

from hub.auth.service import Door
from tests.hub.meeting.sentences import CHAIR, plan
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.meetings.council import BUDGET, LEGAL, STANDING, Council

pytestmark = pytest.mark.slow


def destination(visitor: Visitor, path: str) -> str:
    answer = visitor.browser.get(path, follow_redirects=True)
    return answer.url.raw_path.decode() if answer.is_success else "refused"


def council_in_recess(office: Secretariat) -> Council:
    session = plan()
    later = [replace(one, starts="2099-01-05T08:00", ends="") for one in session.sittings]
    details = replace(session.session, starts="2099-01-05", ends="2099-01-05")
    return Council(office, replace(session, session=details, sittings=tuple(later)))


def test_people_land_in_the_meeting_that_they_are_due_at(office: Secretariat) -> None:
    council = council_in_recess(office)
    legal = council.running(LEGAL)
    standing = council.planned(STANDING)
    budget = council.planned(BUDGET, starts=council.now + timedelta(days=2))
    office.hub.start()
    homes = {
        CHAIR: f"/desk?session={standing}",
        "A12": f"/tablet?session={legal}",
        "A10": "/meetings?door=seat",  # due at two
        "A21": "/tablet",
    }
    assert {key: destination(office.visitor(key, Door.SEAT), "/") for key in homes} == homes

    head = office.stranger()
    assert destination(head, f"/meetings/{budget}") == "/sign-in"
    pin = office.pin_of("A20")
    head.open("/sign-in")
    head.send("/sign-in/number", number="A20")
    assert "check_in" not in head.page
    target = head.send("/sign-in/pin", pin=pin).headers["location"]
    assert destination(head, target) == f"/desk?session={budget}"
    assert "Sở Tài chính" in head.open(f"/meetings/{budget}/assignees").json()
    assert destination(head, f"/meetings/{legal}") == "refused"
    assert destination(head, f"/meetings/{legal}/assignees") == "refused"


def test_a_pin_opens_no_other_desk_and_no_office(office: Secretariat) -> None:
    council = council_in_recess(office)
    standing = council.planned(STANDING)
    legal = council.planned(LEGAL)
    office.hub.start()
    chair = office.visitor(CHAIR, Door.SEAT)
    for path in ("/desk", "/desk?session=1", f"/desk?session={legal}", "/office"):
        assert destination(chair, path) == "/sign-in/staff"
    member = office.visitor("A20", Door.SEAT)
    assert destination(member, f"/desk?session={standing}") == "/sign-in/staff"
    assert 'data-served="1"' in office.visitor(CHAIR).open("/desk").text


def test_a_typed_in_guest_enters_by_link_until_it_is_withdrawn(office: Secretariat) -> None:
    now = council_in_recess(office).now
    office.hub.start()
    head = office.visitor("A10")
    head.open("/office/meetings/new")
    fields = {"body": LEGAL, "day": f"{now:%d/%m/%Y}", "hour": f"{now:%H:%M}", "venue": "Phòng 1"}
    guests = {"outside": "Lê An, Luật sư", "guests": ["X6"]}
    head.follow(head.fill_in("/office/meetings/new", **fields, **guests, agenda="Phí"))
    outsider = next(key for key in office.meeting(2).people if key.startswith("KM-"))
    guest = office.stranger()
    for person in ("X6", outsider):
        page = f"/office/meetings/2/people/{person}"
        head.open(page)
        head.fill_in(f"{page}?link", link="copy")
        link = re.findall(r"/invitation/[\w-]{40,}", head.page)[0]
        assert ("?join" in guest.open(link).text) is (person == outsider)
        assert guest.send(link, join="1").is_redirect is (person == outsider)
    assert destination(guest, "/meetings/2") == "/tablet?session=2"
    head.fill_in(f"{page}?link", link="revoke")
    assert destination(guest, "/meetings/2") == "/sign-in"
