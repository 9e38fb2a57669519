"""Assess each measure of the chosen security level from the real settings and health checks."""

import sqlite3
from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import suppress
from datetime import timedelta
from enum import StrEnum, auto
from typing import NamedTuple
from urllib.parse import urlsplit

from msgspec import Struct, structs
from sqlalchemy import Connection, Engine, func, select
from sqlalchemy.exc import SQLAlchemyError

from db.audit import audit
from hub.addresses import LOOPBACK, covers_internet
from hub.auth import exemptions
from hub.auth.backups import last_backup
from hub.auth.networks import PRIVATE_NETWORKS
from hub.auth.policy import password_length, policy_of, weaker_than_level
from hub.auth.service import DAY
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.settings import Settings
from office.administration.admin.audit.forwarding import forwarding_state
from office.administration.admin.backups.status import BACKUPS_PATH
from office.administration.admin.health.findings import Report, Status
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.plain_connections import unencrypted_connections
from office.administration.admin.pages import CONNECTIONS_PATH, SECURITY_PATH, SETTINGS_PATH
from office.decisions.record.recordings.queries import retention_days
from office.decisions.record.recordings.retention import (
    WARNING,
    KeepReason,
    read_meetings,
    recordings_of,
)
from office.kit.council.profile import LOOK_PAGE
from office.kit.text import format_timestamp
from office.public.publishing.look.public import look_of
from office.public.submissions.data_requests import count_overdue

BACKUP_CHECKS = ("backup", "backup_schedule", "backup_encryption")
CHECKS_USED = ("database", "files", *BACKUP_CHECKS, "certificate", "scanner", "disk", "journal")
NO_KNOWN_LOSS = (
    "journal_no_tails",
    "journal_unchecked",
    "journal_restored",
    "journal_async_replica",
)
VERIFIED_WITHIN = 31 * DAY
RECORDINGS_PATH = "/office/recordings"
REQUESTS_PATH = "/office/erasure"
SAVED_BACKUPS = ("backup_ok", "backup_readable")


class Verdict(StrEnum):
    """In the order in which the health page lists them."""

    NOT_MET = auto()
    COUNCIL = auto()  # the software can neither do it nor see that it is done
    MET = auto()


class Measure(Struct, frozen=True, kw_only=True):
    name: str
    title: str
    source: str  # the standard or law that asks for it
    verdict: Verdict
    description: str
    link: str  # the page on which to meet it


class LevelReport(NamedTuple):
    """The settings in force and their level's measures, which are none without a level."""

    settings: Settings
    measures: list[Measure]

    def summary(self, language: str) -> str:
        counts = Counter(measure.verdict for measure in self.measures)
        values = {verdict.value: counts[verdict] for verdict in Verdict}
        return text(language, "health.level_summary", **values)


class Assessment(NamedTuple):
    verdict: Verdict
    description: str
    link: str = ""


class Facts(NamedTuple):
    installation: Installation
    settings: Settings  # with those stored from the administrator's pages
    report: Report

    def translate(self, code: str, **values: str | int) -> str:
        """Return the text `health.measure_CODE` in the installation's language."""
        return text(self.installation.language, f"health.measure_{code}", **values)

    def met(self, code: str, **values: str | int) -> Assessment:
        return Assessment(Verdict.MET, self.translate(code, **values))

    def not_met(self, code: str, link: str = "", **values: str | int) -> Assessment:
        return Assessment(Verdict.NOT_MET, self.translate(code, **values), link)

    def live(self) -> Engine:
        """Return the live database, or raise if its check has found a problem."""
        if not _is_readable(self.report):
            raise SQLAlchemyError
        return self.installation.live

    def office(self) -> Connection:
        """Connect to the office's database, or raise if its check has found a problem."""
        self.live()
        return self.installation.office.connect()

    def failed_check(self, name: str, *acceptable: str) -> Assessment | None:
        """Return "not met" for a check's first finding that is neither good nor acceptable."""
        for finding in self.report[name]:
            if finding.code == "trial":
                return self.not_met("trial")
            if finding.status is not Status.OK and finding.code not in acceptable:
                language = self.installation.language
                description = f"{finding.message(language)} {finding.cure(language)}".strip()
                return Assessment(Verdict.NOT_MET, description, finding.link)
        return None


class Requirement(NamedTuple):
    """A measure, with the clause of its source at each level that asks for it."""

    name: str
    level_2: str
    level_3: str
    assess: Callable[[Facts], Assessment] | None = None  # None: always the council's job
    source: str = "standard"


