"""Runs the health checks from a shell, whether or not a hub is serving. It changes nothing."""

import json
import os
from argparse import Namespace
from collections.abc import Iterator
from contextlib import AbstractContextManager, closing, nullcontext, suppress
from pathlib import Path

from msgspec import convert, to_builtins
from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import LIVE_FILE, read_only_engine
from db.peer_auth import as_peer_user
from db.postgres import has_hubs
from hub import progress
from hub.catalogue import text
from hub.clock import machine_time
from hub.settings import BadSettings, Settings, load
from media.transport.udp import is_taken
from nghitruong.app.storage import is_locked
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    path,
    province,
    terminal_language,
)
from nghitruong.cli.address_check import check_address
from nghitruong.cli.folder_check import folder_problem
from nghitruong.province.settings import FILE as PROVINCE_FILE
from office.administration.admin.health.checks import CHECKS
from office.administration.admin.health.findings import (
    Finding,
    Report,
    Status,
    flatten,
    problem,
    summarize,
    with_status,
)
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.measures import LevelReport, assess_level
from office.administration.admin.health.runner import TIMEOUT, run_checks
from office.administration.admin.health.support import support_file
from office.administration.admin.health.tables import health_problem

PROBLEMS_FOUND = 1
SCAN_SECONDS = 20.0
WITHOUT_SETTINGS = ("settings", "disk", "clock", "converters")
# A shell cannot see the screens' clocks, whose a port is, or the service's own limits.
SEEN_BY_HUB = ("clock_screens", "port_media", "port_portal", "sandbox", "disk_refuses")


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "doctor", run, about="health.cli")
    parser.set_defaults(run=run)  # other commands hand root's files to the folder's owner
    about = text(terminal_language(), "health.cli_support")
    parser.add_argument("--support", type=path, metavar="FILE", help=about)


def run(arguments: Namespace) -> int:
    """Print every result. The status is 1 if there is a problem; warnings do not count."""
    if os.path.exists(arguments.data / PROVINCE_FILE):
        return province.doctor(arguments)
    with progress.step("health.checking"):
        installation, report = examine(arguments.data)
    with closing(installation):
        with _as_database_user(installation.settings):
            level = assess_level(installation, report)
        print((format_json if arguments.json else format_text)(installation, report, level))
        if arguments.support:
            arguments.support.write_bytes(support_file(installation, report))
    return PROBLEMS_FOUND if with_status(report, Status.PROBLEM) else 0


def examine(data: Path) -> tuple[Installation, Report]:
    language = terminal_language()
    names = list(CHECKS)
    observed = []
    try:
        settings = _load(data)
    except BadSettings as error:
        observed.append(("settings", problem("settings_bad", reason=error.describe(language))))
        settings = Settings(data_dir=data)
        names = [*WITHOUT_SETTINGS, *(["database"] if os.path.exists(data / LIVE_FILE) else [])]
    blocked = folder_problem(data)
    if blocked and not (data.is_dir() and os.access(data, os.R_OK | os.X_OK)):
        raise blocked
    installation = Installation(settings, machine_time(), language, running=_is_served(settings))
    installation.scan_seconds = SCAN_SECONDS
    if blocked and not settings.database_url:
        observed.append(("database", problem("folder", reason=blocked.told(language))))
    if installation.running:
        observed += _seen_by_hub(installation)
    elif "ports" in names:
        observed += [("ports", finding) for finding in _taken_ports(settings)]
    # Root changes its user to connect. Do that once, because the checks' threads share it.
    with _as_database_user(settings):
        return installation, run_checks(installation, names, observed, TIMEOUT + 2 * SCAN_SECONDS)


def _as_database_user(settings: Settings) -> AbstractContextManager[None]:
    return as_peer_user(settings.database_url) if settings.database_url else nullcontext()


def _load(data: Path) -> Settings:
    settings = load(data)
    if settings.database_url:
        import psycopg  # not needed with SQLite

        try:
            psycopg.conninfo.conninfo_to_dict(settings.database_url)
        except psycopg.Error:  # its message may quote the password
            raise BadSettings(text(terminal_language(), "cli.database_address")) from None
    return settings


def _is_served(settings: Settings) -> bool:
    if not settings.database_url:
        return is_locked(settings.data_dir)
    engine = read_only_engine(settings.data_dir, settings.database_url)
    try:
        with engine.connect() as connection:
            return has_hubs(connection)
    except SQLAlchemyError:
        return False
    finally:
        engine.dispose()


def _seen_by_hub(installation: Installation) -> Iterator[tuple[str, Finding]]:
    with suppress(SQLAlchemyError):
        for row in installation.office_rows(health_problem, select(health_problem)):
            if row.finding["code"] in SEEN_BY_HUB:
                yield row.name, convert(row.finding, Finding)


def _taken_ports(settings: Settings) -> Iterator[Finding]:
    if reason := _why_unusable(settings.host, settings.port):
        yield problem("port_hub", port=settings.port, reason=reason)
    if settings.portal == "serve" and _why_unusable(settings.host, settings.portal_port):
        yield problem("port_portal", port=settings.portal_port)
    if settings.media == "serve":
        for port in settings.media_ports:
            if is_taken(settings.media_addresses, port):
                yield problem("port_media", port=port)


def _why_unusable(host: str, port: int) -> str:
    try:
        check_address(host, port, may_come=True)
    except CommandError as error:
        # The service may have the right to a low port, which this shell lacks.
        return "" if error.key == "cli.port_low" else error.told(terminal_language())
    return ""


def format_json(installation: Installation, report: Report, level: LevelReport) -> str:
    checks = [
        {
            "check": name,
            "status": finding.status,
            "code": finding.code,
            "message": finding.message(installation.language),
            "cure": finding.cure(installation.language),
            "link": finding.link,
            "command": finding.command,
        }
        for name, finding in flatten(report)
    ]
    healthy = not with_status(report, Status.PROBLEM)
    result = {
        "ok": healthy,
        "running": installation.running,
        "checks": checks,
        "security_level": level.settings.security_level,
        "measures": to_builtins(level.measures),
    }
    return json.dumps(result, ensure_ascii=False)


def format_text(installation: Installation, report: Report, level: LevelReport) -> str:
    language = installation.language
    origin = installation.settings.public_origins[0]
    lines = []
    for name, finding in flatten(report):
        status = text(language, f"health.status_{finding.status}")
        title = text(language, f"health.check_{name}")
        lines.append(f"[{status}] {title}: {finding.message(language)}")
        if finding.is_bad:
            cure = f"{text(language, 'health.cure')}: {finding.cure(language)}"
            details = (cure, finding.link and origin + finding.link, finding.command)
            lines += [f"    {detail}" for detail in details if detail]
    return "\n".join([*lines, "", summarize(report, language), *_level_lines(level, language)])


def _level_lines(level: LevelReport, language: str) -> Iterator[str]:
    settings, measures = level
    if not measures:
        return
    yield ""
    yield text(language, "health.level_heading", level=settings.security_level)
    for measure in measures:
        verdict = text(language, f"health.verdict_{measure.verdict}")
        yield f"[{verdict}] {measure.title} ({measure.source}): {measure.description}"
        if measure.link:
            yield f"    {settings.public_origins[0]}{measure.link}"
    yield from (level.summary(language), text(language, "health.no_certification"))
