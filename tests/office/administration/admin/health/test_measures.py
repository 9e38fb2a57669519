"""The security level's measures on the health page and in the dossier."""

import io
import re
from datetime import date

import docx
import pytest
from msgspec import structs

from db.engine import write
from hub.auth.audit import ActingUser
from hub.auth.backups import record_backup
from hub.auth.service import Door
from hub.catalogue import text
from hub.settings import Settings
from office.administration.admin.health import checks
from office.administration.admin.health.findings import (
    PATH,
    SKIPPED,
    Finding,
    Status,
    problem,
    warning,
)
from office.administration.admin.health.measures import REQUIREMENTS, assess_level
from office.administration.admin.health.plain_connections import unencrypted_connections
from office.administration.admin.health.runner import installation_of
from office.decisions.record.recordings.tables import periods
from office.kit.changes import change
from office.kit.council.tables import looks
from office.kit.stored_settings import store
from office.public.publishing.look.public import Look
from office.public.submissions.tables import erasure_requests
from tests.hub.auth.hall import ADMIN
from tests.office.administration.admin.health.measures_helpers import SOUND, backoffice

__all__ = ["backoffice"]

DOSSIER = f"{PATH}/dossier"
FORM = "/office/admin/settings/security"
PERSONAL_DATA = {"data_protection", "data_requests", "retention"}


def assess(house, report=SOUND, language="en", **values):
    installation = installation_of(house.site, language)
    installation.settings = structs.replace(installation.settings, **values)
    measures = assess_level(installation, SOUND | report).measures
    installation.close()
    return {measure.name: measure for measure in measures}


def not_met(house, report=SOUND, **values):
    secure = {"origins": ("https://hdnd.example.vn",), "admin_networks": "10.0.0.0/8"}
    measures = assess(house, report, **({"security_level": "2"} | secure | values))
    failing = {name for name, measure in measures.items() if measure.verdict == "not_met"}
    return failing - PERSONAL_DATA


def test_each_level_has_its_own_measures_in_both_languages(backoffice):
    assert assess(backoffice) == {}
    for language in ("vi", "en"):
        second, third = (assess(backoffice, language=language, security_level=n) for n in "23")
        assert list(third) == [requirement.name for requirement in REQUIREMENTS]
        assert {"collector", "encrypted_backups"} <= third.keys() - second.keys()
        for measure in (*second.values(), *third.values()):
            assert not re.search(r"health\.|[{}]", measure.title + measure.description)
    assert "after 180 days" in second["password_age"].description
    assert "after 90 days" in third["password_age"].description


@pytest.mark.parametrize(
    ("values", "name"),
    [
        ({"password_length": 7}, "password_strength"),
        ({"password_kinds": 3}, "password_strength"),
        ({"admin_password_days": 61}, "password_age"),
        ({"lockout_tries": 6}, "lockout"),
        ({"lockout_minutes": 5}, "lockout"),
        ({"idle_minutes": 16}, "idle"),
        ({"dormant_days": 46}, "dormancy"),
        ({"totp_required": False}, "second_factor"),
        ({"council_networks": "10.0.0.0/8, ::/0"}, "outside_devices"),
        ({"admin_networks": ""}, "admin_networks"),
        ({"admin_networks": "0.0.0.0/1, 128.0.0.0/1"}, "admin_networks"),
        ({"origins": ("http://hdnd.example.vn",)}, "transport"),
        ({"redis_url": "redis://10.0.0.2"}, "transport"),
    ],
)
def test_one_weak_setting_fails_exactly_its_measure(backoffice, values, name):
    assert not_met(backoffice, idle_minutes=5, lockout_minutes=1000) == set()
    assert not_met(backoffice, **values) == {name}


def test_measures_follow_the_health_checks(backoffice):
    def failing(**report):
        return not_met(backoffice, report, security_level="3") - {"collector"}

    record_backup(backoffice.doors.engine, "disk", backoffice.now, proven=True)
    assert failing() == set()
    assert failing(backup_encryption=[warning("backup_some_readable")]) == {"encrypted_backups"}
    assert failing(backup=[problem("backup_failed")]) == {"backups", "encrypted_backups"}
    assert failing(certificate=[problem("certificate_invalid")]) == {"transport"}
    assert failing(backup=[checks.TRIAL]) == {"backups", "encrypted_backups"}
    assert failing(scanner=[Finding(Status.UNUSED, "scanner_unused")]) == {"virus_scan"}
    assert failing(files=[SKIPPED]) == {"integrity"}
    assert failing(journal=[problem("journal_behind", session=1, time="")]) == {"integrity"}
    assert failing(database=[problem("no_answer")]) >= {"integrity", "audit_log", "lockout"}


