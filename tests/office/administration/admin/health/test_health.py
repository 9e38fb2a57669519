"""The checks, their page, the alerts and the support file."""

import json
from datetime import timedelta
from threading import Event
from types import SimpleNamespace

import pytest
from msgspec import structs

from db.engine import write
from hub.auth import certificates, recovery
from hub.auth.backups import Backups, record_backup
from hub.auth.service import Door
from hub.catalogue import text
from hub.clock import localtime
from hub.record import disks
from hub.settings import Settings, default_values
from hub.web.users import HubFaults
from office.administration.admin.backups.status import BackupStatus
from office.administration.admin.health import checks, monitor, support
from office.administration.admin.health.findings import PATH, SKIPPED, Status, flatten, with_status
from office.administration.admin.health.monitor import HealthMonitor
from office.administration.admin.health.runner import check_site, installation_of, run_checks
from office.administration.admin.health.tables import health_problem
from office.kit.files.maintenance import CHECK
from office.kit.files.tables import files
from office.kit.jobs import queue
from office.kit.jobs.tables import jobs
from office.kit.notices.tables import mailbox, notice
from office.kit.registry import job_kinds
from office.sessions.documents.pipeline import parts
from tests.hub.auth.hall import ADMIN, PEOPLE
from tests.office.administration.admin.health.health_helpers import configure, house, result
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.support.pace import PATIENCE
from tests.support.scanner import imitation

__all__ = ["house"]

pytestmark = pytest.mark.slow
DAY = 86_400


def poll(watcher, times=2):
    for _ in range(times):
        watcher.poll()


def test_a_new_offline_installation_gets_advice_but_no_alert(house):
    report = check_site(house.site, "en")
    bad = {finding.code: finding.link for _, finding in flatten(report) if finding.is_bad}
    assert bad == {
        "backup_none": "/office/admin/backups",
        "keys_unprinted": "/office/admin/recovery",
    }
    assert not with_status(report, Status.SKIPPED)
    poll(HealthMonitor(house.site))
    assert house.rows(notice, "key") == []
    house.later(4 * DAY)
    assert result(house, "backup") == "problem backup_none"
    assert result(house, "keys") == "problem keys_unprinted"


def test_a_scanner_that_is_installed_must_answer(house):
    assert result(house, "scanner") == "unused scanner_unused"
    with imitation() as address:
        configure(house, clamd_socket=address)
        assert result(house, "scanner") == "ok scanner_ok"
    assert result(house, "scanner") == "problem scanner_away"


def test_a_stopped_worker_is_a_problem_until_it_runs_again(house):
    assert result(house, "jobs") == "unused jobs_none"
    with write(house.office) as connection:
        queue.schedule(connection, job_kinds().values(), house.now)
    house.later(14 * 60)
    assert result(house, "jobs") == "ok jobs_ok"
    house.later(2 * 60)
    assert result(house, "jobs") == "problem jobs_stopped"
    with write(house.office) as connection:  # somebody queues a job, and stops it again
        stopped = {"kind": next(iter(job_kinds())), "args": {}, "state": "cancelled"}
        connection.execute(jobs.insert().values(**stopped, updated_at=house.now))
    assert result(house, "jobs") == "problem jobs_stopped"
    house.work()
    assert result(house, "jobs") == "ok jobs_ok"


