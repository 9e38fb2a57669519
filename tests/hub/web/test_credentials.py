"""Staff change their own password and phone."""

import pyotp
import pytest

from hub.auth import sessions
from hub.auth.audit import AuditAction
from hub.auth.service import Door
from hub.catalogue import text
from tests.hub.auth.hall import CLERK, HA, PASSWORD, refused
from tests.hub.web.guests import where

NEW = "một câu dài, dễ nhớ"
CHANGE, PAIR = "/account/password", "/account/phone"


@pytest.fixture
def clerk(house):
    house.staff(CLERK)
    return house.signed_in(CLERK, Door.DESK)


def change(house, guest, **fields):
    guest.open(CHANGE)
    typed = {"old_password": PASSWORD, "old_code": house.code(), "password": NEW, "again": NEW}
    return guest.send(CHANGE, **typed | fields)


def test_a_new_password_keeps_the_phone_and_ends_other_staff_sign_ins_but_no_tablet(house):
    house.staff(HA)
    chair = house.signed_in(HA, Door.DESK)
    tablet = house.enter(HA, house.pin_of(HA), "tablet").session
    assert len(sessions.of_person(house.doors, HA, house.now)) == 3
    old_token = chair.cookie("nt-desk")
    chair.open(where(change(house, chair)))
    assert sessions.find(house.doors, old_token, house.now) is None
    assert text("vi", "doors.changed_password") in chair.text()
    left = [session.id for session in sessions.of_person(house.doors, HA, house.now)]
    assert len(left) == 2
    assert tablet.id in left
    house.later(30)
    assert refused(lambda: house.log_in(HA, PASSWORD, house.code())) == "doors.wrong_password"
    assert house.log_in(HA, NEW, house.code()).session.person == HA
    assert len(house.audited(AuditAction.PASSWORD_CHANGED)) == 1


@pytest.mark.slow
def test_a_refused_change_names_its_cause_and_uses_up_no_code(house, clerk):
    for fields, reason in (
        ({"again": "khác"}, "passwords_differ"),
        ({"password": "ngắn", "again": "ngắn"}, "password_short"),
        ({"password": PASSWORD, "again": PASSWORD}, "password_same"),
        ({"old_password": "không phải mật khẩu"}, "password_refused"),
        ({"old_code": "000000"}, "code_refused"),
    ):
        assert change(house, clerk, **fields).status_code == 400
        assert text("vi", f"doors.{reason}", length=12) in clerk.text()
        assert NEW not in clerk.page
    assert len(house.audited(AuditAction.REFUSED)) == 2
    assert change(house, clerk).status_code == 303


@pytest.mark.slow
def test_guessing_the_password_at_an_open_sign_in_is_stopped(house, clerk):
    statuses = [change(house, clerk, old_password=f"đoán {n}").status_code for n in range(6)]
    assert (statuses[0], statuses[-1]) == (400, 429)
    assert change(house, clerk).status_code == 429


@pytest.mark.slow
def test_a_new_phone_needs_the_old_one_and_replaces_it(house, clerk):
    clerk.open(PAIR)
    phone = pyotp.TOTP(clerk.page.split("<code>")[1].split("</code>")[0].replace(" ", ""))
    typed = {"old_password": PASSWORD, "code": phone.at(house.now // 1_000_000)}
    assert clerk.send(PAIR, old_code=typed["code"], **typed).status_code == 400
    assert where(clerk.send(PAIR, old_code=house.code(), **typed)).endswith("changed=phone")
    house.later(30)
    assert refused(lambda: house.log_in(CLERK, PASSWORD, house.code())) == "doors.wrong_password"
    assert house.log_in(CLERK, PASSWORD, phone.at(house.now // 1_000_000)).session.person == CLERK


def test_an_account_without_a_password_is_sent_to_the_administrator(house):
    guest = house.signed_in(CLERK, Door.DESK)
    for path, status in (("/account", 200), (CHANGE, 400), (PAIR, 400)):
        assert guest.open(path).status_code == status
        assert text("vi", "doors.no_password_yet") in guest.text()
