"""A clerk writes a complete copy to the backup disk, without a shell."""

import pytest

from hub.auth import recovery
from hub.auth.service import Door
from hub.record import disks
from hub.record.backups import list_backups
from office.administration.admin.backups import extras, views
from office.administration.admin.backups.jobs import MOVE
from office.administration.admin.backups.portable import forget_old_place
from office.administration.admin.backups.status import BACKUPS_PATH
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from tests.hub.auth.hall import ADMIN
from tests.office.administration.admin.backups.helpers import house

__all__ = ["house"]

pytestmark = pytest.mark.slow


def test_the_button_writes_the_recordings_and_says_what_comes_next(house, tmp_path, monkeypatch):
    settings = house.doors.settings
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disks.Disk(tmp_path / "usb", 1, 1)])
    disks.choose_disk(settings, tmp_path / "usb", "council")
    settings.recordings_dir.mkdir()
    (settings.recordings_dir / "floor.opus").write_bytes(b"floor")
    admin = house.signed_in(ADMIN, Door.DESK)
    assert 'value="move"' in admin.open(BACKUPS_PATH).text
    assert "Hãy in phiếu khôi phục trước" in admin.send(BACKUPS_PATH, act="move").text
    recovery.create_code(settings.keys_dir)
    recovery.mark_printed(settings.keys_dir)
    with monkeypatch.context() as during:
        during.setattr(views, "is_sitting", lambda _: True)
        assert "Đang có phiên họp" in admin.send(BACKUPS_PATH, act="move").text
    assert house.rows(jobs, "kind") == []

    admin.send(BACKUPS_PATH, act="move")
    assert Worker(house.office, settings, [MOVE]).run_due() == 1
    assert "Không dùng máy này nữa" in admin.open(BACKUPS_PATH).text
    folder = disks.chosen_disk(settings).folder
    assert [file.read_bytes() for file in (folder / extras.SHARED).iterdir()] == [b"floor"]
    assert len(list_backups(folder)) == 1
    assert recovery.are_saved(settings.keys_dir, folder)

    forget_old_place(settings.data_dir)
    assert "Không dùng máy này nữa" not in admin.open(BACKUPS_PATH).text
