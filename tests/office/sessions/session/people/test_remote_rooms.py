"""A remote room is added on the list of people, and removed while nobody is in it."""

import pytest

from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR
from tests.office.secretariat import ONE, Secretariat

PAGE, ROOMS = f"{ONE}/people", f"{ONE}/remote-rooms"


def add(clerk, name):
    clerk.open(PAGE)
    return clerk.send(ROOMS, room_name=name).status_code


def test_a_room_is_added_once_and_removed_only_while_it_is_empty(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    assert [add(clerk, name) for name in ("Thôn Đông", "thôn  đông", " ")] == [303, 400, 400]
    room = office.meeting().rooms["R1"]
    assert (room.name, room.kind, room.joins) == ("Thôn Đông", "remote", "hall")
    for place, status in (("R1", 400), ("hall", 303)):
        clerk.open(f"{PAGE}/A9")
        clerk.follow(clerk.fill_in(f"{PAGE}/A9", room=place))
        clerk.open(PAGE)
        assert clerk.send(ROOMS, remove="R1").status_code == status
    assert "R1" not in office.meeting().rooms


@pytest.mark.slow
def test_an_open_session_gains_a_room_and_loses_none(office: Secretariat) -> None:
    clerk = office.opens(None, (CHAIR, OpenSitting(sitting="B1"))).visitor("C1")
    assert add(clerk, "Thôn Đông") == 303
    assert clerk.send(ROOMS, remove="R1").status_code == 400
    assert "R1" in office.meeting().rooms
