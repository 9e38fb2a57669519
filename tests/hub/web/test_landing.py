"""Whichever way somebody signs in, the next page is one that they may see and have use for."""

import re

import pytest

from hub.auth import accounts, recovery
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.web.access import HUMANS
from tests.hub.auth.hall import ADMIN, HA, SON
from tests.hub.web.guests import Guest, House, where

pytestmark = pytest.mark.no_cover  # slow when traced, and other tests pass the same lines

PASSWORD = "ba con cò bay qua sông Hương"
WORKPLACES = {
    "/office": (Role.ADMINISTRATOR, Role.TECHNICIAN),
    "/desk": (Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.CLERK),
    "/tablet": (Role.DELEGATE, Role.BEHALF, Role.INVITEE, Role.OBSERVER, Role.ROOM_OPERATOR),
}
WORKS_AT = {role: page for page, roles in WORKPLACES.items() for role in roles}
ROLES = sorted(HUMANS - {Role.GROUP_SECRETARY})  # whose desk needs a session with groups


def opens_issued(app: House, guest: Guest, act: str) -> None:
    administrator = app.signed_in(ADMIN, Door.DESK)
    administrator.open(f"/office/people/{SON}")
    administrator.send(f"/office/people/{SON}/{act}")
    guest.open(re.findall(r"(/(?:in|set-up)/[\w-]{43})<", administrator.page)[0])


@pytest.mark.slow
@pytest.mark.parametrize("role", ROLES)
def test_a_link_leads_to_work_or_to_the_password_that_work_needs(house: House, role: Role) -> None:
    house.roles[SON], guest = frozenset({role}), house.guest()
    opens_issued(house, guest, "link")
    page = where(guest.send("/in"))
    assert page == ("/tablet" if WORKS_AT[role] == "/tablet" else "/sign-in/staff")
    assert guest.open(page).status_code == 200
    assert 200 not in {guest.open(page).status_code for page in ("/desk", "/office")}


@pytest.mark.slow
@pytest.mark.parametrize("role", ROLES)
def test_a_password_leads_to_work(house: House, role: Role) -> None:
    house.rebuilt(totp_required=False).roles[SON] = frozenset({role})
    recovery.start_encrypting(house.doors.settings.keys_dir)  # or the sheet would come first
    first, later = house.guest(), house.guest()
    opens_issued(house, first, "set-up")
    assert where(first.send("/set-up", password=PASSWORD, again=PASSWORD)) == WORKS_AT[role]
    later.open("/sign-in/staff")
    assert where(later.send("/sign-in/staff", login=SON, password=PASSWORD)) == WORKS_AT[role]
    assert later.open(WORKS_AT[role]).status_code == 200


def test_before_the_first_session_a_clerk_comes_to_the_office(house: House) -> None:
    house.roles[SON] = frozenset()
    accounts.set_standing(
        house.doors, SON, frozenset({Role.CLERK}), ActingUser(ADMIN, ""), house.now
    )
    assert where(house.signed_in(SON, Door.DESK).open("/")) == "/office"


def test_an_operator_with_other_duties_gets_none_of_them_by_link(house: House) -> None:
    house.roles[SON], guest = frozenset({Role.ROOM_OPERATOR}), house.guest()
    accounts.set_standing(
        house.doors, SON, frozenset({Role.CLERK}), ActingUser(ADMIN, ""), house.now
    )
    opens_issued(house, guest, "link")
    assert where(guest.send("/in")) == "/sign-in/staff"
    assert guest.cookie("nt-desk") is None


def test_an_operator_is_not_shown_the_seat_of_who_used_the_browser_before(house: House) -> None:
    house.roles[SON], guest = frozenset({Role.ROOM_OPERATOR}), house.signed_in(HA, Door.SEAT)
    assert guest.cookie("nt-seat")
    opens_issued(house, guest, "link")
    assert where(guest.send("/in")) == "/tablet"
    assert guest.cookie("nt-seat") is None


def test_duties_given_later_do_not_reach_an_operators_link(house: House) -> None:
    house.roles[SON], guest = frozenset({Role.ROOM_OPERATOR}), house.guest()
    opens_issued(house, guest, "link")
    house.roles[SON] |= {Role.SECRETARY, Role.ADMINISTRATOR}
    assert where(guest.send("/in")) == "/tablet"
    assert 200 not in {guest.open(page).status_code for page in ("/desk", "/office")}
