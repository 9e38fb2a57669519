"""Somebody else takes the desk with card and PIN, and the chair passes only as they choose."""

import pytest

from hub.meeting.people import Person, Role
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR, people, plan
from tests.hub.web.guests import where
from tests.office.morning_helpers import a_desk, signs_in
from tests.office.secretariat import Secretariat, Visitor

CHANGE = "/sign-in/change?session=1"
DESK = "/desk?session=1"


def desk_of(office: Secretariat, person: str) -> Visitor:
    machine = a_desk(office.opens(None, (CHAIR, OpenSitting(sitting="B1"))))
    signs_in(machine, person, office.pin_of(person))
    return machine


def shows_card(machine: Visitor, person: str) -> int:
    machine.open(CHANGE)
    return machine.send(CHANGE, number=person).status_code


def chair_of(office: Secretariat) -> str | None:
    return office.meeting().rooms["hall"].presiding


def test_the_chair_is_handed_over_only_with_the_right_pin(office: Secretariat) -> None:
    machine, pin = desk_of(office, CHAIR), office.pin_of("A2")
    assert shows_card(machine, "A9") == 400
    shows_card(machine, "A2")
    assert machine.fill_in(CHANGE, pin="0").status_code == 400
    assert chair_of(office) == CHAIR
    assert where(machine.fill_in(CHANGE, pin=pin)) == DESK
    assert chair_of(office) == "A2"
    assert "Nguyễn Văn A2" in machine.open("/account").text


@pytest.mark.slow
def test_a_take_over_needs_a_reason_and_a_secretary_hands_nothing_over(office: Secretariat) -> None:
    machine, pin = desk_of(office, "S1"), office.pin_of("A2")
    shows_card(machine, "A2")
    for wrong in ({"way": "hand_over"}, {"way": "take_over", "reason": " "}):
        assert machine.fill_in(CHANGE, pin=pin, **wrong).status_code == 400
    assert chair_of(office) == CHAIR
    assert where(machine.fill_in(CHANGE, pin=pin, way="take_over", reason="Bị ốm")) == DESK
    assert chair_of(office) == "A2"
    pin = office.pin_of(CHAIR)
    shows_card(machine, CHAIR)
    assert where(machine.fill_in(CHANGE, pin=pin, way="sign_in")) == DESK
    assert chair_of(office) == "A2"


@pytest.mark.slow
def test_a_card_changes_nobody_on_a_device_that_is_no_desk(office: Secretariat) -> None:
    laptop = office.opens().visitor(CHAIR)
    assert where(office.stranger().open(CHANGE)) == "/sign-in?other"
    assert 'name="number"' not in laptop.open(CHANGE).text
    assert where(laptop.send("/sign-out")) == "/sign-in/staff"


@pytest.mark.slow
def test_an_outgoing_chair_is_told_why_the_card_opens_nothing(office: Secretariat) -> None:
    outgoing = Person(id="OLD", name="Phan Văn Cựu", roles=(Role.PRESIDIUM,))
    first = plan(people=(*people(), outgoing), presiding="OLD")
    office.opens(first, ("OLD", OpenSitting(sitting="B1")), ("OLD", HandOverPresiding(to="A2")))
    tablet = office.stranger()
    signs_in(tablet, "OLD", office.pin_of("OLD"))
    machine = a_desk(office)
    signs_in(machine, "A2", office.pin_of("A2"))
    machine.open(CHANGE)
    for page in (tablet.open("/tablet"), machine.send(CHANGE, number="OLD")):
        assert "You have handed over the chair" in page.text
