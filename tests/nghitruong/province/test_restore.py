"""Restoring a whole province on a new server, with real processes."""

import io
import shutil
import signal
import subprocess
import sys

import pytest

from hub.auth import recovery
from hub.record import backups
from nghitruong.__main__ import main
from nghitruong.province import records, settings
from nghitruong.province.records import State
from tests.nghitruong.province.helpers import assert_restored, end_of, events_in, with_session
from tests.nghitruong.province.served import a_province
from tests.support.failures import expects_error
from tests.support.machine import require
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(600)]


@pytest.fixture
def restore(monkeypatch, capsys):
    """Return the command's status and all that it printed."""

    def run(disk, folder, code, *options):
        monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")
        monkeypatch.setattr("sys.stdin", io.StringIO(f"{code}\n"))
        capsys.readouterr()
        status = main(["province", "restore", str(disk), "--data", str(folder), *options])
        return status, "".join(capsys.readouterr())

    return run


def facts_of(folder):
    return [
        (it.name, it.number, it.organ_id, it.state, it.quota_mb, it.token_digest)
        for it in records.read_all(folder / "councils")
    ]


@expects_error("tan-phu: backup failed")
def test_a_server_that_was_set_up_again_gets_the_lost_province(tmp_path, bundled, restore):
    require("nginx")
    disk = tmp_path / "disk/backups"
    disk.mkdir(parents=True)
    with a_province(tmp_path / "lost", backups_at=str(disk), quota_mb=900) as lost:
        _, commune, moved = lost.prepare(["Tân Phú", "Phong Hải"])
        cookies = with_session(lost, commune)
        moved.update(state=State.SUSPENDED)
        lost.start()
        assert lost.act("backup", "tan-phu") + lost.act("quota", "tan-phu", quota_mb=777) == []
        assert lost.act("token", "phong-hai") == []
        token = lost.client.status().notices[0].split('"')[-2]
        tray = lost.settings.exchange_dir / moved.record.organ_id
        tray.mkdir()
        (tray / "1.edxml").write_bytes(b"<letter>on its way</letter>")
        lost.client.status()
        lost.process.kill()
    sealed = b"".join(
        file.read_bytes() for file in disk.glob("*.province-*/**/*") if file.is_file()
    )
    assert b"on its way" not in sealed
    assert b"H99.01" not in sealed

    with a_province(tmp_path / "new", backups_at=str(disk)) as new:
        *_, new_commune = new.prepare(["Ưu Lộc", "Tân Phú"])  # so that the identifiers differ
        clerk = new.start().http("hop-tan-phu", cookies)
        assert clerk.get("/office").status_code != 200
        # The empty council is awake now, and may try this by itself too.
        assert "run province restore first" in new.act("backup", "tan-phu")[0]
        status, told = restore(disk.parent, new.settings.folder, new.code)
        assert (status, "type the lost server's code" in told) == (2, True)
        status, told = restore(disk.parent, tmp_path / "third", new.code)
        assert (status, "backups of tan-phu belong to another code" in told) == (2, True)
        status, told = restore(disk.parent, new.settings.folder, lost.code)
        assert status == 0, told
        assert facts_of(new.settings.folder) == [
            *facts_of(lost.settings.folder),
            ("uu-loc", 3, "H99.01.003", State.ACTIVE, 900, ""),
        ]
        made_at = backups.complete_backups(commune.backups)[-1].at
        assert f"from the backup of {made_at:%H:%M:%S %d/%m/%Y}" in told
        assert "Councils that are back: 4 of 4" in told
        assert events_in(new.settings.councils_dir / "tan-phu/data") == events_in(commune.data)
        assert_restored(new, new_commune, cookies)
        assert len(end_of(new, moved.record.organ_id, token).waiting()) == 1
        assert recovery.read_code(new.settings.keys_dir) == lost.code
        assert new.act("backup", "tan-phu") == []


@pytest.mark.long
@expects_error("phong-hai: restore failed")
def test_a_restore_is_resumed_and_names_a_bad_council(tmp_path, bundled, restore):
    require("nginx")
    disk = tmp_path / "disk"
    disk.mkdir()
    with a_province(tmp_path / "lost", backups_at=str(disk)) as province:
        _, good, older, bad = province.prepare(["Tân Phú", "Ưu Lộc", "Phong Hải"])
        cookies = with_session(province, good)
        with_session(province, older)
        with_session(province, bad)
        assert province.start().act("backup") + province.act("backup", "uu-loc") == []
        assert province.act("suspend", "uu-loc") == []
        province.stop()
        expected, events = facts_of(province.settings.folder), events_in(good.data)
        for council in (older, bad):
            newest = backups.complete_backups(council.backups)[-1].path
            (newest / "live.sqlite3").write_bytes(b"damaged" * 1000)
        folder = province.settings.folder
        shutil.rmtree(folder)

        command = [sys.executable, "-m", "nghitruong", "province", "restore", str(disk)]
        with subprocess.Popen([*command, "--data", str(folder)], stdin=subprocess.PIPE) as first:
            first.stdin.write(province.code.encode())
            first.stdin.close()
            clerk = province.http("hop-tan-phu", cookies)
            wait_until(lambda: "is being restored" in clerk.get("/office").text, PATIENCE)
            first.send_signal(signal.SIGINT)
        assert first.returncode == 130
        assert not bad.data.exists()

        status, told = restore(disk, folder, province.code)
        assert status == 1
        assert "xã Phong Hải could not be restored" in told
        assert "The newest backup of xã Ưu Lộc could not be restored" in told
        assert "Councils that are back: 3 of 4" in told
        assert settings.load(folder) == province.settings
        assert (facts_of(folder), events_in(good.data)) == (expected, events)
        province.start()
        assert clerk.get("/office").status_code == 200
        assert "is being restored" in province.http("hop-phong-hai").get("/office").text
        assert not bad.data.exists()


@pytest.mark.long
@expects_error("tan-phu: backup failed")
def test_moving_in_takes_the_real_backup_while_the_empty_council_is_awake(tmp_path, bundled):
    require("nginx")
    (disk := tmp_path / "disk").mkdir()
    with a_province(tmp_path / "lost", backups_at=str(disk)) as lost:
        _, real = lost.prepare(["Tân Phú"])
        cookies = with_session(lost, real)
        assert lost.start().act("backup", "tan-phu") == []
    before = backups.list_backups(real.backups)
    with a_province(tmp_path / "new", backups_at=str(disk)) as new:
        _, empty = new.prepare(["Tân Phú"])
        clerk = new.start().http("hop-tan-phu", cookies)
        assert clerk.get("/office").status_code != 200
        assert "run province restore first" in new.act("backup", "tan-phu")[0]
        assert backups.list_backups(real.backups) == before
        assert new.act("move_in", "tan-phu", folder=str(real.backups), code=lost.code) == []
        assert events_in(empty.data) == events_in(real.data)
        assert_restored(new, empty, cookies)
        assert new.act("backup", "tan-phu") == []
        assert backups.list_backups(real.backups)[0] == before[0]
