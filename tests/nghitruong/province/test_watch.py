"""The copy of a province's own records, and the technician's mail."""

from contextlib import ExitStack
from functools import partial
from tempfile import TemporaryDirectory
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from hub.auth import recovery
from hub.auth.service import MINUTE
from hub.clock import machine_time
from nghitruong.__main__ import main
from nghitruong.province import client, moving, records_backup, watch
from nghitruong.province import settings as province_settings
from nghitruong.province.activation import listen
from nghitruong.province.alerts import Alerts
from nghitruong.province.province import Province
from nghitruong.province.records import Report, State
from nghitruong.province.status import province_status
from office.kit.council.profile import CouncilLevel
from tests.office.sessions.members.council import Postbox
from tests.support.failures import expects_error


@pytest.fixture
def province(tmp_path):
    (tmp_path / "disk").mkdir()
    values = {"name": "tỉnh Hương Giang", "domain": "hdnd.test", "organ_id": "H99.01"}
    values |= {"backups_at": str(tmp_path / "disk"), "sockets_at": "sockets", "language": "en"}
    settings = province_settings.create(tmp_path / "province", values)
    recovery.create_code(settings.keys_dir)
    made = Province(settings)
    made.register_own()
    made.register(CouncilLevel.COMMUNE, "Tân Phú").update(state=State.ACTIVE)
    return made


async def saved(province):
    await watch.save_records(province)
    settings = province.settings
    return records_backup.read(settings.backups_dir, recovery.read_code(settings.keys_dir))


async def test_the_copy_follows_each_change_and_forgets_no_unreadable_council(province):
    first = await saved(province)
    assert await saved(province) == first  # with its time, so nothing was written
    province.find("tan-phu").update(quota_mb=7)
    assert [record.quota_mb for record in (await saved(province)).councils] == [5120, 7]
    del province.councils["tan-phu"]
    assert [record.quota_mb for record in (await saved(province)).councils] == [5120, 7]


async def test_a_delivered_package_is_kept_until_its_recipient_is_backed_up(province):
    commune = province.find("tan-phu")
    package = province.settings.exchange_dir / commune.record.organ_id / "1.edxml"
    package.parent.mkdir(parents=True)
    package.write_bytes(b"<letter/>")
    await saved(province)
    package.unlink()
    assert [one.name for one in (await saved(province)).packages] == ["1.edxml"]
    commune.update(backed_up_at=machine_time() + MINUTE)
    assert (await saved(province)).packages == []
    assert list(province.settings.backups_dir.glob("*/packages/*")) == []


@expects_error("the backup disk is missing")
async def test_a_missing_disk_is_one_problem_and_is_not_made_anew(province):
    province.settings.backups_dir.rmdir()
    assert not await province.find("tan-phu").back_up()
    await watch.save_records(province)
    status = province_status(province, "en")
    assert [problem.partition(":")[0] for problem in status.problems] == [
        "The backup disk is missing"
    ]
    assert [council.problems for council in status.councils] == [[], []]
    assert not province.settings.backups_dir.exists()


def test_a_councils_old_view_of_its_backups_is_no_problem(province):
    province.find("tan-phu").update(report=Report(problems=("backup", "mail")))
    [problem] = province_status(province, "en").councils[1].problems
    assert ("Backup" in problem, "mail" in problem.lower()) == (False, True)


def test_doctor_checks_a_province_whose_server_is_stopped(province, capsys, monkeypatch):
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")
    province.settings.backups_dir.rmdir()
    assert main(["doctor", "--data", str(province.settings.folder)]) == 1
    told = capsys.readouterr().out
    for words in ("tan-phu: Xã Tân Phú", "is not running", "The backup disk is missing"):
        assert words in told


def test_a_command_waits_for_a_server_that_is_starting(province, monkeypatch):
    with TemporaryDirectory(dir="/tmp") as sockets:  # as systemd makes it
        settings = replace(province.settings, sockets_at=sockets)
        with ExitStack() as stack:
            start = partial(listen, settings.control_socket)
            clock = SimpleNamespace(
                monotonic=lambda: 0, sleep=lambda _: stack.enter_context(start())
            )
            monkeypatch.setattr(client, "time", clock)
            assert client.ProvinceClient(settings)._wait_for_start()
        assert not client.ProvinceClient(settings)._wait_for_start()


@pytest.mark.parametrize(
    ("given", "written"),
    [
        ("", "nghitruong-backups/tan-phu"),
        ("xa", "nghitruong-backups/xa"),
        ("nghitruong-backups", "nghitruong-backups/tan-phu"),
        ("nghitruong-backups/xa", "nghitruong-backups/xa"),
        ("archive/xa", "archive/xa"),
    ],
)
def test_a_move_goes_where_a_pc_looks_on_a_disk(province, tmp_path, monkeypatch, given, written):
    (stick := tmp_path / "stick").mkdir()
    monkeypatch.setattr(moving, "_is_other_disk", lambda _, path: path == stick)
    assert moving.folder_on_disk(province.find("tan-phu"), stick / given) == stick / written


@expects_error("the technician's mail was not sent")
def test_each_failure_is_mailed_once_and_several_together(province, monkeypatch):
    postbox = Postbox()
    for name, value in postbox.settings.items():
        monkeypatch.setenv(f"NGHITRUONG_{name.upper()}", str(value))
    settings = replace(province.settings, technician_email="kt@hdnd.test")
    alerts = Alerts(settings)

    def mailed(minute, *failures):
        alerts.report(settings, list(failures), minute * MINUTE)
        return [mail.get_content().split()[:2] for mail in postbox.take().values()]

    assert mailed(0, "a") == []
    assert alerts.error.reason == "notices.mail_unreachable"
    with postbox.listening():
        assert mailed(10, "a") == [["a", "Each"]]
        assert mailed(11, "a", "b") == []
        assert mailed(20, "a", "b", "c") == [["b", "c"]]
        alerts = Alerts(settings)  # a restart
        assert mailed(40, "a") + mailed(50, "a", "b") + mailed(120, "a") == []
        assert mailed(121, "a", "b") == [["b", "Each"]]


async def test_an_exchanged_disk_is_not_taken_to_hold_the_backups(province, tmp_path):
    council = province.find("tan-phu")
    council.update(backed_up_at=5)
    await saved(province)
    await saved(province)
    assert (council.record.backed_up_at, council.record.changed) == (5, False)
    (tmp_path / "disk").rename(tmp_path / "away")
    (tmp_path / "disk").mkdir()
    await saved(province)
    assert (council.record.backed_up_at, council.record.changed) == (0, True)