def test_a_lasting_problem_is_announced_once_by_notice_mail_and_today(house):
    with write(house.office) as connection:
        box = {"person": ADMIN, "address": ADDRESS, "language": "vi", "muted": ""}
        connection.execute(mailbox.insert(), box)
    admin = house.signed_in(ADMIN, Door.DESK)
    headline = "Máy chủ có sự cố: Ổ đĩa"
    configure(house, files_spare_mb=10**11)
    watcher = HealthMonitor(house.site)
    watcher.poll()
    assert house.rows(notice, "person") == []
    poll(watcher)
    poll(HealthMonitor(house.site))  # after a restart
    assert house.rows(notice, "person", "link", "mail_at") == [(ADMIN, PATH, house.now)]
    assert headline in admin.open("/office").text
    assert headline not in house.clerk.open("/office").text
    assert "Đừng xóa gì trong thư mục dữ liệu" in admin.open(PATH).text

    configure(house, files_spare_mb=0)
    assert 'data-status="problem"' not in admin.open(PATH).text
    assert house.rows(health_problem, "id") == []
    configure(house, files_spare_mb=10**11)
    poll(watcher)
    assert len(house.rows(notice, "person")) == 2
    configure(house, files_spare_mb=0)
    watcher.poll()
    assert house.rows(health_problem, "id") == []


def test_backups_are_judged_by_place_age_and_result(house, tmp_path):
    record_backup(house.engine, str(tmp_path), house.now, proven=True)
    assert result(house, "backup") == "warning backup_same_disk"
    record_backup(house.engine, str(tmp_path / "taken home"), house.now, proven=True)
    house.later(DAY)
    assert result(house, "backup") == "ok backup_ok"
    house.later(DAY)
    assert result(house, "backup") == "problem backup_old"
    record_backup(house.engine, str(tmp_path), house.now, proven=False)
    assert result(house, "backup") == "problem backup_failed"


def test_recordings_are_in_no_backup_until_backups_are_encrypted(house, tmp_path):
    settings = house.site.auth.settings
    assert result(house, "recordings") == "unused recordings_none"
    (settings.recordings_dir / "1").mkdir(parents=True)
    (settings.recordings_dir / "1/floor.opus").write_bytes(b"floor")
    disks.choose_disk(settings, tmp_path / "usb", "council")
    assert result(house, "recordings") == "warning recordings_unsaved"


def test_after_a_weekend_the_backup_gets_time_to_run(house, monkeypatch):
    monkeypatch.setattr(monitor, "BACKUP_GRACE", 5)
    record_backup(house.engine, "disk", house.now, proven=True)
    house.later(2.5 * DAY)
    watcher = HealthMonitor(house.site)
    poll(watcher, 5)
    assert house.rows(health_problem, "id") == []
    poll(watcher)  # the second poll skips the check, and must keep its problem
    assert house.rows(health_problem, "id") == [("backup:backup_old",)]


def test_a_clock_that_went_back_or_was_never_set(house):
    house.later(-3600)
    assert result(house, "clock") == "problem clock_behind"
    house.now = 0
    assert result(house, "clock") == "problem clock_unset"


def test_keys_that_are_unsaved_damaged_or_lost(house, tmp_path):
    folder = tmp_path / "keys"
    recovery.create_code(folder)
    recovery.mark_printed(folder)
    assert result(house, "keys") == "warning keys_unsaved"
    (folder / "installation.key").write_bytes(b"short")
    assert result(house, "keys") == "problem keys_bad"
    folder.rename(tmp_path / "elsewhere")
    assert result(house, "keys") == "problem keys_lost"
    assert not folder.exists()


def test_converters_and_their_sandbox(house, monkeypatch):
    for missing, expected in (
        (parts.OCR, "warning converters_missing"),
        (parts.CONTAINER, "warning converters_container"),
        (parts.NAMESPACES, "problem sandbox"),
    ):
        monkeypatch.setattr(parts, "missing_parts", [missing].copy)
        assert result(house, "converters") == expected


def test_the_mail_server_is_asked_without_sending(house):
    with MailServer() as server:
        values = structs.asdict(server.settings)
        configure(house, **{name: values[name] for name in values if name.startswith("smtp")})
        assert result(house, "mail") == "problem mail_failed"
        server.start()
        assert (result(house, "mail"), server.mails) == ("ok mail_ok", [])


