"""The health checks. Each only reads, and asks no server that the settings do not name."""

import os
import platform
import shlex
import sqlite3
from collections.abc import Callable, Iterator
from pathlib import Path
from time import monotonic

from sqlalchemy import ColumnElement, Engine, func, select
from sqlalchemy.exc import SQLAlchemyError

from db.audit import audit
from db.engine import OFFICE_FILE
from db.integrity import check_pages
from db.postgres import MIN_VERSION, ServerTooOld, check_server_version
from db.shares import network_share_type
from hub.addresses import is_missing_address
from hub.auth import keys
from hub.auth.audit import AuditAction
from hub.auth.backups import Backups
from hub.auth.service import MINUTE
from hub.catalogue import text
from hub.clock import machine_time
from hub.errors import UserError
from hub.meeting.sitting.clock_checks import AGREE
from hub.meeting.sitting.hours import FIRST_DAY
from hub.record.failures import ReadFailure, classify_failure
from hub.record.integrity import NotReadable, check_version
from hub.record.replay import VerificationError
from hub.settings import BadSettings, Settings, load
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH, backup_status
from office.administration.admin.connections import (
    ConnectionStatus,
    declared_connections,
    format_error,
)
from office.administration.admin.health.autoplay import check_autoplay
from office.administration.admin.health.backup_evidence import (
    HOUR,
    MAX_BACKUP_AGE,
    MAX_PROVINCE_BACKUP_AGE,
    check_encryption,
    check_schedule,
    check_sheet,
)
from office.administration.admin.health.findings import (
    SKIPPED,
    TRIAL,
    Finding,
    Status,
    ok,
    problem,
    warning,
)
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.journal import check_journal
from office.administration.admin.health.recordings import check_recordings
from office.administration.admin.pages import CONNECTIONS_PATH, MODELS_PATH, SERVER_JOBS_PATH
from office.kit.connections.tables import connection_status
from office.kit.council.profile import call_with_profile
from office.kit.council.store import load_profile
from office.kit.database.migrate import applied_migrations, find_migrations
from office.kit.files import viruses
from office.kit.files.availability import is_available, is_writable, nearest_existing
from office.kit.files.maintenance import is_needed
from office.kit.files.quota import used_mb
from office.kit.files.store import open_store
from office.kit.files.tables import files
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import ACTIVE, State, heartbeat, jobs
from office.kit.notices.mail_check import check_server
from office.kit.notices.sender import FAULT as MAIL_FAULT
from office.kit.registry import job_kinds
from office.kit.text import format_timestamp
from office.public.rewording.tables import Kind, entries, searches
from office.sessions.documents.pipeline import parts
from office.text.ml_models.choices import PURPOSES
from office.text.ml_models.status import model_status

JOB_FAULTS = ("jobs.fault", "jobs.too_slow")
MARGIN_MB = 256  # so that the alert comes before uploads and recordings stop
QUOTA_WARNING_PERCENT = 90
MAX_OUTAGE = 15 * MINUTE  # of a connection; a shorter one is only a warning
MAX_JOB_PAUSE = 15 * MINUTE  # a hub starts its worker at least every five minutes
PROVINCE = Finding(Status.UNUSED, "province")


def check_settings(installation: Installation) -> Iterator[Finding]:
    try:
        load(installation.settings.data_dir)
    except BadSettings as error:
        yield problem("settings_bad", reason=error.describe(installation.language))
    yield ok("settings_ok")


def check_database(installation: Installation) -> Iterator[Finding]:
    settings = installation.settings
    if not installation.has_database():
        yield problem("database_none", place=str(settings.data_dir))
        return
    try:
        yield ok("database_ok") if _is_sound(installation) else damaged_database(settings)
    except VerificationError:
        yield damaged_database(settings)
    except ServerTooOld:
        yield problem("database_old", least=MIN_VERSION)
    except NotReadable as error:
        yield problem("database_newer" if error.why == "newer" else "database_foreign")
    except (SQLAlchemyError, sqlite3.Error) as error:
        cause = classify_failure(error, settings.data_dir)
        is_damaged = cause in (ReadFailure.DAMAGED, ReadFailure.FOREIGN)
        yield damaged_database(settings) if is_damaged else problem("database_away")