def _account_rule(facts: Facts, code: str, *names: str, notes: Iterable[str] = ()) -> Assessment:
    """Assess a rule for accounts that consists of the settings `names`.

    It is not met if one is too weak for the level, or while a meeting suspends it.
    """
    installation, settings = facts.installation, facts.settings
    values = structs.asdict(policy_of(settings))
    sentences = [facts.translate(code, password_length=password_length(settings), **values), *notes]
    link = ""
    if weaker := [name for name in weaker_than_level(settings) if name in names]:
        labels = "; ".join(text(installation.language, f"admin.name_{name}") for name in weaker)
        sentences.append(facts.translate("weaker", names=labels))
        link = f"{SETTINGS_PATH}/sign_in" if weaker == ["password_length"] else SECURITY_PATH
    if held := exemptions.held_today(facts.live(), installation.schedule(), installation.now):
        sentences.append(facts.translate("suspended", meetings=_meeting_names(facts, held)))
    return Assessment(Verdict.NOT_MET if weaker or held else Verdict.MET, " ".join(sentences), link)


def _meeting_names(facts: Facts, numbers: Iterable[int]) -> str:
    """Name sessions with their open sittings. A body's meeting is private, so it has no name."""
    schedule, names = facts.installation.schedule(), []
    for number in numbers:
        outline = schedule.outlines[number]
        sittings = (
            sitting.title or sitting.id
            for sitting in outline.timetable
            if sitting.stage is Stage.OPEN
        )
        if number in schedule.private:
            names.append(facts.translate("private_meeting", number=number))
        else:
            names.append(" – ".join((outline.session.name, *sittings)))
    return "; ".join(names)


def _provider_notes(facts: Facts, code: str) -> list[str]:
    """Return a sentence that names the provider of single sign-on, if there is one."""
    settings = facts.settings
    if not settings.has_sso:
        return []
    host = urlsplit(settings.oidc_issuer).hostname or ""
    provider = f"{settings.oidc_name} ({host})" if settings.oidc_name else host
    return [facts.translate(code, provider=provider, values=settings.oidc_mfa_acr)]


def _password_strength(facts: Facts) -> Assessment:
    names, notes = ("password_length", "password_kinds"), _provider_notes(facts, "sso_passwords")
    return _account_rule(facts, "password_strength_is", *names, notes=notes)


def _password_age(facts: Facts) -> Assessment:
    names = "password_days", "admin_password_days", "password_history"
    notes = _provider_notes(facts, "sso_passwords")
    return _account_rule(facts, "password_age_is", *names, notes=notes)


def _lockout(facts: Facts) -> Assessment:
    notes = _provider_notes(facts, "sso_passwords")
    return _account_rule(facts, "lockout_is", "lockout_tries", "lockout_minutes", notes=notes)


def _idle(facts: Facts) -> Assessment:
    notes = _provider_notes(facts, "sso_asks_again")
    return _account_rule(facts, "idle_is", "idle_minutes", "admin_confirm_minutes", notes=notes)


def _dormancy(facts: Facts) -> Assessment:
    """Assess the closing of unused accounts.

    It is not met if any could sign in now. The description names those accounts, and the sessions
    that are being prepared.
    """
    schedule, now = facts.installation.schedule(), facts.installation.now
    spared = exemptions.spared_accounts(facts.live(), facts.settings, schedule, now)
    notes = [facts.translate("dormancy_exceptions", days=exemptions.PREPARATION_DAYS)]
    if prepared := exemptions.in_preparation(schedule):
        notes.append(facts.translate("dormancy_prepared", meetings=_meeting_names(facts, prepared)))
    if spared:
        notes.append(facts.translate("dormancy_spared", logins=", ".join(spared.values())))
    assessment = _account_rule(facts, "dormancy_is", "dormant_days", notes=notes)
    return assessment._replace(verdict=Verdict.NOT_MET) if spared else assessment


def _second_factor(facts: Facts) -> Assessment:
    if not facts.settings.totp_required:
        return facts.not_met("second_factor_off")
    code = "sso_second_factor" if facts.settings.oidc_mfa_acr.strip() else "sso_own_code"
    sentences = facts.translate("second_factor_on"), *_provider_notes(facts, code)
    return Assessment(Verdict.MET, " ".join(sentences))


def _audit_log(facts: Facts) -> Assessment:
    refusing = (
        finding.values["place"]
        for finding in facts.report["disk"]
        if finding.code == "disk_refuses"
    )
    if str(facts.settings.data_dir) in refusing:
        return facts.not_met("audit_log_unwritable")
    with facts.live().connect() as connection:
        count, latest = connection.execute(select(func.count(), func.max(audit.c.at))).one()
    if not count:
        return facts.not_met("audit_log_empty")
    return facts.met("audit_log_on", count=count, time=format_timestamp(latest))


