"""A security level as staff meet it: idle time, locks, old passwords, networks, and sittings."""

import json
from types import SimpleNamespace

import pytest
from msgspec.structs import force_setattr, replace

from hub.auth import devices, identities, sessions
from hub.auth.identities import Identity
from hub.auth.service import Door
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.meeting import Session, Sitting
from hub.web.sessions import NoSessions
from hub.web.users import is_needed_today
from nghitruong.cli import reset
from office.kit.stored_settings import store
from tests.hub.auth.hall import ADMIN, CLERK, HA, PASSWORD, SON, THE_HUB, at
from tests.hub.web.guests import where
from tests.office.administration.admin.audit.reading import shown
from tests.office.administration.admin.security_level_helpers import POLL, is_signed_in, sign_in

FORM = "/office/admin/settings/security"
ACTIVE = POLL | {"x-user-active": "1"}
DAY = 86_400


@pytest.fixture
def open_sitting(backoffice, monkeypatch):
    def begin(*later, **changes):
        sitting = Sitting(
            id="1", title="", starts="", ends="", stage=Stage.OPEN, opened_at=backoffice.now
        )
        outline = Outline(
            session=replace(Session(), name="Kỳ họp", stage=Stage.OPEN),
            roles={HA: frozenset({Role.DELEGATE, Role.PRESIDING}), SON: frozenset({Role.DELEGATE})},
            timetable=(replace(sitting, **changes), *later),
        )
        now = localtime(backoffice.now).replace(tzinfo=None)
        monkeypatch.setattr(NoSessions, "schedule", lambda _: Schedule({1: outline}, now))

    return begin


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


def test_a_break_counts_as_the_sitting_even_if_the_next_one_is_dated_later(
    backoffice, open_sitting
):
    desk = backoffice.signed_in(HA, Door.DESK)
    desk.browser.get("/meetings")
    backoffice.rebuilt(security_level="3")
    afternoon = Sitting(id="2", title="", starts="2030-01-01T14:00", ends="2030-01-01T17:00")
    open_sitting(afternoon, stage=Stage.CLOSED, closed_at=backoffice.now)
    site = backoffice.app.state.site
    backoffice.later(3 * 3600)
    assert is_signed_in(desk)
    backoffice.later(9 * 3600)
    assert not is_needed_today(site, HA)


def test_the_desk_enrols_only_todays_participants_and_only_at_a_level(backoffice, open_sitting):
    path = "/desk/enrol?session=1"
    devices.record_seen(backoffice.doors, at("abcdef01"), backoffice.now)
    chair, delegate = backoffice.signed_in(HA, Door.DESK), backoffice.signed_in(SON, Door.SEAT)
    open_sitting()
    assert chair.open(path).status_code == 400
    backoffice.rebuilt(security_level="2", pin_on_bound_tablets=False)
    assert delegate.open(path).status_code == 403
    chair.open(path)
    assert chair.send(path, device_mark="ABCDEF", owner=ADMIN).status_code == 400
    assert chair.send(path, device_mark="ABCDEF", owner="2").status_code == 200
    assert devices.bound_to(backoffice.doors, "abcdef01") == SON
    assert devices.is_enrolled(backoffice.doors, "abcdef01")
    open_sitting(stage=Stage.PLANNED, opened_at=None, starts="2030-01-01T08:00")
    assert text("vi", "doors.enrol_in_office") in chair.open(path).text


def test_an_upload_is_activity(backoffice):
    clerk = backoffice.signed_in(CLERK, Door.DESK)
    backoffice.rebuilt(security_level="2")
    assert is_signed_in(clerk)
    backoffice.later(14 * 60)
    clerk.browser.patch("/office/uploads/1", headers=POLL)
    backoffice.later(14 * 60)
    assert is_signed_in(clerk)


def test_a_confirmation_ends_the_old_cookie_and_its_form_outlasts_the_idle_limit(backoffice):
    backoffice.staff(ADMIN)
    admin, copy = backoffice.signed_in(ADMIN, Door.DESK), backoffice.guest()
    force_setattr(backoffice.doors.settings, "idle_minutes", 20)
    admin.open(FORM)
    backoffice.later(16 * 60)
    admin.fill_in(FORM, dormant_days="50")
    copy.browser.cookies.set("nt-desk", admin.cookie("nt-desk"))
    assert is_signed_in(copy)
    admin.fill_in(FORM, answer=backoffice.code())
    assert (is_signed_in(admin, headers=ACTIVE), is_signed_in(copy)) == (True, False)

    admin.open(FORM)
    backoffice.later(16 * 60)
    waiting = admin.fill_in(FORM, dormant_days="60").text
    backoffice.later(21 * 60)
    assert not is_signed_in(admin)
    admin.open("/sign-in/staff")
    admin.send("/sign-in/staff", login=ADMIN, password=PASSWORD, code=backoffice.code())
    admin.page = waiting
    admin.fill_in(FORM, token=admin.browser.get("/signed-in").text)
    assert backoffice.doors.settings.dormant_days == 60


def test_at_a_level_unlinking_single_sign_on_needs_a_code(backoffice):
    backoffice.staff(CLERK)
    identities.link(backoffice.doors, CLERK, Identity("issuer", "1"), THE_HUB, backoffice.now)
    clerk, path = backoffice.signed_in(CLERK, Door.DESK), "/account/sso/unlink"
    force_setattr(backoffice.doors.settings, "security_level", "2")
    clerk.open("/account")
    backoffice.later(6 * 60)
    clerk.send(path)
    assert identities.find(backoffice.doors, CLERK)
    clerk.send(path, answer=backoffice.code())
    assert identities.find(backoffice.doors, CLERK) is None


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


@pytest.mark.parametrize("office_url", [""])  # the command opens the data folder's databases
def test_administration_is_limited_to_networks_and_the_shell_undoes_it(backoffice, capsys):
    settings = backoffice.doors.settings
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    admin.open(FORM)
    for mistake in ("văn phòng", "198.51.100.0/24"):
        assert admin.fill_in(FORM, admin_networks=mistake).status_code == 400
    admin.fill_in(FORM, admin_networks="127.0.0.1; 198.51.100.0/24", security_level="3")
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
    for name in ("admin_networks", text("vi", "admin.name_admin_networks")):
        history = shown(admin, action="settings_changed", object=name)
        assert sorted(row[2].endswith("–") for row in history) == [False, True]
    assert text("vi", "admin.level_3") in shown(admin, object="security_level")[0][2]
    assert shown(admin, action="administered") == []