@pytest.mark.both_databases
def test_a_failing_mail_job_is_a_fault_of_the_server(house):
    with MailServer() as server:
        server.start()
        values = structs.asdict(server.settings)
        configure(house, **{name: values[name] for name in values if name.startswith("smtp")})
        fine, refused, failed = "ok mail_ok", "warning sending_refused", "problem sending_failed"
        for kind, state, reason, expected in (
            ("files.attach", "cancelled", "jobs.fault", fine),
            ("notices.mail", "cancelled", "jobs.fault", "warning sending_stopped"),
            ("notices.mail", "refused", "notices.mail_refused", refused),  # one wrong address
            ("notices.mail", "waiting", "notices.mail_refused", refused),
            ("files.attach", "given_up", "jobs.fault", fine),
            ("notices.mail", "waiting", "jobs.fault", failed),
            ("opinions.sending_ballots", "given_up", "notices.mail_refused", failed),
            ("assignments.reminding", "refused", "notices.mail_fault", failed),
        ):
            with house.office.begin() as connection:
                connection.execute(jobs.delete())
                job = {"kind": kind, "args": {}, "state": state, "outcome": {"key": reason}}
                connection.execute(jobs.insert().values(job))
            assert result(house, "mail") == expected
        admin = house.signed_in(ADMIN, Door.DESK)
        assert "có 1 tác vụ gửi thư bị lỗi" in admin.open(PATH).text
        assert "Mở trang Tác vụ tự động" in admin.text()


def test_a_store_that_lacks_its_files(house):
    with write(house.office) as connection:
        row = {"digest": "ab" * 32, "size": 1, "type": "", "used_at": 0, "damaged": False}
        connection.execute(files.insert(), row)
    assert result(house, "files") == "problem files_folder"


def test_a_public_address_among_the_media_hosts_is_a_warning(house):
    configure(house, media="serve", media_hosts=("127.0.0.1", "203.0.113.7"))
    assert result(house, "ports") == "warning media_host_missing"
    configure(house, media_hosts=("127.0.0.1",), media_announced_address="203.0.113.7")
    assert result(house, "ports").startswith("ok ")


def test_an_address_that_the_authority_does_not_cover(house, tmp_path):
    configure(house, tls=True, origins=("https://203.0.113.7:8000",))
    certificates.ensure_server(tmp_path / "keys", "HĐND", ["localhost"], localtime(house.now))
    assert result(house, "certificate") == "warning certificate_uncovered"


def test_certificates_that_expire_or_are_damaged(house, tmp_path):
    configure(house, tls=True)
    folder = tmp_path / "keys"
    earlier = localtime(house.now) - timedelta(days=385)
    old = certificates.ensure_server(folder, "HĐND", ["localhost"], earlier)
    uploaded = b"hosts localhost\n" + old.key.read_bytes() + old.certificate.read_bytes()
    assert result(house, "certificate") == "problem certificate_stale"
    certificates.ensure_server(folder, "HĐND", ["localhost"], localtime(house.now))
    assert result(house, "certificate") == "ok certificate_ok"
    (folder / "installed.key").write_bytes(uploaded)
    assert result(house, "certificate") == "problem certificate_expiring"
    house.later(20 * DAY)
    assert result(house, "certificate") == "problem certificate_invalid"
    (folder / "installed.key").unlink()
    (folder / "authority.key").write_text("damaged")
    assert result(house, "certificate") == "problem certificate_authority"


def test_what_the_hubs_monitors_found_replaces_a_good_result(house):
    house.site = structs.replace(house.site, faults=lambda: HubFaults(disk=True, media_port=9))
    assert result(house, "ports") == "problem port_media"
    assert result(house, "disk") == "problem disk_refuses"