def test_a_collector_on_the_server_itself_is_not_central(backoffice, monkeypatch):
    monkeypatch.setattr(
        "office.administration.admin.health.measures.forwarding_state", lambda *_: "working"
    )
    for host, verdict in (("siem.example.vn", "met"), ("localhost", "council")):
        measures = assess(backoffice, security_level="3", syslog_host=host)
        assert measures["collector"].verdict == verdict


def test_the_measures_for_personal_data_follow_the_office(backoffice):
    def verdicts():
        measures = assess(backoffice, security_level="2")
        return [measures[name].verdict for name in sorted(PERSONAL_DATA)]

    backoffice.office.connect().close()
    assert verdicts() == ["not_met", "met", "council"]
    late = {"asked_on": date(2026, 1, 5), "due": date(2026, 1, 25), "in_person": True}
    with change(backoffice.office, ActingUser(ADMIN, ""), backoffice.now) as tx:
        look = tx.insert(looks, **structs.asdict(Look(data_protection="-")))
    assert verdicts()[0] == "not_met"
    with change(backoffice.office, ActingUser(ADMIN, ""), backoffice.now) as tx:
        tx.update(looks, look, data_protection="Phòng Tổng hợp")
        tx.insert(erasure_requests, subject="submission:1", state="waiting", **late)
        tx.insert(periods, days=365)
    assert verdicts() == ["met", "not_met", "met"]


@pytest.mark.parametrize(
    ("name", "plain", "safe"),
    [
        ("database_url", "postgresql://db.vn/a", "postgresql://db.vn/a?sslmode=verify-full"),
        ("database_url", "host=localhost,db.vn sslmode=prefer", "host=/run/postgresql"),
        ("redis_url", "redis://:secret@10.0.0.2", "rediss://10.0.0.2"),
        ("redis_url", "redis://cache.vn", "redis://[::1]:6379"),
        ("s3_endpoint", "http://10.0.0.3:9000", "http://127.0.0.1:9000"),
        ("exchange_url", "http://truc.vn", "https://truc.vn"),
        ("smtp_security", "none", "starttls"),
    ],
)
def test_an_unencrypted_connection_to_another_machine_is_named(tmp_path, name, plain, safe):
    mail = {"data_dir": tmp_path, "smtp_host": "mail.vn", "smtp_from": "vp@example.vn"}
    assert unencrypted_connections(Settings(**mail, **{name: plain})) == [name]
    assert unencrypted_connections(Settings(**mail, **{name: safe})) == []


@pytest.mark.slow
def test_the_page_and_the_dossier_follow_the_saved_level(backoffice, monkeypatch):
    monkeypatch.setattr(checks.parts, "missing_parts", list)
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    admin.open(PATH)
    assert text("vi", "health.level_none") in admin.text()
    admin.open(DOSSIER)
    assert text("vi", "health.level_needed") in admin.text()
    with write(backoffice.office) as connection:
        gateway = {"sms_url": "https://sms.example.vn/send?key=BIMAT", "sms_header": "Key: BIMAT"}
        store.save(connection, backoffice.doors.settings, gateway)
    admin.open(FORM)
    admin.fill_in(FORM, security_level="3", admin_networks="127.0.0.1", idle_minutes="30")

    verdicts = dict(re.findall(r'data-measure="(\w+)" data-verdict="(\w+)"', admin.open(PATH).text))
    assert len(verdicts) == len(REQUIREMENTS)
    names = ("idle", "collector", "admin_networks", "disk_encryption")
    assert [verdicts[name] for name in names] == ["not_met", "not_met", "met", "council"]

    file = docx.Document(io.BytesIO(admin.open(DOSSIER).content))
    rows = [[cell.text for cell in row.cells] for table in file.tables for row in table.rows]
    written = {row[1].rpartition(" (")[0]: row[2] for row in rows if len(row) == 4}
    for name, verdict in verdicts.items():
        title = text("vi", f"health.measure_{name}")
        assert written[title] == text("vi", f"health.verdict_{verdict}")
    assert text("vi", "health.no_certification") in [line.text for line in file.paragraphs]
    assert [text("vi", "admin.group_sms"), "sms.example.vn"] in rows
    assert text("vi", "health.dossier_signer") in file.element.xml
    blanks = [row[2] for row in rows if text("vi", "health.dossier_done") in row[-1]]
    assert blanks == [text("vi", "health.verdict_council")] * [*verdicts.values()].count("council")
    assert "BIMAT" not in file.element.xml
