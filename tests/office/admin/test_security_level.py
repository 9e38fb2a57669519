"""A security level as staff meet it: idle time, locks, old passwords, networks, and sittings."""

import json
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from hub.auth import devices, sessions
from hub.auth.service import Door
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.meeting import Session, Sitting
from hub.web.sessions import NoSessions
from nghitruong.cli import reset
from office.kit.stored_settings import store
from tests.hub.auth.hall import ADMIN, CLERK, HA, PASSWORD, at
from tests.hub.web.guests import where

FORM = "/office/admin/settings/security"
POLL = {"sec-fetch-mode": "cors"}
ACTIVE = POLL | {"x-user-active": "1"}
DAY = 86_400


@pytest.fixture
def open_sitting(backoffice, monkeypatch):
    def begin():
        sitting = Sitting(
            id="1", title="", starts="", ends="", stage=Stage.OPEN, opened_at=backoffice.now
        )
        outline = Outline(
            session=replace(Session(), name="Kỳ họp", stage=Stage.OPEN),
            roles={HA: frozenset({Role.DELEGATE, Role.PRESIDING})},
            timetable=(sitting,),
        )
        now = localtime(backoffice.now).replace(tzinfo=None)
        monkeypatch.setattr(NoSessions, "schedule", lambda _: Schedule({1: outline}, now))

    return begin


def is_signed_in(guest, door=Door.DESK, headers=POLL):
    return guest.browser.get(f"/signed-in?door={door}", headers=headers).status_code == 200


def sign_in(house, person, password=PASSWORD):
    house.later(30)
    guest = house.guest()
    guest.open("/sign-in/staff")
    guest.send("/sign-in/staff", login=person, password=password, code=house.code())
    return guest


def test_polling_is_no_activity_and_a_seat_is_never_idle(backoffice):
    reading, away = (backoffice.signed_in(CLERK, Door.DESK) for _ in range(2))
    seat = backoffice.signed_in(HA, Door.SEAT)
    backoffice.rebuilt(security_level="2")
    assert is_signed_in(away)
    backoffice.later(14 * 60)
    assert is_signed_in(reading, headers=ACTIVE)
    assert is_signed_in(away)
    backoffice.later(60)
    assert not is_signed_in(away, headers=ACTIVE)
    assert is_signed_in(reading)
    assert is_signed_in(seat, Door.SEAT)
    assert len(sessions.of_person(backoffice.doors, CLERK, backoffice.now)) == 1


def test_during_a_sitting_a_desk_is_neither_idle_nor_locked_nor_asked_for_a_password(
    backoffice, open_sitting
):
    backoffice.staff(HA)
    desk, at_home = (backoffice.signed_in(HA, Door.DESK) for _ in range(2))
    desk.browser.get("/meetings")
    backoffice.rebuilt(security_level="3", lockout_tries=1)
    sign_in(backoffice, HA, "sai")
    assert not is_signed_in(sign_in(backoffice, HA))
    open_sitting()
    backoffice.later(3600)
    assert is_signed_in(desk)
    assert not is_signed_in(at_home)
    chair = sign_in(backoffice, HA)
    answer = chair.browser.head("/office", headers={"x-form-check": "1"})
    assert answer.status_code == 204


def test_an_administrator_unlocks_and_a_weak_password_must_then_be_changed(backoffice):
    backoffice.staff(CLERK)
    backoffice.rebuilt(security_level="2")
    backoffice.later(45 * DAY)
    assert text("vi", "doors.lock_dormant") in sign_in(backoffice, CLERK).text()
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    admin.open(f"/office/people/{CLERK}")
    admin.send(f"/office/people/{CLERK}/unlock")
    clerk = sign_in(backoffice, CLERK)
    clerk.open(where(clerk.open("/office/devices")))
    assert text("vi", "doors.password_expired") in clerk.text()
    backoffice.later(30)
    new = dict.fromkeys(("password", "again"), "Đồng hồ 12 giờ")
    clerk.send("/account/password", old_password=PASSWORD, old_code=backoffice.code(), **new)
    assert clerk.open("/office/devices").status_code == 200


def test_a_clerk_enrols_a_device_by_its_mark(backoffice):
    backoffice.rebuilt(security_level="2")
    devices.record_seen(backoffice.doors, at("abcdef01"), backoffice.now)
    clerk = backoffice.signed_in(CLERK, Door.DESK)
    clerk.open("/office/devices")
    clerk.send("/office/devices/enrol", device_mark="123456", owner="1")
    assert text("vi", "doors.mark_unknown") in clerk.text()
    clerk.send("/office/devices/enrol", device_mark="abc def", owner="1")
    assert devices.bound_to(backoffice.doors, "abcdef01") == HA


def test_administration_is_limited_to_networks_and_the_shell_undoes_it(backoffice, capsys):
    settings = backoffice.doors.settings
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    admin.open(FORM)
    for mistake in ("văn phòng", "198.51.100.0/24"):
        assert admin.fill_in(FORM, admin_networks=mistake).status_code == 400
    admin.fill_in(FORM, admin_networks="127.0.0.1, 198.51.100.0/24", security_level="3")
    assert settings.security_level == "3"

    def status(path, address):  # the test's server trusts this machine, as a hub trusts its nginx
        return admin.open(path, **{"x-forwarded-for": address}).status_code

    assert status(FORM, "198.51.100.4") == 200
    assert status("/account", "203.0.113.9") == 200
    for path in (FORM, "/office/audit", f"/office/people/{CLERK}/holdings"):
        assert status(path, "203.0.113.9") == 403
        assert text("vi", "doors.admin_network", address="203.0.113.9") in admin.text()
    reset.run(SimpleNamespace(data=settings.data_dir, any_network=True, json=True))
    assert json.loads(capsys.readouterr().out) == {"admin_networks": ""}
    store.refresh(settings, backoffice.office)
    assert (status(FORM, "203.0.113.9"), settings.security_level) == (200, "3")