def test_a_check_that_hangs_or_fails_is_a_problem(house, monkeypatch):
    released = Event()
    monkeypatch.setitem(checks.CHECKS, "files", lambda _: released.wait(PATIENCE) and [])
    monkeypatch.setitem(checks.CHECKS, "ports", lambda _: 1 / 0)
    report = run_checks(installation_of(house.site, "en"), ["files"], timeout=0.01)
    assert result(house, "ports") == "problem failed"
    released.set()
    assert [finding.code for finding in report["files"]] == ["no_answer"]


def test_the_support_file_holds_no_personal_data_or_secret(house, tmp_path):
    admin = house.signed_in(ADMIN, Door.DESK)
    (tmp_path / "settings.toml").write_text('port = "canary"')
    record_backup(house.engine, "canary", house.now, proven=False)
    with write(house.office) as connection:
        enqueue_stored(connection, CHECK, {"name": "canary"}, owner="canary")
    code = recovery.create_code(tmp_path / "keys")
    assert "canary" in admin.open(PATH).text
    downloaded = admin.browser.get(f"{PATH}/support").text
    assert json.loads(downloaded)["jobs"]["files.check waiting"] == 1
    assert "settings_bad" in downloaded

    # The checks run first, so that none tries to reach these made-up servers.
    report = check_site(house.site, "en")
    installation = installation_of(house.site, "en")
    texts = {name: "canary" for name, value in default_values().items() if value in ("", ())}
    installation.settings = Settings(data_dir=tmp_path, host="canary", **texts)
    content = downloaded + support.support_file(installation, report).decode()
    key = (tmp_path / "keys/installation.key").read_bytes().hex()
    private = ["canary", key, code, tmp_path.name, "localhost", "127.0.0.1", "Nghệ An", "thuky"]
    assert [word for word in (*private, *(one.name for one in PEOPLE)) if word in content] == []


def test_all_is_well_until_the_backup_disk_fills_or_leaves(house, monkeypatch):
    status = BackupStatus(
        disk=SimpleNamespace(name="USB"),
        plugged=True,
        free=1 << 30,
        last=Backups(at=house.now),
        printed=True,
        keys_saved=True,
        encrypted=True,
    )
    monkeypatch.setattr(checks, "backup_status", lambda *_: status)
    admin = house.signed_in(ADMIN, Door.DESK)
    assert text("vi", "health.all_well") in admin.open(PATH).text
    with monkeypatch.context() as patch:
        patch.setitem(checks.CHECKS, "backup_encryption", lambda _: [SKIPPED])
        assert text("vi", "health.all_well") not in admin.open(PATH).text
        assert "Chưa kiểm tra được 1 mục" in admin.text()
    status = structs.replace(status, encrypted=False)
    assert result(house, "backup") == "warning backup_readable"
    status = structs.replace(status, free=1 << 20)
    assert result(house, "backup") == "problem backup_low"
    status = structs.replace(status, plugged=False)
    assert result(house, "backup") == "problem backup_unplugged"


def test_the_page_opens_although_the_office_database_is_damaged(house, tmp_path):
    admin = house.signed_in(ADMIN, Door.DESK)
    house.office.dispose()
    (tmp_path / "office.sqlite3").write_bytes(b"damaged" * 1000)
    assert 'data-check="database" data-status="problem"' in admin.open(PATH).text
    assert "database_damaged" in admin.browser.get(f"{PATH}/support").text


def test_the_settings_are_valid_until_their_file_is_spoilt(house, tmp_path):
    assert result(house, "settings") == "ok settings_ok"
    (tmp_path / "settings.toml").write_text("prot = 8000")
    assert result(house, "settings") == "problem settings_bad"


def test_a_certificate_whose_renewal_is_overdue_is_not_said_to_be_renewed(house, tmp_path):
    configure(house, tls=True)
    issued = localtime(house.now) - timedelta(days=365)
    certificates.ensure_server(tmp_path / "keys", "HĐND", ["localhost"], issued)
    assert result(house, "certificate") == "ok certificate_ok"
    house.later(5 * DAY)
    assert result(house, "certificate") == "warning certificate_stale"
