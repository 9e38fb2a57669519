"""Card and PIN open the desk on the desk's machine alone, and the checklist knows it."""

import re

import pytest
from msgspec.structs import replace

from hub.auth import accounts, devices
from hub.auth.audit import ActingUser
from hub.auth.service import ClientInfo
from hub.meeting.people import Role
from hub.meeting.sitting.rooms import AddRoom
from tests.hub.meeting.sentences import CHAIR, CLERK, people, plan
from tests.hub.web.guests import where
from tests.office.morning_helpers import DESKS, a_desk, signs_in
from tests.office.secretariat import ONE, Secretariat


@pytest.mark.slow
def test_the_chair_is_told_the_way_and_the_last_line_follows(office: Secretariat) -> None:
    technician, machine = office.opens().visitor("T1"), office.stranger()
    assert "has no card and PIN" in technician.open(ONE).text
    pin = office.pin_of(CHAIR)
    assert signs_in(machine, CHAIR, pin) == "/sign-in/desk"
    [mark] = re.findall(r"enter (\w{6}) under", machine.text())
    assert where(machine.open("/desk")) == "/sign-in/staff"
    assert "no machine has been made a desk" in technician.open(ONE).text
    technician.open("/office/devices")
    technician.send(f"{DESKS}/make", mark=mark.lower())
    assert where(machine.open("/tablet")) == where(machine.open("/desk")) == "/sign-in"
    assert signs_in(machine, "S1", office.pin_of("S1")) == "/desk"
    assert "to sign in at the desk" in technician.open(ONE).text
    assert signs_in(machine, CHAIR, pin) == "/desk"
    technician.open("/office/devices")
    technician.send(f"{DESKS}/make", mark=mark)  # pressed again
    assert f"Done · Nguyễn Văn A1, on machine {mark}" in technician.open(ONE).text
    assert signs_in(office.stranger(), CHAIR, pin) == "/tablet"
    technician.open("/office/devices")
    technician.send(f"{DESKS}/end")
    assert where(machine.open("/desk")) == "/sign-in/staff"
    assert "on machine" not in technician.open(ONE).text


@pytest.mark.slow
def test_at_a_desk_a_pin_gives_each_their_place_and_no_more(office: Secretariat) -> None:
    office.opens(None, (CLERK, AddRoom(id="to1", name="Tổ 1", kind="group", presiding="A4")))
    machine = a_desk(office)
    assert signs_in(machine, "A5", office.pin_of("A5")) == "/tablet"
    assert machine.open("/desk").status_code == 303
    assert signs_in(machine, "A4", office.pin_of("A4")) == "/desk?room=to1"
    assert machine.open("/desk").headers["location"] == "/desk?room=to1"
    more = frozenset({Role.ADMINISTRATOR, Role.CLERK})
    accounts.set_standing(office.hub.doors, CHAIR, more, ActingUser("admin", ""), 1)
    assert signs_in(machine, CHAIR, office.pin_of(CHAIR)) == "/desk"
    for path in ("/office/roster", f"{ONE}/cards", "/office/devices"):
        assert machine.open(path).status_code == 403


@pytest.mark.slow
def test_the_way_leads_on_to_the_seat_where_staff_are_signed_in_too(office: Secretariat) -> None:
    machine = office.opens().visitor("T1")
    signs_in(machine, CHAIR, office.pin_of(CHAIR))
    assert 'href="/tablet"' in machine.page


@pytest.mark.slow
def test_a_mark_that_no_machine_or_two_show_makes_no_desk(office: Secretariat) -> None:
    technician = office.opens().visitor("T1")
    for id in ("zzzzzz1", "zzzzzz2"):
        devices.record_seen(
            office.hub.doors, ClientInfo(device=id, address=""), office.hub.clock.now()
        )
    technician.open("/office/devices")
    for mark, said in (("", "No machine"), ("ZZZZZZ", "Two machines")):
        assert technician.send(f"{DESKS}/make", mark=mark).status_code == 400
        assert said in technician.refusal()


@pytest.mark.slow
def test_a_seat_is_found_however_it_is_written(office: Secretariat) -> None:
    seated = tuple(replace(one, seat="A02") if one.id == "A7" else one for one in people())
    admin = office.opens(plan(people=seated)).visitor("admin")
    office.stranger().open("/sign-in")
    admin.open("/office/devices")
    for typed in ("A02", "ghế a-2", "nguyen van a7", "7"):
        admin.follow(admin.send("/office/devices/bind", person=typed))
        assert "Nguyễn Văn A7 · A02" in admin.text()
    assert admin.send("/office/devices/bind", person="Z99").status_code == 400
    assert "Z99" in admin.refusal()
    for path in ("/office/roster", f"{ONE}/people"):
        assert '/people/A7"' in admin.open(f"{path}?q=a-02").text
    admin.open(f"{ONE}/seats/print")
    assert "Nguyễn Văn A7 A02 Tổ 7" in admin.text()


@pytest.mark.slow
def test_namesakes_are_told_apart_at_the_door_and_on_its_lists(office: Secretariat) -> None:
    seats = {"A7": "A02", "A8": "A03"}
    alike = tuple(
        replace(one, name="Lê Hùng", group=None, seat=seats[one.id]) if one.id in seats else one
        for one in people()
    )
    admin, tablet = office.opens(plan(people=alike)).visitor("admin"), office.stranger()
    pin = office.pin_of("A8")
    tablet.open("/sign-in")
    assert "Lê Hùng (A03)" in tablet.send("/sign-in/number", number="A8").text
    tablet.send("/sign-in/pin", pin=pin)
    for path in ("/office/devices", "/office/roster", "/office/people/A8"):
        assert "Lê Hùng (A03)" in admin.open(path).text


@pytest.mark.slow
def test_the_office_offers_the_sheet_of_all_declared_results(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    assert f'action="{ONE}/paper/results"' in clerk.open(f"{ONE}/paper").text
    assert "DECLARED RESULTS" in clerk.open(f"{ONE}/paper/results").text
