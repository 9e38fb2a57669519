"""The first account, skipping and resuming, and installations that never had the guide."""

import re

import pyotp
import pytest

from hub.auth import desks, devices, first_run, links
from hub.auth.audit import ActingUser
from hub.auth.first_run import GUIDE
from hub.auth.service import ClientInfo
from hub.meeting.people import Role
from hub.meeting.sitting.session import OpenSitting
from hub.web.users import device_id
from tests.hub.meeting.sentences import CHAIR
from tests.hub.web.guests import where

PASSWORD = "ba con cò bay qua sông Hương"


def set_up(visitor, path, **fields):
    visitor.open(path)
    secret = re.search("<code>(.*?)</code>", visitor.page)[1].replace(" ", "")
    entered = {"name": "Hồ Thị Mai", "password": PASSWORD, "again": PASSWORD}
    return visitor.fill_in("/set-up", **entered | {"code": pyotp.TOTP(secret).now()} | fields)


def next_path(visitor):
    return re.search(r'class="key gold" href="(.*?)"', visitor.open(GUIDE).text)[1]


def test_a_skipped_step_stays_on_today_until_the_guide_ends(office, set_up_path):
    mai = office.stranger()
    assert where(set_up(mai, set_up_path)) == GUIDE
    assert office.account("admin").standing == {Role.ADMINISTRATOR, Role.CLERK}
    assert desks.list_desks(office.hub.doors) == []
    assert next_path(mai) == "/office/council"
    mai.send(f"{GUIDE}/skip", step="council")
    elsewhere = office.visitor("admin")
    assert next_path(elsewhere).startswith("/office/roster")
    assert elsewhere.send(f"{GUIDE}/skip", step="unknown").status_code == 400
    assert "còn 8 bước" in mai.open("/office").text
    assert f'href="{GUIDE}"' in mai.open("/office/devices").text
    mai.open(GUIDE)
    assert mai.follow(mai.send(f"{GUIDE}/end")) == "/office"
    assert "còn 8 bước" not in mai.page
    assert f'href="{GUIDE}"' not in mai.open("/office/devices").text


@pytest.mark.slow
def test_a_refused_form_and_a_later_link_grant_nothing(office, set_up_path):
    auth = office.hub.doors
    mai = office.stranger()
    for wrong in ({"name": " "}, {"name": "a\0"}, {"again": "x"}, {"code": "1"}):
        assert set_up(mai, set_up_path, desk="on", **wrong).status_code == 400
    assert not first_run.progress(auth).started
    assert where(set_up(mai, set_up_path, clerk=None)) == GUIDE
    token = links.issue(
        auth, "admin", links.Purpose.SET_UP, ActingUser("admin", ""), office.hub.clock.now()
    )
    assert set_up(mai, f"/set-up/{token}", name="Ai đó", clerk="on", desk="on").status_code == 303
    account = office.account("admin")
    assert (account.name, account.standing) == ("Hồ Thị Mai", {Role.ADMINISTRATOR})
    assert desks.list_desks(auth) == []


@pytest.mark.slow
def test_an_existing_installation_is_not_guided(office):
    admin = office.opens().visitor("admin")
    assert admin.follow(admin.open("/")) == "/office"
    assert "First-run guide:" not in admin.page
    assert "Done · Kỳ họp thứ 31" in admin.open(GUIDE).text


@pytest.mark.slow
def test_every_mark_that_a_page_shows_can_become_a_desk(office):
    auth = office.hub.doors
    technician = office.opens().visitor("T1")
    devices.record_seen(auth, ClientInfo(device="0ac91c00", address=""), office.hub.clock.now())
    marks = {"0ac91c00": "OAC 9lC"}
    for path in ("/sign-in/staff", "/sign-in", "/sign-in/desk", "/office/devices"):
        machine = office.visitor("admin") if "office" in path else office.stranger()
        machine.open(path)
        device = device_id(machine.browser.cookies["nt-device"])
        marks[device] = devices.short_id(device)
        assert marks[device] in machine.text()
    for mark in marks.values():
        technician.open("/office/devices")
        technician.send("/office/desks/make", mark=mark)
    assert desks.list_desks(auth) == sorted(marks)


@pytest.mark.slow
def test_cards_are_not_asked_for_once_a_session_was_held(office):
    admin = office.opens(None, (CHAIR, OpenSitting(sitting="B1"))).visitor("admin")
    page = admin.open(GUIDE).text
    assert "Done · Kỳ họp thứ 31" in page
    assert "sign in with them" not in page
