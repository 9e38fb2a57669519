"""Each measure that can be met is made false in an ordinary way, and then says so.

A case prepares an installation that meets its measure, yields, and then spoils it.
"""

from datetime import date

import pytest
from msgspec.structs import asdict

from db.engine import write
from hub.auth import recovery
from hub.auth.backups import record_backup
from hub.auth.service import Door
from office.administration.admin.audit import forwarding
from office.administration.admin.health import checks
from office.administration.admin.health.measures import REQUIREMENTS
from office.decisions.record.recordings.tables import periods
from office.kit.changes import change
from office.kit.council.tables import looks
from office.kit.jobs.queue import run_now
from office.kit.jobs.worker import Worker
from office.public.publishing.look.public import Look
from office.public.submissions.tables import erasure_requests
from tests.hub.auth.hall import ADMIN, CLERK, THE_HUB
from tests.office.administration.admin.health.backup_evidence_helpers import command
from tests.office.administration.admin.health.measures_helpers import backoffice
from tests.office.administration.admin.health.stored_sessions import (
    configure,
    hold_sitting,
    measures,
    serve_journals,
)
from tests.office.decisions.record.recordings.retention_helpers import record
from tests.support.scanner import imitation

__all__ = ["backoffice"]
DAY = 86_400
ACCOUNT_RULES = ("password_strength", "password_age", "lockout", "idle", "dormancy")
CASES = []


def case(*names):
    def register(function):
        CASES.extend(pytest.param(it, function, id=f"{it}-{function.__name__}") for it in names)
        return function

    return register


@case(*ACCOUNT_RULES)
def a_sitting_is_open(house, _monkeypatch):
    yield
    hold_sitting(house, until=1)


@case(*ACCOUNT_RULES)
def the_rules_are_relaxed(house, _monkeypatch):
    yield
    configure(house, password_kinds=3, password_days=365, lockout_tries=20)
    configure(house, idle_minutes=120, dormant_days=365)


@case("dormancy")
def the_only_administrator_stays_away(house, _monkeypatch):
    house.signed_in(ADMIN, Door.DESK)
    yield
    house.later(45 * DAY)


@case("second_factor")
def no_phone_is_required(house, _monkeypatch):
    yield
    configure(house, totp_required=False)


@case("outside_devices", "admin_networks")
def every_network_is_allowed(house, _monkeypatch):
    configure(house, admin_networks="10.0.0.0/8")
    yield
    configure(house, admin_networks="", council_networks="0.0.0.0/0")


@case("audit_log")
def the_disk_becomes_read_only(_house, monkeypatch):
    yield
    monkeypatch.setattr(checks, "is_writable", lambda _: False)  # root could write anyway


@case("collector")
def the_worker_stops(house, monkeypatch):
    monkeypatch.setattr(forwarding.syslog, "deliver", lambda *_: None)
    configure(house, syslog_host="siem.example.vn")
    with write(house.office) as connection:
        run_now(connection, forwarding.FORWARD)
    Worker(house.office, house.doors.settings, [forwarding.FORWARD]).run_due()
    house.later(DAY)
    yield
    house.pin_of(CLERK)
    house.later(16 * 60)


@case("transport")
def mail_goes_unencrypted(house, _monkeypatch):
    configure(house, origins=("https://hdnd.example.vn",))
    yield
    configure(house, smtp_host="mail.vn", smtp_from="vp@example.vn", smtp_security="none")


@case("transport")
def a_second_address_is_plain(house, _monkeypatch):
    configure(house, origins=("https://hdnd.example.vn", "http://localhost:8000"))
    yield
    configure(house, origins=("https://hdnd.example.vn", "http://10.0.0.2:8000"))


@case("transport")
def the_portal_is_plain(house, _monkeypatch):
    configure(house, origins=("https://hdnd.example.vn",), portal_origin="https://dan.example.vn")
    yield
    configure(house, portal_origin="http://dan.example.vn")


@case("virus_scan")
def the_scanner_stops(house, _monkeypatch):
    with imitation() as address:
        configure(house, clamd_socket=address)
        yield


@case("integrity")
def a_backup_fails(house, _monkeypatch):
    record_backup(house.doors.engine, "/absent", house.now, proven=True)
    yield
    record_backup(house.doors.engine, "/absent", house.now, proven=False)


@case("integrity", "backups", "encrypted_backups")
def backups_stop(house, monkeypatch):
    """`test_backup_evidence.py` has the other ways."""
    settings = house.doors.settings
    monkeypatch.setattr(checks, "_backs_up_to_own_disk", lambda _: False)
    recovery.create_code(settings.keys_dir)
    recovery.mark_printed(settings.keys_dir)
    recovery.start_encrypting(settings.keys_dir)
    command(house, settings.data_dir / "nas", TRIGGER_UNIT="nghitruong-backup.timer")
    yield
    house.later(32 * DAY)


@case("data_protection")
def the_contact_is_deleted(house, _monkeypatch):
    with change(house.office, THE_HUB, house.now) as tx:
        look = tx.insert(looks, **asdict(Look(data_protection="Phòng Tổng hợp")))
    yield
    with change(house.office, THE_HUB, house.now) as tx:
        tx.update(looks, look, data_protection="")


@case("data_requests")
def a_request_is_forgotten(house, _monkeypatch):
    days = {"asked_on": date(2026, 11, 30), "due": date(2026, 12, 20), "in_person": True}
    with change(house.office, THE_HUB, house.now) as tx:
        tx.insert(erasure_requests, subject="submission:1", state="waiting", **days)
    yield
    house.later(21 * DAY)


@case("retention")
def a_recording_outlives_its_period(house, _monkeypatch):
    record(house)
    with change(house.office, THE_HUB, house.now) as tx:
        tx.insert(periods, days=30)
    house.later(44 * DAY)
    yield
    house.later(DAY)


def test_every_measure_that_the_software_judges_has_a_case():
    judged = {requirement.name for requirement in REQUIREMENTS if requirement.assess}
    assert {case.values[0] for case in CASES} == judged


@pytest.mark.parametrize(("name", "steps"), CASES)
def test_a_measure_that_was_met_is_not_met_any_more(backoffice, monkeypatch, name, steps):
    serve_journals(backoffice, monkeypatch)
    configure(backoffice, security_level="3")
    verdicts = [measures(backoffice)[name] for _ in steps(backoffice, monkeypatch)]
    verdicts.append(measures(backoffice)[name])
    assert [it.verdict for it in verdicts] == ["met", "not_met"], verdicts
    assert "can't be read" not in verdicts[-1].description


def test_the_rows_name_the_provider_and_what_it_replaces(backoffice):
    configure(backoffice, security_level="2", oidc_name="Cổng tỉnh", oidc_client_id="hdnd")
    assert "Cổng tỉnh" not in measures(backoffice)["second_factor"].description
    configure(backoffice, oidc_issuer="https://id.example.vn/realms/tinh")
    assert "but not the code" in measures(backoffice)["second_factor"].description
    configure(backoffice, oidc_mfa_acr="gold")
    found = measures(backoffice)
    assert "as one of: gold" in found["second_factor"].description
    for name in ("second_factor", "idle", "password_strength", "password_age", "lockout"):
        assert "Cổng tỉnh (id.example.vn)" in found[name].description
