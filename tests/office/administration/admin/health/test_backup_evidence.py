"""The dossier's two rows on backups follow the backups that exist, and what still makes them."""

import shutil

import pytest

from hub.auth import recovery
from hub.auth.audit import AuditAction
from hub.auth.key_history import register_key
from hub.auth.service import Door
from hub.record import backups, disks
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH
from office.administration.admin.backups.views import SHEET_PATH
from office.administration.admin.health import checks
from office.administration.admin.health.runner import check_site
from tests.hub.auth.hall import ADMIN
from tests.office.administration.admin.backups.helpers import house as house
from tests.office.administration.admin.health.backup_evidence_helpers import command, row

pytestmark = pytest.mark.slow
HOUR = 3600


@pytest.fixture(autouse=True)
def usb(house, tmp_path, monkeypatch):
    """Plug a disk in. The test's folders stand for other disks than the data's own."""
    disk = disks.Disk(tmp_path / "usb", 1 << 40, 1 << 40)
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disk])
    monkeypatch.setattr(checks, "_backs_up_to_own_disk", lambda _: False)
    register_key(house.doors, house.now)
    recovery.create_code(house.doors.settings.keys_dir)
    recovery.mark_printed(house.doors.settings.keys_dir)
    return disk


def press(house, **form):
    admin = house.signed_in(ADMIN, Door.DESK)
    admin.open(BACKUPS_PATH)
    admin.send(BACKUPS_PATH, **form)
    house.work()


def encrypt(house):
    admin = house.signed_in(ADMIN, Door.DESK)
    admin.open(BACKUPS_PATH)
    admin.send(SHEET_PATH, code=recovery.read_code(house.doors.settings.keys_dir))


def test_stopping_the_disk_ends_automatic_backups_at_once(house, usb):
    assert row(house, "backups").verdict == "not_met"
    encrypt(house)
    press(house, disk=usb.id)
    for _ in range(3):
        house.later(HOUR)
        house.work()
    assert row(house, "backups").verdict == "met"
    press(house, act="forget")
    assert row(house, "backups").verdict == "not_met"
    assert "Nothing backs up automatically" in row(house, "backups").description


def test_backups_that_were_deleted_do_not_count(house, usb):
    encrypt(house)
    press(house, disk=usb.id)
    assert [row(house, name).verdict for name in ("backups", "encrypted_backups")] == ["met"] * 2
    for backup in backups.list_backups(disks.chosen_disk(house.doors.settings).folder):
        shutil.rmtree(backup.path)
    assert row(house, "backups").verdict == row(house, "encrypted_backups").verdict == "not_met"


def test_a_command_counts_only_while_it_runs_at_even_intervals(house, tmp_path):
    verdicts = []
    for minutes in (1, 1, 1, 100, 60, 60):
        house.later(minutes * 60)
        command(house, tmp_path / "nas")
        verdicts.append(row(house, "backups").verdict)
    assert verdicts == ["not_met"] * 5 + ["met"]
    house.later(2 * HOUR)
    assert row(house, "backups").verdict == "not_met"


def test_a_timer_counts_from_its_first_run_until_it_misses_one(house, tmp_path):
    command(house, tmp_path / "nas", TRIGGER_UNIT="nghitruong-backup.timer")
    assert row(house, "backups").verdict == "met"
    house.later(2 * HOUR)
    command(house, tmp_path / "nas")
    assert row(house, "backups").verdict == "not_met"


def test_plain_backups_on_the_chosen_disk_count_until_they_are_removed(house, usb):
    disks.choose_disk(house.doors.settings, usb.mount, "council")
    press(house, act="back_up")
    encrypt(house)
    (finding,) = check_site(house.site, "en", ["backup_encryption"])["backup_encryption"]
    assert (finding.status, finding.code) == ("warning", "backup_some_readable")
    assert row(house, "encrypted_backups").verdict == "not_met"
    house.work()
    assert row(house, "encrypted_backups").verdict == "met"


def test_a_plain_backup_in_a_second_folder_is_found(house, usb, tmp_path):
    second = tmp_path / "second"
    command(house, second)
    assert row(house, "encrypted_backups").verdict == "not_met"
    encrypt(house)
    press(house, disk=usb.id)
    found = row(house, "encrypted_backups")
    assert (found.verdict, str(second) in found.description) == ("not_met", True)

    away = second.rename(tmp_path / "in a drawer")
    second.mkdir()  # as a disk leaves its place when it is unmounted
    found = row(house, "encrypted_backups")
    assert (found.verdict, str(second) in found.description) == ("council", True)

    away.rename(second)
    shutil.rmtree(backups.list_backups(second)[0].path)  # its blocks stay readable
    assert row(house, "encrypted_backups").verdict == "not_met"
    command(house, second)
    assert row(house, "encrypted_backups").verdict == "met"
    second.rename(away)
    assert row(house, "encrypted_backups").verdict == "met"


def test_the_log_names_who_asked_for_each_backup(house, usb, tmp_path):
    def last_actor():
        return house.audited(AuditAction.BACKED_UP)[0].actor

    encrypt(house)
    press(house, disk=usb.id)
    assert last_actor() == ADMIN
    command(house, tmp_path / "nas", SUDO_USER="nam")
    assert last_actor() == "shell:nam"
    command(house, tmp_path / "nas", TRIGGER_UNIT="nghitruong-backup.timer")
    assert last_actor() == "hub"


def test_a_replaced_code_reaches_every_folder_or_health_names_it(house, usb, tmp_path):
    def finding():
        [found] = check_site(house.site, "en", ["backup_sheet"])["backup_sheet"]
        return found.code, found.values["folders"]

    keys_dir = house.doors.settings.keys_dir
    present, away = tmp_path / "present", tmp_path / "away"
    encrypt(house)
    command(house, present)
    command(house, away)
    away.rename(tmp_path / "drawer")
    old = recovery.read_code(keys_dir)
    admin = house.signed_in(ADMIN, Door.DESK)
    admin.open(BACKUPS_PATH)
    admin.send(RECOVERY_PATH, replace=recovery.sheet_number(old))
    new = recovery.read_code(keys_dir)
    encrypt(house)
    assert recovery.opens_keys(present, new)
    assert not recovery.opens_keys(present, old)
    assert finding() == ("backup_sheet_away", str(away))
    (tmp_path / "drawer").rename(away)
    assert finding() == ("backup_sheet_fails", str(away))
    command(house, away)
    assert finding() == ("backup_sheet_opens", f"{away}, {present}")


def test_a_chosen_disk_counts_for_a_day_after_the_worker_stops(house, usb):
    encrypt(house)
    press(house, disk=usb.id)
    house.later(20 * HOUR)
    (finding,) = check_site(house.site, "en", ["backup_schedule"])["backup_schedule"]
    assert "are set up" in finding.message("en")
    assert "26 hours" in finding.message("en")
    house.later(60 * 24 * HOUR)
    (finding,) = check_site(house.site, "en", ["backup_schedule"])["backup_schedule"]
    assert finding.code == "backup_gone"


def test_recordings_that_were_copied_before_encryption_are_found(house, usb):
    encrypt(house)
    press(house, disk=usb.id)
    copy = usb.mount / "recordings/1/floor.opus"  # as the health page of release 0.5.0 advised
    copy.parent.mkdir(parents=True)
    copy.write_bytes(b"a closed sitting")
    found = row(house, "encrypted_backups")
    assert (found.verdict, str(usb.mount / "recordings") in found.description) == ("not_met", True)
    copy.unlink()
    assert row(house, "encrypted_backups").verdict == "met"
