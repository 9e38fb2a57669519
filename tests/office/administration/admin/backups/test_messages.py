"""What the pages say when a backup is damaged, foreign or out of reach."""

import io
import os

import pytest

from db.engine import write
from hub.auth import recovery
from hub.auth.service import Door
from hub.record import disks, installations
from office.administration.admin.backups.jobs import BACK_UP
from office.administration.admin.backups.status import BACKUPS_PATH
from office.kit.files.content import save_file, storage_key
from office.kit.files.maintenance import CHECK
from office.kit.files.tables import attachments
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from tests.hub.auth.hall import ADMIN
from tests.nghitruong.cli.backup_owner_helpers import back_up, install
from tests.nghitruong.cli.encrypted_backup_helpers import attach
from tests.office.administration.admin.backups.helpers import house as house

pytestmark = pytest.mark.slow


@pytest.fixture
def usb(tmp_path, monkeypatch):
    (tmp_path / "usb").mkdir()
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disks.Disk(tmp_path / "usb", 1, 1)])
    return tmp_path / "usb"


def backed_up(house, admin, **form):
    if "disk" in form:  # the recovery sheet comes first
        keys = house.doors.settings.keys_dir
        recovery.create_code(keys)
        recovery.mark_printed(keys)
        recovery.start_encrypting(keys)
    admin.open(BACKUPS_PATH)
    admin.send(BACKUPS_PATH, **form)
    assert Worker(house.office, house.doors.settings, [BACK_UP]).run_due() == 1
    return admin.open(BACKUPS_PATH).text


def test_damage_is_told_in_the_readers_language(house, usb):
    settings = house.doors.settings
    digest = save_file(house.office, settings, io.BytesIO(b"scan"), 1)
    with write(house.office) as connection:
        row = {"table_name": "unit", "row_id": "1", "name": "a", "added_at": 1}
        connection.execute(attachments.insert().values(file=digest, **row))
    (settings.files_dir / storage_key(digest)).unlink()
    admin = house.signed_in(ADMIN, Door.DESK)
    assert "stored files are missing" not in backed_up(house, admin, disk=disks.path_id(usb))
    admin.browser.cookies.set("nt-language", "en")
    assert "Details: stored files are missing" in admin.open(BACKUPS_PATH).text


def test_a_backup_says_that_it_passed_over_a_file_known_to_be_lost(house, usb):
    settings = house.doors.settings
    digest = attach(settings.data_dir, "don.txt", b"a letter")
    (settings.files_dir / storage_key(digest)).unlink()
    with write(house.office) as connection:
        enqueue(connection, CHECK)
    Worker(house.office, settings, [CHECK]).run_due()
    page = backed_up(house, house.signed_in(ADMIN, Door.DESK), disk=disks.path_id(usb))
    assert "Đã sao lưu và kiểm tra lại." not in page
    assert "trừ 1 tệp" in page


def test_a_clerk_gets_a_folder_of_her_own_on_a_shared_disk(house, usb, tmp_path):
    settings = house.doors.settings
    disks.choose_disk(settings, usb, installations.folder_name(settings, usb / disks.FOLDER))
    taken = disks.chosen_disk(settings).folder
    back_up(install(tmp_path / "other"), taken)
    admin = house.signed_in(ADMIN, Door.DESK)
    assert "hệ thống khác" in backed_up(house, admin, act="back_up")
    assert "Đã sao lưu và kiểm tra lại" in backed_up(house, admin, disk=disks.path_id(usb))
    assert disks.chosen_disk(settings).folder != taken


def test_the_restore_page_names_a_folder_that_it_cannot_open(house, usb, monkeypatch):
    closed = [usb / "tan-phu", usb / "lost+found"]
    for folder in closed:
        folder.mkdir()
    access = os.access  # root may open any folder
    monkeypatch.setattr(
        os, "access", lambda path, *a, **k: path not in closed and access(path, *a, **k)
    )
    monkeypatch.setattr(
        "office.administration.admin.backups.restoring.is_empty", lambda *_, **__: True
    )
    page = house.signed_in(ADMIN, Door.DESK).open(f"{BACKUPS_PATH}/restore").text
    assert str(usb / "tan-phu") in page
    assert "lost+found" not in page
