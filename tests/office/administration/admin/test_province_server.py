"""The administrator of a council on a shared server reaches nothing of the machine."""

from html import unescape

import pytest
from msgspec.structs import force_setattr

from hub.auth import links, recovery
from hub.auth.backups import record_backup
from hub.auth.service import Door
from hub.catalogue import text
from hub.record import disks
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH
from office.administration.admin.health import checks
from office.administration.admin.health.findings import flatten
from office.administration.admin.health.runner import check_site
from office.administration.admin.pages import SETTINGS_PATH
from office.kit.jobs.tables import jobs
from tests.hub.auth.hall import ADMIN
from tests.hub.web.guests import forms_of

DAY = 86_400
CLOSED = {
    f"{BACKUPS_PATH}/restore": "backups.province_no_restore",
    "/office/admin/certificate": "admin.province_certificate",
    "/office/admin/models": "models.province",
    "/office/rehearsal": "office.rehearsal_province",
}


def share(house):
    force_setattr(house.site.auth.settings, "province_socket", "workers.sock")


def says(response, key):
    return text("vi", key) in unescape(response.text)


@pytest.fixture
def admin(backoffice):
    return backoffice.signed_in(ADMIN, Door.DESK)


def test_pages_about_the_machine_are_closed_and_not_linked(backoffice, admin):
    tabs = [path for path in CLOSED if not path.startswith(BACKUPS_PATH)][:2]
    assert all(f'href="{path}"' in admin.open(SETTINGS_PATH).text for path in tabs)
    share(backoffice)
    pages = admin.open(BACKUPS_PATH).text + admin.open(SETTINGS_PATH).text
    assert not any(f'href="{path}"' in pages for path in CLOSED)
    for path, reason in CLOSED.items():
        assert says(admin.open(path), reason), path


def test_their_forms_are_refused_too(backoffice, admin):
    share(backoffice)
    tokens = forms_of(admin.open(BACKUPS_PATH).text)[RECOVERY_PATH]
    forms = CLOSED | {
        BACKUPS_PATH: "backups.province_no_disks",
        "/office/admin/models/speech": "models.province",
        "/office/admin/models/speech/files": "models.province",
    }
    del forms["/office/admin/models"]
    for path, reason in forms.items():
        files = {"file": ("a.pem", b"a")} if path.endswith("certificate") else None
        headers = {"origin": admin.origin}
        response = admin.browser.post(path, data=tokens, files=files, headers=headers)
        assert says(response, reason), path
    assert backoffice.rows(jobs, "kind") == []


def test_no_disk_is_found_or_remembered(backoffice, tmp_path, monkeypatch):
    settings = backoffice.site.auth.settings
    disks.choose_disk(settings, tmp_path, "council")
    monkeypatch.setattr(disks, "_mount_points", lambda: pytest.fail("the disks were read"))
    share(backoffice)
    assert (disks.detect_disks(settings), disks.chosen_disk(settings)) == ([], None)


def test_the_first_link_offers_no_restore(backoffice):
    token = links.first_administrator(backoffice.doors, "Admin", backoffice.now)
    guest = backoffice.guest()
    restore = f"/set-up/{token}/restore"
    assert restore in guest.open(f"/set-up/{token}").text
    share(backoffice)
    assert restore not in guest.open(f"/set-up/{token}").text
    assert says(guest.open(restore), "backups.province_no_restore")


def test_the_page_shows_the_last_backup_and_the_guide_asks_only_for_the_sheet(backoffice, admin):
    assert says(admin.open("/office/setup"), "setup.step_backup")
    share(backoffice)
    guide = admin.open("/office/setup")
    assert not says(guide, "setup.step_backup")
    assert says(guide, "setup.hint_recovery")
    assert says(admin.open(BACKUPS_PATH), "backups.province_none_yet")
    record_backup(backoffice.doors.engine, "/srv/backups", backoffice.now, proven=True)
    page = admin.open(BACKUPS_PATH)
    assert says(page, "backups.province")
    assert not says(page, "backups.province_none_yet")
    assert "/srv/backups" not in page.text


@pytest.mark.both_databases
def test_health_raises_no_false_alarm_and_names_no_command(backoffice, monkeypatch):
    def bad():
        report = check_site(backoffice.site, "en", ["backup", "keys", "certificate", "ports"])
        return {finding.code: finding for _, finding in flatten(report) if finding.is_bad}

    share(backoffice)
    settings = backoffice.site.auth.settings
    assert [finding.link for finding in bad().values()] == [RECOVERY_PATH]
    recovery.create_code(settings.keys_dir)
    recovery.mark_printed(settings.keys_dir)
    record_backup(backoffice.doors.engine, str(settings.data_dir), backoffice.now, proven=True)
    backoffice.later(2 * DAY)
    assert bad() == {}
    backoffice.later(DAY)
    assert "provincial technician" in bad()["backup_old"].cure("en")
    monkeypatch.setattr(checks, "_is_sound", lambda _: False)
    (finding,) = check_site(backoffice.site, "en", ["database"])["database"]
    assert (finding.code, finding.command) == ("database_damaged", "")
