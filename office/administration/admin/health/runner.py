"""Run checks side by side, so that one that hangs or fails hides no other."""

import sqlite3
from collections.abc import Collection, Iterable, Iterator
from contextlib import closing
from threading import Lock, Thread
from time import monotonic

from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError

from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.meeting.sitting.hours import clock_shape
from hub.web.users import Site
from office.administration.admin.health.checks import CHECKS, clock_problem, damaged_database
from office.administration.admin.health.findings import SKIPPED, Finding, Report, problem
from office.administration.admin.health.installation import Installation
from office.administration.admin.pages import OWN_PC_PAGES

TIMEOUT = 25.0  # seconds, for all checks
# On a province's server, these are all that a council can fix itself. By prefix.
COUNCIL_CURES = ("connection_", "mail_", "keys_no_sheet", "quota_")
_running = {name: Lock() for name in CHECKS}  # a dead disk keeps at most one thread per check


def run_checks(
    installation: Installation,
    names: Collection[str] = CHECKS,
    observed: Iterable[tuple[str, Finding]] = (),
    timeout: float = TIMEOUT,
) -> Report:
    """Run the named checks and skip the others. `observed` adds what the caller knows."""
    results: Report = {
        name: [problem("no_answer") if name in names else SKIPPED] for name in CHECKS
    }

    def run(name: str) -> None:
        if _running[name].acquire(timeout=timeout):
            results[name] = _run_check(name, installation)
            _running[name].release()

    threads = [Thread(target=run, args=(name,), name="health", daemon=True) for name in names]
    deadline = monotonic() + timeout
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0, deadline - monotonic()))
    report = dict(results)
    for name, finding in observed:
        others = (other for other in report[name] if other.is_bad and other.code != finding.code)
        report[name] = [*others, finding]
    return report


def check_site(site: Site, language: str, names: Collection[str] = CHECKS) -> Report:
    with closing(installation_of(site, language)) as installation:
        report = run_checks(installation, names, _observed(site, language))
    if site.auth.settings.on_province_server:
        return {name: [*map(_for_hosted_council, findings)] for name, findings in report.items()}
    return report


def _for_hosted_council(finding: Finding) -> Finding:
    """Adapt a finding for a council on a province's server.

    It loses the links and commands that only the province's technician can use.
    """
    if finding.is_bad and not finding.code.startswith(COUNCIL_CURES):
        return replace(finding, link="", command="", for_province=True)
    return replace(finding, link="") if finding.link in OWN_PC_PAGES else finding


def installation_of(site: Site, language: str) -> Installation:
    return Installation(
        site.auth.settings, site.now(), language, running=True, schedule=site.sessions.schedule
    )


def _run_check(name: str, installation: Installation) -> list[Finding]:
    """Run one check, and return its bad findings or else all. An exception becomes a finding."""
    findings: list[Finding] = []
    try:
        findings += CHECKS[name](installation)
    except SQLAlchemyError, sqlite3.Error:  # the database's check names the cause
        return [finding for finding in findings if finding.is_bad] or [SKIPPED]
    except PermissionError as error:
        findings.append(problem("denied", place=str(error.filename)))
    except Exception as error:
        findings.append(problem("failed", error=type(error).__name__))
    return [finding for finding in findings if finding.is_bad] or findings


def _observed(site: Site, language: str) -> Iterator[tuple[str, Finding]]:
    """Yield the faults that the running hub has noticed itself, each with its check's name."""
    faults = site.faults()
    if faults.disk:
        yield "disk", problem("disk_refuses", place=str(site.auth.settings.data_dir))
    if faults.damaged:
        yield "database", damaged_database(site.auth.settings)
    if faults.media_port:
        yield "ports", problem("port_media", port=faults.media_port)
    if faults.portal_port:
        yield "ports", problem("port_portal", port=faults.portal_port)
    meeting = site.at_hand()
    if meeting.session.stage is not Stage.CLOSED and (shape := clock_shape(meeting)):
        by = text(language, f"words.span_{shape.unit}", count=shape.count)
        yield "clock", clock_problem("clock_screens", by=by)
