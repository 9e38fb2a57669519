"""A page that was drawn for one person is not sent as another, by any of the ways to send."""

import re
from urllib.parse import unquote

import pytest

from hub.auth import sessions
from hub.auth.service import Door
from hub.web.page_owner import HEADER
from tests.hub.auth.hall import ADMIN, CLERK, HA, PASSWORD, SON
from tests.hub.web.guests import Guest, House, forms_of, where

CHECK = {"x-form-check": "1"}


def enter(house: House, guest: Guest, person: str, door: Door = Door.DESK) -> None:
    guest.open(f"/in/{house.link_for(person, door=door)}")
    guest.send("/in")


def drawn_for(house: House, person: str, door: Door) -> tuple[Guest, str, dict[str, str]]:
    """Return a browser, and the token and scripts' header of a page that it has open."""
    guest = house.signed_in(person, door)
    guest.open("/account")
    tag = re.findall(r'data-owner="(\w+)"', guest.page)[0]
    return guest, forms_of(guest.page)["/preferences"]["token"], {HEADER: tag}


def end_others(guest: Guest, token: str) -> int:
    guest.answer = guest.browser.post("/account/others", data={"token": token})
    return guest.answer.status_code


@pytest.mark.parametrize("door", [Door.SEAT, Door.DESK])
def test_a_form_is_refused_with_the_name_of_who_is_signed_in(house, door):
    house.signed_in(HA, Door.SEAT)
    guest, token, _ = drawn_for(house, SON, Door.SEAT)
    enter(house, guest, HA, door)
    assert end_others(guest, token) == 400
    assert "trên máy này là Nguyễn Minh Kim Hà" in guest.answer.text
    assert len(sessions.of_person(house.doors, HA, house.now)) == 2


@pytest.mark.parametrize(
    ("method", "path", "more"),
    [
        ("HEAD", "/account/others", CHECK),
        ("GET", "/account", {}),
        ("GET", "/signed-in", {}),
        ("PATCH", "/office/uploads/1", {}),
        ("GET", "/desk", {}),  # which the administrator may not open
    ],
)
def test_a_script_gets_no_answer_as_another_person(house, method, path, more):
    guest, _, header = drawn_for(house, CLERK, Door.DESK)
    enter(house, guest, ADMIN)
    answer = guest.browser.request(method, path, headers=header | more)
    assert answer.status_code == 409
    assert "x-form-token" not in answer.headers
    said = unquote(answer.headers["x-form-refusal"]) if method == "HEAD" else answer.text
    assert "Trần Quản Trị" in said


def test_the_owner_gets_a_new_token_after_signing_in_again(house):
    guest, token, header = drawn_for(house, CLERK, Door.DESK)
    enter(house, guest, ADMIN)
    enter(house, guest, CLERK)
    assert end_others(guest, token) == 400
    fresh = guest.browser.head("/account/others", headers=header | CHECK).headers["x-form-token"]
    assert guest.browser.get("/signed-in?door=desk", headers=header).text == fresh
    assert end_others(guest, fresh) == 303


def test_a_page_from_before_the_upgrade_is_still_sent(house):
    guest, token, header = drawn_for(house, CLERK, Door.DESK)
    assert end_others(guest, token.removeprefix(header[HEADER])) == 303


def test_the_devices_token_counts_only_where_no_sign_in_is_needed(house):
    guest = house.guest()
    guest.open("/sign-in")
    form = forms_of(guest.page)["/preferences"]
    enter(house, guest, CLERK)
    assert end_others(guest, form["token"]) == 400
    assert guest.browser.post("/preferences", data=form).status_code == 303


def test_a_pin_does_not_keep_a_staff_page_open(house):
    guest, _, header = drawn_for(house, HA, Door.SEAT)
    asked = (guest.browser.get(f"/signed-in?door={it}", headers=header) for it in ("seat", "desk"))
    assert [answer.status_code for answer in asked] == [200, 204]
    assert house.guest().browser.get("/signed-in", headers=header).status_code == 204


def test_signing_out_ends_both_doors_of_this_browser_only(house):
    phone, guest = house.signed_in(HA, Door.SEAT), house.signed_in(HA, Door.SEAT)
    enter(house, guest, HA)
    guest.open("/account")
    assert where(guest.send("/sign-out?door=desk")) == "/sign-in/staff"
    assert where(guest.open("/account")) == "/sign-in"
    assert phone.open("/account").status_code == 200


def test_a_staff_sign_in_ends_another_persons_seat_in_that_browser_only(house):
    house.staff(CLERK)
    phone, guest = house.signed_in(SON, Door.SEAT), house.signed_in(SON, Door.SEAT)
    guest.open("/sign-in/staff")
    guest.send("/sign-in/staff", login=CLERK, password=PASSWORD, code=house.code())
    assert len(sessions.of_person(house.doors, SON, house.now)) == 1
    assert phone.open("/tablet").status_code == 200
