"""An administrator who cannot sign in uses the recovery sheet."""

import pytest

from hub.auth import accounts, links, recovery
from tests.hub.meeting.sentences import ADMIN, CLERK

pytestmark = pytest.mark.slow
RESET = "/sign-in/reset"


@pytest.fixture
def hub(office):
    office.opens()
    return office.hub


def reset(office, person, code):
    visitor = office.stranger()
    assert RESET in visitor.open("/sign-in/staff").text
    visitor.open(RESET)
    login = accounts.find(office.hub.doors, person).login
    return visitor.send(RESET, login=f" {login.upper()}", code=code)


def test_only_the_current_sheet_resets_and_only_an_administrator(office, hub, tmp_path):
    foreign = recovery.create_code(tmp_path)
    assert reset(office, ADMIN, "").status_code == 400
    assert "current sheet" in reset(office, ADMIN, foreign).text
    code = recovery.create_code(hub.doors.settings.keys_dir)
    assert "current sheet" in reset(office, ADMIN, foreign).text
    assert "Type an administrator" in reset(office, CLERK, code).text

    token = reset(office, ADMIN, code.lower()).headers["location"].removeprefix("/set-up/")
    link = links.look_up(hub.doors, token, 0)
    assert (link.person, link.purpose) == (ADMIN, links.Purpose.SET_UP)


@pytest.mark.both_databases
def test_the_sheet_opens_nothing_from_another_machine(backoffice, monkeypatch):
    monkeypatch.setattr("office.administration.admin.backups.reset_views.LOOPBACK", ())
    code = recovery.create_code(backoffice.doors.settings.keys_dir)
    visitor = backoffice.guest()
    assert 'name="code"' not in visitor.open(RESET).text
    login = accounts.find(backoffice.doors, ADMIN).login
    assert "Chỉ đặt lại được" in visitor.send(RESET, login=login, code=code).text