def damaged_database(settings: Settings) -> Finding:
    data = shlex.quote(str(settings.data_dir))
    command = f"nghitruong restore --data {data} --replace BACKUP_FOLDER"
    return Finding(Status.PROBLEM, "database_damaged", command=command)


def _is_sound(installation: Installation) -> bool:
    """Return whether SQLite finds no damaged page. Raise if a database has a wrong version."""
    engines = [installation.live]
    with installation.live.connect() as connection:
        if installation.settings.database_url:
            check_server_version(connection)
        check_version(connection)
    if installation.has_database(OFFICE_FILE):
        engines.append(installation.office)
        with installation.office.connect() as connection:
            if applied_migrations(connection) - set(find_migrations()):
                raise NotReadable("newer")
    if installation.settings.database_url:
        return True
    return not any(_has_bad_page(engine, installation.scan_seconds) for engine in engines)


def _has_bad_page(engine: Engine, seconds: float) -> bool:
    """Return whether a damaged page is found within the time allowed.

    Only backups and `verify` read all of a large file.
    """
    deadline = monotonic() + seconds
    try:
        return bool(check_pages(engine, lambda: monotonic() > deadline))
    except sqlite3.OperationalError as error:
        if error.sqlite_errorcode != sqlite3.SQLITE_INTERRUPT:
            raise
        return False


def check_disk(installation: Installation) -> Iterator[Finding]:
    settings = installation.settings
    folders = [(settings.data_dir, settings.files_spare_mb)]
    if not settings.s3_bucket:
        folders.append((settings.files_dir, settings.files_spare_mb))
    if settings.media != "off":
        folders.append((settings.recordings_dir, settings.recordings_spare_mb))
    disks: dict[int, tuple[Path, int]] = {}
    for folder, spare_mb in folders:
        if not is_writable(folder):
            yield problem("disk_refuses", place=str(folder))
            return
        device = nearest_existing(folder).stat().st_dev
        first, largest = disks.get(device, (folder, 0))
        disks[device] = (first, max(largest, spare_mb))
    yield from (_free_space(*disk) for disk in disks.values())
    if not settings.database_url and (kind := network_share_type(settings.data_dir)):
        yield warning("disk_share", kind=kind)
    if settings.quota_mb:
        yield _quota(used_mb(settings), settings.quota_mb)


def _quota(used: int, quota: int) -> Finding:
    if used >= quota:
        return problem("quota_full", used=used, quota=quota)
    if 100 * used >= QUOTA_WARNING_PERCENT * quota:
        return warning("quota_low", used=used, quota=quota)
    return ok("quota_ok", used=used, quota=quota)


def _free_space(folder: Path, spare_mb: int) -> Finding:
    stats = os.statvfs(nearest_existing(folder))
    megabytes = stats.f_bavail * stats.f_frsize >> 20
    needed = spare_mb + MARGIN_MB
    if stats.f_files and not stats.f_favail:
        return problem("disk_refuses", place=str(folder))
    if megabytes < needed:
        return problem("disk_low", place=str(folder), megabytes=megabytes, needed=needed)
    free = f"{megabytes >> 10} GB" if megabytes >= 2048 else f"{megabytes} MB"
    return ok("disk_ok", place=str(folder), megabytes=megabytes, free=free)