def _outside_devices(facts: Facts) -> Assessment:
    networks = facts.settings.council_networks or PRIVATE_NETWORKS
    if covers_internet(networks):
        return facts.not_met("too_wide", SECURITY_PATH, networks=networks)
    return facts.met("outside_devices_on", networks=networks)


def _admin_networks(facts: Facts) -> Assessment:
    networks = facts.settings.admin_networks
    if not networks:
        return facts.not_met("admin_networks_off", SECURITY_PATH)
    if covers_internet(networks):
        return facts.not_met("too_wide", SECURITY_PATH, networks=networks)
    return facts.met("admin_networks_on", networks=networks)


def _collector(facts: Facts) -> Assessment:
    installation, settings = facts.installation, facts.settings
    state = forwarding_state(facts.live(), installation.office, settings, installation.now)
    if state == "working" and settings.syslog_host in LOOPBACK:
        return Assessment(Verdict.COUNCIL, facts.translate("collector_local"))
    verdict = Verdict.MET if state == "working" else Verdict.NOT_MET
    description = facts.translate(f"collector_{state}", host=settings.syslog_host)
    return Assessment(verdict, description, f"{CONNECTIONS_PATH}/syslog")


def _transport(facts: Facts) -> Assessment:
    if not facts.settings.secure:
        return facts.not_met("transport_off")
    if names := unencrypted_connections(facts.settings):
        return facts.not_met("transport_partly", names=", ".join(names))
    not_our_own = ("certificate_unused", "province", "at_first_start")
    return facts.failed_check("certificate", *not_our_own) or facts.met("transport_on")


def _backups(facts: Facts) -> Assessment:
    return facts.failed_check("backup", *SAVED_BACKUPS) or _backup_evidence(
        facts, "backup_schedule"
    )


def _encrypted_backups(facts: Facts) -> Assessment:
    if facts.report["backup_encryption"][0].code == "backup_encryption_off":
        if facts.settings.on_province_server:
            return facts.not_met("encrypted_backups_province")
        return facts.not_met("encrypted_backups_off", BACKUPS_PATH)
    return facts.failed_check("backup") or _backup_evidence(facts, "backup_encryption")


def _backup_evidence(facts: Facts, check: str) -> Assessment:
    """Assess by the finding of a check in `backup_evidence.py`.

    If a folder is unplugged, the council must check it itself.
    """
    finding = facts.report[check][0]
    description = finding.message(facts.installation.language)
    if finding.status is Status.SKIPPED and "folders" in finding.values:
        return Assessment(Verdict.COUNCIL, description)
    return facts.failed_check(check) or Assessment(Verdict.MET, description)


def _integrity(facts: Facts) -> Assessment:
    """Assess whether the record is intact and was recently verified.

    That relies on the last backup, because it recomputes the chains and no quick check does.
    """
    if failed := facts.failed_check("database") or facts.failed_check("files"):
        return failed
    if lost := facts.failed_check("journal", *NO_KNOWN_LOSS):
        return lost
    last = last_backup(facts.live())
    if last.failed or last.at is None or facts.installation.now - last.at > VERIFIED_WITHIN:
        return facts.not_met("integrity_unverified", BACKUPS_PATH)
    return facts.met("integrity_on", time=format_timestamp(last.at))


def _virus_scan(facts: Facts) -> Assessment:
    return facts.failed_check("scanner") or facts.met("virus_scan_on")


def _data_protection(facts: Facts) -> Assessment:
    if facts.settings.portal == "off":
        return Assessment(Verdict.COUNCIL, facts.translate("data_protection_job"))
    with facts.office() as connection:
        name = look_of(connection).data_protection
    if any(map(str.isalpha, name)):
        return facts.met("data_protection_on", name=name)
    return facts.not_met("data_protection_off", LOOK_PAGE)


def _data_requests(facts: Facts) -> Assessment:
    with facts.office() as connection:
        overdue = count_overdue(connection, localtime(facts.installation.now).date())
    if overdue:
        return facts.not_met("data_requests_late", REQUESTS_PATH, count=overdue)
    return facts.met("data_requests_on")


