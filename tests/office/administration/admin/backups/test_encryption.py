"""Backups are encrypted once the sheet's code is typed back, and hold the recordings that fit."""

import errno
import os
import re
import shutil
import time
from hashlib import sha256
from pathlib import Path
from random import Random
from unittest.mock import Mock

import pytest

from db.engine import write
from hub.auth import accounts, keys, links, recovery
from hub.auth.audit import ActingUser
from hub.auth.key_history import register_key
from hub.auth.service import Door
from hub.catalogue import text
from hub.record import backups, disks, encrypted_backups
from hub.record.packing import unpacked
from hub.settings import Settings
from nghitruong.cli import CommandError
from nghitruong.cli.backup import create_backup
from office.administration.admin.backups import extras, recordings, restoring
from office.administration.admin.backups.jobs import BACK_UP, TRY_RESTORE
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH
from office.administration.admin.backups.views import SHEET_PATH
from office.kit.jobs import enqueue
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from tests.hub.auth.hall import ADMIN, CLERK, HA, PASSWORD
from tests.hub.web.guests import where
from tests.nghitruong.cli.encrypted_backup_helpers import attach, damaged, files_in
from tests.nghitruong.cli.typed import asked, done
from tests.office.administration.admin.backups.helpers import house as house
from tests.office.administration.admin.health.health_helpers import result

pytestmark = pytest.mark.slow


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


def test_nothing_readable_reaches_the_disk_in_a_first_run(house, tmp_path, monkeypatch):
    settings, mount = house.doors.settings, tmp_path / "usb"
    mount.mkdir()
    disk = disks.Disk(mount, 1, 1)
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disk])
    monkeypatch.setattr(disks, "is_on_server", lambda _, folder: not folder.is_relative_to(mount))
    recovery.encrypt_once_printed(settings.keys_dir)
    register_key(house.doors, house.now)
    name = accounts.find(house.doors, HA).name.encode()
    record(settings, "1/1/voice-1-p-lan.opus", name)
    admin = house.signed_in(ADMIN, Door.DESK)

    def on_disk(folder=mount):
        return b"".join(bytes(file) + file.read_bytes() for file in files_in(folder))

    admin.open(BACKUPS_PATH)
    assert text("vi", "backups.sheet_first") in admin.send(BACKUPS_PATH, disk=disk.id).text
    admin.send(RECOVERY_PATH)
    code = re.search(r'recovery-code"[^>]*>([\w-]+)', admin.open(SHEET_PATH).text)[1]
    assert code not in admin.open(BACKUPS_PATH).text
    for wrong in ("", code[:-1] + "U", recovery.create_code(tmp_path)):
        assert 'role="alert"' in admin.send(SHEET_PATH, code=wrong).text
    (timer := tmp_path / "timer").mkdir()
    for folder, move in ((mount, False), (timer, True)):
        with pytest.raises(CommandError, match="cannot_encrypt_sheet"):
            create_backup(settings.data_dir, folder, move=move)
    done(asked("backup", "--data", settings.data_dir, timer))
    assert (on_disk(), name in on_disk(timer)) == (b"", True)

    admin.send(SHEET_PATH, code=code.lower())
    admin.open(BACKUPS_PATH)
    admin.send(BACKUPS_PATH, disk=disk.id)
    house.work()
    done(asked("backup", "--data", settings.data_dir, timer))
    assert result(house, "recordings") == "ok recordings_included"
    for mark in (name, b"SQLite format", b"p-lan", code.encode()):
        assert mark not in on_disk() + on_disk(timer)
    assert restored(tmp_path, code) == ({"voice-1-p-lan.opus": name}, ())


def test_a_first_start_and_a_first_import_each_make_a_new_installation(hub, tmp_path):
    assert links.first_administrator(hub.doors, "Quản trị", 1)
    assert recovery.read_state(hub.doors.settings.keys_dir).will_encrypt
    done(asked("import", "--data", tmp_path / "new", "nghitruong/demo/council.json"))
    assert recovery.read_state(tmp_path / "new/keys").will_encrypt


def test_an_upgraded_council_goes_on_and_is_led_to_the_sheet(house, tmp_path, monkeypatch):
    settings = house.doors.settings
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disks.Disk(tmp_path / "usb", 1, 1)])
    monkeypatch.setattr(disks, "is_on_server", lambda *_: False)
    disks.choose_disk(settings, tmp_path / "usb", "council")
    keys.write_private(settings.keys_dir / "encrypt-backups.waiting", b"")  # of release 0.5.0
    for person in (ADMIN, CLERK):
        house.staff(person)

    def landing(person):
        house.later(60)
        guest = house.guest()
        guest.open("/sign-in/staff")
        return where(
            guest.send("/sign-in/staff", login=person, password=PASSWORD, code=house.code())
        )

    def kinds():
        found = backups.list_backups(disks.chosen_disk(settings).folder)
        return [backups.is_encrypted(backup.path) for backup in found]

    assert (outcome(house, BACK_UP)["key"], kinds()) == ("backups.done", [False])
    assert (landing(ADMIN), landing(CLERK) == BACKUPS_PATH) == (BACKUPS_PATH, False)
    code = recovery.create_code(settings.keys_dir)
    recovery.mark_printed(settings.keys_dir)  # by the button of an earlier release
    assert landing(ADMIN) == BACKUPS_PATH
    admin = house.signed_in(ADMIN, Door.DESK)
    admin.open(BACKUPS_PATH)
    admin.send(SHEET_PATH, code=code)
    house.work()
    assert (landing(ADMIN), set(kinds())) == ("/office", {True})