def check_clock(installation: Installation) -> Iterator[Finding]:
    """Check the clock against the earliest possible day, the audit log and the database.

    A PC without the Internet has no time server, so only a contradiction counts.
    """
    shown = format_timestamp(installation.now)
    if installation.now < FIRST_DAY:
        yield clock_problem("clock_unset", time=shown)
        return
    last = installation.audit_rows(select(audit.c.at).order_by(audit.c.number.desc()).limit(1))
    if last and last[0].at - installation.now > AGREE:
        yield clock_problem("clock_behind", time=shown, recorded=format_timestamp(last[0].at))
    if installation.settings.database_url:
        with installation.live.connect() as connection:
            offset = abs(queue_time(connection) - machine_time())
        if offset > AGREE:
            yield clock_problem("clock_database", minutes=offset // MINUTE)
    yield ok("clock_ok", time=shown)


def clock_problem(code: str, **values: str | int) -> Finding:
    command = "sudo date --set 'YYYY-MM-DD HH:MM +0700'"
    return Finding(Status.PROBLEM, code, values, command=command)


def check_backup(installation: Installation) -> Iterator[Finding]:
    """Check that the last backup succeeded, is recent and went to another disk with room."""
    if installation.is_trial():
        yield TRIAL
        return
    status = backup_status(installation.settings, installation.live)
    last = status.last
    if installation.settings.on_province_server:
        yield _province_backup(installation, last)
    elif status.disk and not status.plugged:
        yield problem("backup_unplugged", BACKUPS_PATH, disk=status.disk.name)
    elif last.failed:
        yield problem("backup_failed", BACKUPS_PATH)
    elif last.at is None:
        is_pending = installation.is_new() or status.disk  # a disk's first backup takes a while
        yield (warning if is_pending else problem)("backup_none", BACKUPS_PATH)
    elif status.emptied:
        yield problem("backup_emptied", BACKUPS_PATH)
    elif last.trial_failed:
        yield problem("backup_trial_failed", BACKUPS_PATH)
    elif installation.now - last.at > MAX_BACKUP_AGE:
        hours = (installation.now - last.at) // HOUR
        yield problem("backup_old", BACKUPS_PATH, time=format_timestamp(last.at), hours=hours)
    elif status.disk and status.free >> 20 < MARGIN_MB:
        yield problem("backup_low", BACKUPS_PATH, megabytes=status.free >> 20)
    elif not status.disk and _backs_up_to_own_disk(installation):
        yield warning("backup_same_disk", BACKUPS_PATH, time=format_timestamp(last.at))
    elif status.printed and not status.encrypted:
        yield warning("backup_readable", BACKUPS_PATH)
    else:
        yield ok("backup_ok", time=format_timestamp(last.at))


def _province_backup(installation: Installation, last: Backups) -> Finding:
    """Check the last backup of a council on a province's server, which chooses no disk."""
    if last.failed:
        return problem("backup_failed")
    if last.at is None:
        pending = Finding(Status.UNUSED, "backup_pending")
        return pending if installation.is_new() else problem("backup_none")
    if installation.now - last.at > MAX_PROVINCE_BACKUP_AGE:
        hours = (installation.now - last.at) // HOUR
        return problem("backup_old", time=format_timestamp(last.at), hours=hours)
    return ok("backup_ok", time=format_timestamp(last.at))


def _backs_up_to_own_disk(installation: Installation) -> bool:
    recent = audit.c.at >= installation.now - MAX_BACKUP_AGE
    query = select(audit.c.subject).filter_by(act=AuditAction.BACKED_UP).where(recent).distinct()
    own = installation.settings.data_dir.stat().st_dev
    return not installation.settings.database_url and all(
        os.path.exists(folder) and os.stat(folder).st_dev == own
        for (folder,) in installation.audit_rows(query)
    )


def check_keys(installation: Installation) -> Iterator[Finding]:
    settings = installation.settings
    data = shlex.quote(str(settings.data_dir))
    command = f"nghitruong restore --data {data} --keys-only BACKUP_DISK"
    try:
        key = keys.read_key(settings.keys_dir)
    except keys.BadKey as error:
        yield Finding(Status.PROBLEM, "keys_bad", {"place": str(error.place)}, command=command)
        return
    used = installation.audit_rows(select(audit.c.subject).filter_by(act=AuditAction.KEY_ADDED))
    present = {known.fingerprint for known in key.with_fallbacks} if key else set()
    if lost := {row.subject for row in used} - present:
        # A hub that has gone on with a new key may never get the old one back.
        status = Status.WARNING if key else Status.PROBLEM
        values: dict[str, str | int] = {"fingerprints": ", ".join(sorted(lost))}
        yield Finding(status, "keys_lost", values, command=command)
    if installation.is_trial():
        yield TRIAL
    elif keys.VARIABLE in os.environ:
        yield ok("keys_variable")
    elif key:
        yield _saved_keys(installation)
    else:
        yield Finding(Status.UNUSED, "at_first_start")


def _saved_keys(installation: Installation) -> Finding:
    status = backup_status(installation.settings, installation.live)
    if installation.settings.on_province_server:  # the province's own code opens its backups
        return ok("keys_printed") if status.printed else warning("keys_no_sheet", RECOVERY_PATH)
    if not status.printed:
        return (warning if installation.is_new() else problem)("keys_unprinted", RECOVERY_PATH)
    if status.disk and not status.plugged:
        return SKIPPED
    return ok("keys_ok") if status.keys_saved else warning("keys_unsaved", BACKUPS_PATH)


def check_converters(installation: Installation) -> Iterator[Finding]:
    """Check for the programs that convert documents, and for their sandbox.

    A council may do without converters. If it has them, their sandbox must work.
    """
    missing = parts.missing_parts()
    sandbox = [part for part in missing if part.key in (parts.JAIL.key, parts.NAMESPACES.key)]
    programs = [part for part in missing if part not in (*sandbox, parts.CONTAINER)]
    if parts.CONTAINER in missing:
        yield warning("converters_container")
    if sandbox:
        status = Status.WARNING if parts.WRITER in missing else Status.PROBLEM
        yield _missing_parts(status, "sandbox", sandbox, installation.language)
    if programs:
        yield _missing_parts(Status.WARNING, "converters_missing", programs, installation.language)
    yield ok("converters_ok")


def _missing_parts(status: Status, code: str, missing: list[parts.Part], language: str) -> Finding:
    reason = " ".join(text(language, part.key) for part in missing)
    names = " ".join(part.key for part in missing)
    command = parts.command_for(missing)
    return Finding(status, code, {"reason": reason, "parts": names}, command=command)


def check_models(installation: Installation) -> Iterator[Finding]:
    statuses = [model_status(installation.settings, purpose) for purpose in PURPOSES]
    if any(status.old_processor for status in statuses):
        is_wanted = any(status.name or status.overridden for status in statuses)
        yield Finding(Status.WARNING if is_wanted else Status.UNUSED, "models_processor")
        return
    for status in (status for status in statuses if status.python_is_too_new):
        level = Status.WARNING if status.name or status.overridden else Status.UNUSED
        yield Finding(level, "speech_python", {"python": platform.python_version()}, MODELS_PATH)
    names = []
    for status in (status for status in statuses if status.name):
        names.append(status.title(installation.language))
        if status.damaged_file:
            yield warning("model_damaged", MODELS_PATH, name=names[-1], file=status.damaged_file)
        elif not status.has_library and not status.python_is_too_new:
            yield warning("model_library", name=names[-1])
    if names:
        yield ok("models_ok", names=", ".join(names))
    elif not any(status.python_is_too_new for status in statuses):
        yield Finding(Status.UNUSED, "models_unused", link=MODELS_PATH)


def check_jobs(installation: Installation) -> Iterator[Finding]:
    if not installation.running:
        yield Finding(Status.UNUSED, "jobs_no_hub")
        return
    due = select(func.min(jobs.c.due_at)).where(jobs.c.kind.in_(list(job_kinds())))
    rows = installation.office_rows(heartbeat, select(heartbeat.c.at, due.scalar_subquery()))
    last_run, next_due = rows[0] if rows else (None, None)
    if last_run is None:
        yield Finding(Status.UNUSED, "jobs_none")
        return
    with installation.office.connect() as connection:
        now = queue_time(connection)
    if next_due is not None and next_due <= now and now - last_run > MAX_JOB_PAUSE:
        yield problem("jobs_stopped", SERVER_JOBS_PATH, time=format_timestamp(last_run))
    yield ok("jobs_ok", minutes=MAX_JOB_PAUSE // MINUTE)


def check_mail(installation: Installation) -> Iterator[Finding]:
    settings = installation.effective_settings()
    if not settings.sends_mail:
        is_partial = settings.smtp_host or settings.smtp_from
        off = Finding(Status.UNUSED, "mail_off", link=CONNECTIONS_PATH)
        yield warning("mail_partial", CONNECTIONS_PATH) if is_partial else off
        return
    try:
        check_server(settings)
    except UserError as error:
        reason = text(installation.language, error.reason, **error.values)
        yield problem("mail_failed", CONNECTIONS_PATH, reason=reason, error=error.reason)
        return
    query = select(connection_status).filter_by(name="mail")
    for status in map(
        ConnectionStatus.from_row, installation.office_rows(connection_status, query)
    ):
        if status.failing_since is not None:
            yield _failed_connection(installation.language, "admin.tab_mail", status)
    if count := _count_failing_mail_jobs(installation):
        yield problem("sending_failed", SERVER_JOBS_PATH, count=count)
    if answers := _mail_refusals(installation):
        yield warning("sending_refused", SERVER_JOBS_PATH, count=len(answers), answer=answers[0])
    if count := _count_stopped_mail_jobs(installation):
        yield warning("sending_stopped", SERVER_JOBS_PATH, count=count)
    yield ok("mail_ok")


def _mail_refusals(installation: Installation) -> list[str]:
    """Return the server's answer to each job whose mail it has put off or refused, newest first."""
    query = select(jobs.c.outcome).where(
        jobs.c.outcome["key"].as_string() == "notices.mail_refused",
        jobs.c.state.in_((State.WAITING, State.REFUSED)),
        jobs.c.owner.is_(None),
    )
    rows = installation.office_rows(jobs, query.order_by(jobs.c.id.desc()))
    return [row.outcome.get("values", {}).get("answer", "") for row in rows]


def _count_failing_mail_jobs(installation: Installation) -> int:
    """Count the jobs whose mail is held up by the software, or was given up after all attempts."""
    reason = jobs.c.outcome["key"].as_string()
    has_failed = reason.in_(JOB_FAULTS) | (jobs.c.state == State.GIVEN_UP)
    # An owner is told when their job ends, and nobody else could dismiss it.
    is_the_servers = jobs.c.owner.is_(None) | jobs.c.state.in_(ACTIVE)
    query = select(jobs.c.id).where(
        (reason == MAIL_FAULT) | (_is_mail_job() & has_failed), is_the_servers
    )
    return len(installation.office_rows(jobs, query.where(jobs.c.state != State.CANCELLED)))


def _count_stopped_mail_jobs(installation: Installation) -> int:
    """Count the server's own mail jobs that were cancelled."""
    query = select(jobs.c.id).filter_by(state=State.CANCELLED, owner=None).where(_is_mail_job())
    return len(installation.office_rows(jobs, query))


def _is_mail_job() -> ColumnElement[bool]:
    return jobs.c.kind.in_([name for name, kind in job_kinds().items() if kind.needs_mail])


def check_connections(installation: Installation) -> Iterator[Finding]:
    """Report the connections whose last use or test failed. No service is asked."""
    name = connection_status.c.name
    query = select(connection_status).where(name != "mail").order_by(name)
    statuses = [*map(ConnectionStatus.from_row, installation.office_rows(connection_status, query))]
    titles = _connections_in_use(installation) if statuses else {}
    used = [status for status in statuses if status.name in titles]
    for status in used:
        if status.failing_since is not None:
            yield _failed_connection(installation.language, titles[status.name], status)
    unused = Finding(Status.UNUSED, "connections_unused", link=CONNECTIONS_PATH)
    yield ok("connections_ok") if used else unused


def _connections_in_use(installation: Installation) -> dict[str, str]:
    settings = installation.effective_settings()
    services = call_with_profile(load_profile(installation.office), declared_connections)
    return {name: entry.title for name, entry in services.items() if entry.is_set_up(settings)}


def _failed_connection(language: str, title: str, status: ConnectionStatus) -> Finding:
    """Return a warning about a failing connection, or a problem if the outage is long."""
    # An error is always stored with its time and with the start of the outage.
    assert status.error is not None
    assert status.error_at is not None
    assert status.failing_since is not None
    is_long = status.error_at - status.failing_since >= MAX_OUTAGE
    return (problem if is_long else warning)(
        "connection_failed",
        CONNECTIONS_PATH,
        connection=status.name,
        name=text(language, title),
        time=format_timestamp(status.failing_since),
        reason=format_error(language, status.error),
        error=status.error["reason"],
    )


def check_files(installation: Installation) -> Iterator[Finding]:
    settings = installation.settings
    in_database = settings.database_url and not (settings.s3_bucket or settings.files_at)
    if not in_database and not is_available(open_store(settings), installation.office):
        code = "files_bucket" if settings.s3_bucket else "files_folder"
        yield problem(code, place=settings.s3_bucket or str(settings.files_dir))
        return
    damaged = select(files.c.digest).where(files.c.damaged)
    # Asking whether a file is used needs every table, which an older database lacks.
    if installation.office_rows(files, damaged.limit(1)) and (
        needed := installation.office_rows(files, damaged.where(is_needed()))
    ):
        yield problem("files_damaged", count=len(needed))
    yield ok("files_ok")


def check_masks(installation: Installation) -> Iterator[Finding]:
    """Warn of masks from earlier releases that nobody has reviewed yet.

    A mask hides a protected name in a text, but an old one may give the name away. Words that are
    only suspected of being part of a name are not counted, since their number would tell something
    of it.
    """
    old = select(entries.c.id).where(~entries.c.settled, entries.c.kind != Kind.DOUBT)
    if count := len(installation.office_rows(entries, old)):
        yield warning("masks_telling", count=count)
    is_searched = installation.office_rows(searches, select(searches))
    yield ok("masks_ok") if is_searched else Finding(Status.UNUSED, "masks_pending")


def check_scanner(installation: Installation) -> Iterator[Finding]:
    settings = installation.settings
    if installation.running:  # `doctor` writes nothing
        viruses.remember_scanner(settings)
    if not viruses.scanner_socket(settings):
        yield Finding(Status.UNUSED, "scanner_unused")
    elif viruses.scanner_works(settings):
        yield ok("scanner_ok")
    else:
        code = "scanner_gone" if viruses.is_scanner_gone(settings) else "scanner_away"
        yield Finding(Status.PROBLEM, code, command="sudo systemctl restart clamav-daemon")


def check_certificate(installation: Installation) -> Iterator[Finding]:
    settings = installation.settings
    if installation.is_trial():
        yield TRIAL
    elif settings.on_province_server:
        yield PROVINCE
    elif settings.own_certificate:
        from office.administration.admin.health.certificate import (
            check_own_certificates,  # loads cryptography
        )

        yield from check_own_certificates(installation)
    elif settings.private or settings.behind_proxy:
        yield Finding(Status.UNUSED, "certificate_unused")
    else:
        yield warning("certificate_off")


def check_ports(installation: Installation) -> Iterator[Finding]:
    """Check that the configured addresses exist, and that the ports do not clash.

    The caller adds the ports that are taken, since only it knows whether they are its own.
    """
    settings = installation.settings
    if settings.on_province_server:
        yield PROVINCE
        return
    if is_missing_address(settings.host):
        yield problem("address_missing", host=settings.host)
    if settings.media != "off":
        for host in filter(is_missing_address, settings.media_hosts):
            yield warning("media_host_missing", host=host)
    if settings.portal == "serve" and settings.portal_port == settings.port:
        yield problem("port_portal", port=settings.portal_port)
    yield from check_autoplay(settings)
    yield ok("ports_serving" if installation.running else "ports_free")


# A check's good findings are dropped if it also yields a bad one.
CHECKS: dict[str, Callable[[Installation], Iterator[Finding]]] = {
    "settings": check_settings,
    "database": check_database,
    "journal": check_journal,
    "disk": check_disk,
    "clock": check_clock,
    "backup": check_backup,
    "backup_schedule": check_schedule,
    "backup_encryption": check_encryption,
    "backup_sheet": check_sheet,
    "recordings": check_recordings,
    "keys": check_keys,
    "converters": check_converters,
    "models": check_models,
    "jobs": check_jobs,
    "mail": check_mail,
    "connections": check_connections,
    "files": check_files,
    "masks": check_masks,
    "scanner": check_scanner,
    "certificate": check_certificate,
    "ports": check_ports,
}