def _retention(facts: Facts) -> Assessment:
    settings, today = facts.settings, localtime(facts.installation.now).date()
    with facts.office() as connection:
        days = retention_days(connection)
        if days is None:
            return Assessment(Verdict.COUNCIL, facts.translate("retention_job"), RECORDINGS_PATH)
        recordings = list(recordings_of(connection, settings, read_meetings(settings), days, today))
    # Without the job, nobody is warned and `delete_on` moves ahead with every day.
    earliest_end = today - timedelta(days) - WARNING
    is_late = [
        recording.hold is not KeepReason.CHOSEN
        and recording.ended_on is not None
        and recording.ended_on < earliest_end
        for recording in recordings
    ]
    if any(is_late):
        return facts.not_met("retention_late", RECORDINGS_PATH, count=sum(is_late), days=days)
    return facts.met("retention_on", days=days)


REQUIREMENTS = (
    Requirement("password_strength", "4.6.2.2", "5.6.2.2", _password_strength),
    Requirement("password_age", "4.6.2.2", "5.6.2.2", _password_age),
    Requirement("lockout", "4.5.2.2", "5.5.2.2", _lockout),
    Requirement("idle", "4.5.2.2", "5.5.2.2", _idle),
    Requirement("dormancy", "4.6.2.3", "5.6.2.3", _dormancy),
    Requirement("second_factor", "4.6.2.4", "5.6.2.4", _second_factor),
    Requirement("outside_devices", "4.6.2.4", "5.6.2.4", _outside_devices),
    Requirement("admin_networks", "4.12.2.4", "5.12.2", _admin_networks),
    Requirement("roles", "4.6.2.4", "5.6.2.4"),
    Requirement("audit_log", "4.8.2.1", "5.8.2.1", _audit_log),
    Requirement("collector", "", "5.8.2.1", _collector),
    Requirement("transport", "4.5.2.1", "5.4.2.4", _transport),
    Requirement("virus_scan", "4.10", "5.10", _virus_scan),
    Requirement("integrity", "", "5.4.2", _integrity),
    Requirement("backups", "4.11.2", "5.11.2", _backups),
    Requirement("encrypted_backups", "", "5.11.2", _encrypted_backups),
    Requirement("backup_copies", "4.11.2", "5.11.2"),
    Requirement("disk_encryption", "4.4.2.4", "5.4.2.4"),
    Requirement("time_server", "4.8.2.1", "5.8.2.1"),
    Requirement("reviews", "4.6.2.1, 4.8.2.1", "5.6.2.1, 5.8.2.1"),
    Requirement("vulnerabilities", "4.7", "5.7, 5.17"),
    Requirement("devices", "4.2, 4.3, 4.5, 4.9, 4.10", "5.2, 5.3, 5.5, 5.9, 5.10"),
    Requirement("network", "4.12", "5.12"),
    Requirement("redundancy", "", "5.12.2.2"),
    Requirement("monitoring", "", "5.13, 5.18"),
    Requirement("incidents", "4.15", "5.16"),
    Requirement("policies", "4.1, 4.4, 4.13, 4.14", "5.1, 5.4, 5.14, 5.15"),
    Requirement("data_protection", "33", "33", _data_protection, "data_law"),
    Requirement("data_requests", "5", "5", _data_requests, "data_decree"),
    Requirement("retention", "32", "32", _retention, "data_law"),
)


def assess_level(installation: Installation, report: Report) -> LevelReport:
    """Assess the chosen level's measures. The report must hold the results of `CHECKS_USED`."""
    settings = installation.settings
    if _is_readable(report):
        with suppress(SQLAlchemyError, sqlite3.Error):
            settings = installation.effective_settings()
    if not settings.has_security_level:
        return LevelReport(settings, [])
    facts = Facts(installation, settings, report)
    measures = []
    for requirement in REQUIREMENTS:
        clause = requirement.level_3 if settings.security_level == "3" else requirement.level_2
        if not clause:
            continue
        verdict, description, link = _assess(requirement, facts)
        measure = Measure(
            name=requirement.name,
            title=facts.translate(requirement.name),
            source=facts.translate(f"source_{requirement.source}", clause=clause),
            verdict=verdict,
            description=description,
            link="" if verdict is Verdict.MET else link,
        )
        measures.append(measure)
    return LevelReport(settings, measures)


def _is_readable(report: Report) -> bool:
    """Return whether the databases may be asked. After a problem they might never answer."""
    return not any(finding.status is Status.PROBLEM for finding in report["database"])


def _assess(requirement: Requirement, facts: Facts) -> Assessment:
    """Assess one requirement. It is not met if its facts cannot be read."""
    if requirement.assess is None:
        return Assessment(Verdict.COUNCIL, facts.translate(f"{requirement.name}_job"))
    try:
        return requirement.assess(facts)
    except SQLAlchemyError, sqlite3.Error, OSError:
        return facts.not_met("unknown")
