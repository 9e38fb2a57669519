"""An administrator turns encryption on, removes what is readable, and includes the recordings."""

import os
import shutil
from hashlib import sha256
from random import Random

import pytest

from db.engine import write
from hub.auth import keys, links, recovery
from hub.auth.audit import ActingUser
from hub.auth.key_history import register_key
from hub.auth.service import Door
from hub.catalogue import text
from hub.record import backups, disks, encrypted_backups
from hub.settings import Settings
from office.admin.backups import extras, restoring
from office.admin.backups.jobs import BACK_UP, REMOVE_UNENCRYPTED, TRY_RESTORE
from office.admin.backups.status import BACKUPS_PATH
from office.kit.jobs import enqueue
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from tests.hub.auth.hall import ADMIN
from tests.nghitruong.cli.test_encrypted_backup import attach, damaged
from tests.office.admin.backups.test_move import house as house
from tests.office.admin.health.test_health import result

pytestmark = pytest.mark.slow


def test_a_new_installation_encrypts_once_its_sheet_is_confirmed(hub):
    keys_dir = hub.doors.settings.keys_dir
    assert links.first_administrator(hub.doors, "Quản trị", 1)
    recovery.create_code(keys_dir)
    assert not recovery.encrypts_backups(keys_dir)
    recovery.mark_printed(keys_dir)
    assert recovery.encrypts_backups(keys_dir)


@pytest.fixture
def encrypted(house, tmp_path, monkeypatch):
    """Return the folder of an encrypted backup, on a disk that the administrator has chosen."""
    settings = house.doors.settings
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disks.Disk(tmp_path / "usb", 1, 1)])
    disks.choose_disk(settings, tmp_path / "usb", "council")
    register_key(house.doors, house.now)
    attach(settings.data_dir, "don.txt", b"a letter")
    recovery.create_code(settings.keys_dir)
    recovery.mark_printed(settings.keys_dir)
    recovery.start_encrypting(settings.keys_dir)
    assert outcome(house, BACK_UP)["key"] == "backups.done"
    return disks.chosen_disk(settings).folder


def outcome(house, kind):
    with write(house.office) as connection:
        enqueue(connection, kind, owner=ADMIN)
    Worker(house.office, house.doors.settings, [kind]).run_due()
    return house.rows(jobs, "outcome")[-1][0]


def test_a_trial_uses_the_sheet_on_paper_and_not_the_keys_of_this_pc(house, encrypted):
    keys_dir = house.doors.settings.keys_dir
    on_paper = recovery.sheet_number(recovery.read_code(keys_dir))
    recovery.create_code(keys_dir)
    outcome(house, BACK_UP)
    tried = outcome(house, TRY_RESTORE)
    assert (tried["key"], tried["values"]["number"]) == ("backups.tried_with_sheet", on_paper)
    for file in encrypted.glob("nghitruong.keys-*"):
        if ".new" not in file.name:
            file.unlink()
    assert outcome(house, TRY_RESTORE)["key"] == "backups.trial_locked"


@pytest.mark.parametrize("part", ["nghitruong.keys-*.copy", "*/*.manifest", "file"])
def test_a_trial_reports_damage_that_a_restore_would_get_over(house, encrypted, part):
    if part == "file":
        key = keys.read_key(house.doors.settings.keys_dir)
        store = encrypted_backups.EncryptedFolder(encrypted, key).files
        file = store.path(sha256(b"a letter").hexdigest())
    else:
        (file,) = encrypted.glob(part)
    with damaged(file, Random(1)):
        assert outcome(house, TRY_RESTORE)["key"] == "backups.trial_damaged"
        assert result(house, "backup") == "problem backup_trial_failed"
    assert outcome(house, TRY_RESTORE)["key"] == "backups.tried_with_sheet"
    assert result(house, "backup") != "problem backup_trial_failed"


@pytest.mark.parametrize("lost", ["nghitruong-2*[0-9]", backups.ENCRYPTED_FILES])
def test_a_disk_that_lost_its_backups_has_no_good_one(house, encrypted, lost):
    house.go_to_today()  # the backup is dated by the machine
    assert result(house, "backup") != "problem backup_emptied"
    shutil.rmtree(*encrypted.glob(lost))
    assert result(house, "backup") == "problem backup_emptied"
    page = house.signed_in(ADMIN, Door.DESK).open(BACKUPS_PATH)
    assert text("vi", "health.backup_emptied") in page.text


def test_an_upgraded_installation_is_offered_it(house, tmp_path, monkeypatch):
    settings = house.doors.settings
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disks.Disk(tmp_path / "usb", 1, 1)])
    monkeypatch.setattr(extras, "SPARE_BYTES", 0)
    disks.choose_disk(settings, tmp_path / "usb", "council")
    folder = disks.chosen_disk(settings).folder
    admin = house.signed_in(ADMIN, Door.DESK)

    def press(act):
        assert f'value="{act}"' in admin.open(BACKUPS_PATH).text
        admin.send(BACKUPS_PATH, act=act)
        Worker(house.office, settings, [BACK_UP, REMOVE_UNENCRYPTED, TRY_RESTORE]).run_due()
        return [backups.is_encrypted(backup.path) for backup in backups.list_backups(folder)]

    admin.open(BACKUPS_PATH)
    admin.send(BACKUPS_PATH, act="encrypt")
    assert not recovery.encrypts_backups(settings.keys_dir)
    code = recovery.create_code(settings.keys_dir)
    recovery.mark_printed(settings.keys_dir)
    assert press("back_up") == [False]
    assert press("encrypt") == [False, True]
    settings.recordings_dir.mkdir()
    for name in ("finished.opus", "growing.opus"):
        (settings.recordings_dir / name).write_bytes(name.encode())
    os.utime(settings.recordings_dir / "finished.opus", (1, 1))
    press("include_recordings")
    assert press("remove_unencrypted") == [True, True]
    press("back_up")
    press("try")
    assert "remove_unencrypted" not in admin.open(BACKUPS_PATH).text
    assert set(house.rows(jobs, "state")) == {("done",)}

    new = Settings(data_dir=tmp_path / "new")
    new.data_dir.mkdir()
    source, key_files = restoring.unlock(restoring.find_sources(new), code)
    preparation = restoring.Preparation(new, source, key_files, ActingUser("admin", ""))
    preparation.run()
    assert (preparation.error, preparation.extras) == (None, extras.Staged(1, []))
    staged = new.data_dir / recovery.PREPARING / extras.STAGED / "recordings"
    assert [file.read_bytes() for file in staged.iterdir()] == [b"finished.opus"]