def record(settings, name, content, modified=1):
    file = settings.recordings_dir / name
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(content)
    os.utime(file, (modified, modified))


def restored(tmp_path, code):
    """Return the recordings that a new PC gets, and the names of those that it does not."""
    new = Settings(data_dir=tmp_path / "new", files_spare_mb=0)
    new.data_dir.mkdir(exist_ok=True)
    source, key_files = restoring.unlock(restoring.find_sources(new), code)
    preparation = restoring.Preparation(new, source, key_files, ActingUser("admin", ""))
    preparation.run()
    assert preparation.error is None
    staged = files_in(new.data_dir / recovery.PREPARING / extras.STAGED)
    missing = tuple(sorted(Path(name).name for name in preparation.extras.missing))
    return {file.name: file.read_bytes() for file in staged}, missing


def test_video_gives_way_to_sound_and_both_to_the_record(house, encrypted, tmp_path, monkeypatch):
    settings, random, unit = house.doors.settings, Random(1), 4 << 20
    code, real_usage = recovery.read_code(settings.keys_dir), shutil.disk_usage

    def used():
        return sum(file.stat().st_size for file in files_in(encrypted))

    def usage(folder):
        found = real_usage(folder)
        return found._replace(free=total - used()) if folder == encrypted else found

    def back_up(*new):
        for name in new:
            record(settings, name, random.randbytes(unit), len(files_in(settings.recordings_dir)))
        key = outcome(house, BACK_UP)["key"]
        saved, missing = restored(tmp_path, code)
        assert all((settings.recordings_dir / name).read_bytes() == saved[name] for name in saved)
        return key, result(house, "recordings"), missing

    monkeypatch.setattr(recordings, "SPARE_BYTES", 0)
    monkeypatch.setattr(shutil, "disk_usage", usage)
    total = 1 << 40
    assert back_up("a.webm", "b.webm", "c.opus") == ("backups.done", "ok recordings_included", ())

    full = "backups.done_without_recordings", "problem recordings_no_room"
    newest = backups.list_backups(encrypted)[-1].path
    with unpacked(newest, keys.read_key(settings.keys_dir)) as copy:
        databases = sum(file.stat().st_size for file in copy.iterdir())
    total = used() + 2 * databases + unit // 2
    assert back_up("d.opus", "e.webm") == (*full, ("a.webm", "e.webm"))
    for _ in range(2):  # the record grows by more than was left for it
        attach(settings.data_dir, "scan", random.randbytes(unit))
    assert back_up()[:2] == full
    assert {"a.webm", "b.webm", "e.webm"} < set(restored(tmp_path, code)[1])
    assert outcome(house, TRY_RESTORE)["key"] == "backups.tried_with_sheet"
    total = 1 << 40
    assert back_up() == ("backups.done", "ok recordings_included", ())


def test_no_trouble_with_a_recording_fails_the_backup(house, encrypted, tmp_path, monkeypatch):
    settings = house.doors.settings
    code = recovery.read_code(settings.keys_dir)
    record(settings, "finished.opus", b"finished")
    record(settings, "growing.opus", b"growing", time.time())
    record(settings, "made/clip.opus", b"cut again")
    assert result(house, "recordings") == "warning recordings_waiting"
    with monkeypatch.context() as patch:
        patch.setattr(extras, "_describe", Mock(side_effect=OSError(errno.EIO, "bad sector")))
        assert outcome(house, BACK_UP)["key"] == "backups.done_without_recordings"
    assert result(house, "recordings") == "problem recordings_failed"
    assert outcome(house, BACK_UP)["key"] == "backups.done"
    assert restored(tmp_path, code) == ({"finished.opus": b"finished"}, ("growing.opus",))

    admin = house.signed_in(ADMIN, Door.DESK)
    assert 'value="omit_recordings"' in admin.open(BACKUPS_PATH).text
    admin.send(BACKUPS_PATH, act="omit_recordings")
    outcome(house, BACK_UP)
    assert restored(tmp_path, code) == ({}, ("finished.opus", "growing.opus"))
    assert result(house, "recordings") == "warning recordings_omitted"
