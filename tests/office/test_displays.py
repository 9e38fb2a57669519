"""A display is paired in the office, for the room in which it stands."""

import re

import pytest
from msgspec.structs import replace

from hub.auth import pairing
from hub.meeting.state.meeting import Room
from tests.hub.meeting.sentences import plan
from tests.hub.web.sign_in_pages_helpers import digits_on
from tests.office.secretariat import Secretariat, Visitor

DISPLAYS = "/office/displays"


def about_to_pair(office: Secretariat) -> tuple[Visitor, Visitor]:
    wall, technician = office.stranger(), office.visitor("T1")
    wall.open("/pair")
    technician.open("/office/devices")
    return wall, technician


@pytest.mark.slow
def test_display_of_a_commune_is_paired_to_its_room(office: Secretariat) -> None:
    wall, technician = about_to_pair(office.opens())
    assert re.findall(r'<option value="(\w+)"', technician.page) == ["hall", "remote1"]
    technician.fill_in(DISPLAYS, digits="0", name="Xã", room="remote1")
    technician.follow(technician.fill_in(DISPLAYS, digits=digits_on(wall)))  # the choice stayed
    assert "<small>Điểm cầu Con Cuông</small>" in technician.page
    wall.follow(wall.open("/pair"))
    assert 'data-room="remote1"' in wall.page


def test_no_room_is_asked_for_where_there_is_only_the_hall(office: Secretariat) -> None:
    there = tuple(replace(one, room="hall") for one in plan().people)
    only = plan(rooms=(Room(id="hall", name="Hội trường"),), people=there)
    wall, technician = about_to_pair(office.opens(only))
    assert 'name="room"' not in technician.page
    technician.fill_in(DISPLAYS, digits=digits_on(wall), name="Chính")
    assert [one.room for one in pairing.displays(office.hub.doors)] == ["hall"]


@pytest.mark.slow
def test_room_that_the_session_lacks_is_refused(office: Secretariat) -> None:
    wall, technician = about_to_pair(office.opens())
    technician.fill_in(DISPLAYS, digits=digits_on(wall), name="Xã", room="gone")
    assert "no such room" in technician.refusal()
    assert not pairing.displays(office.hub.doors)


@pytest.mark.slow
def test_new_display_sends_people_to_the_office(office: Secretariat) -> None:
    wall, _ = about_to_pair(office.opens())
    assert "In the office, open Displays" in wall.page
