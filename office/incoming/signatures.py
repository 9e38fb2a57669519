"""Has the signatures of each attached PDF checked by a job, and reads what it found."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import convert, to_builtins
from sqlalchemy import select

from db.engine import write
from hub.meeting.base import Refused
from office.incoming.tables import checks
from office.kit.apart import apart
from office.kit.files.attachments import keep_attached
from office.kit.files.content import read_kept
from office.kit.files.receiving import upload_job
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.registers.secrecy import refuse_stamped
from office.signing.checking import check_pdf
from office.signing.report import Report, Verdict

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row

    from hub.settings import Settings
    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.files.receiving import Received
    from office.kit.jobs import Outcome


def checked(ask: Ask, files: Sequence[Row[Any]]) -> list[tuple[str, Report | None]]:
    """Return the name of each PDF with its report, or none while it waits for one."""
    pdfs = [one for one in files if one.type == "pdf"]
    with ask.site.office.connect() as connection:
        found = select(checks).where(checks.c.digest.in_([one.file for one in pdfs]))
        reports = {row.digest: convert(row.report, Report) for row in connection.execute(found)}
    return [(one.name, reports.get(one.file)) for one in pdfs]


def check_anew(connection: Connection, digest: str, owner: str) -> None:
    connection.execute(checks.delete().filter_by(digest=digest))
    enqueue(connection, CHECK, {"digest": digest}, owner=owner)


def _keep(c: Change, file: Received) -> Outcome:
    if file.type == "pdf":
        check_anew(c.connection, file.digest, c.by.actor)
    return keep_attached(c, file)


def report_on(settings: Settings, digest: str) -> Report:
    """Check a kept PDF; for jobs."""
    pdf = read_kept(settings, digest)
    try:
        return apart(Report, check_pdf, pdf, settings)
    except Refused as refusal:
        if refusal.reason == "files.makers_busy":
            raise Retry(refusal.reason) from refusal
        return Report(Verdict.BROKEN)


def keep_report(connection: Connection, digest: str, report: object) -> None:
    connection.execute(checks.delete().filter_by(digest=digest))
    connection.execute(checks.insert().values(digest=digest, report=to_builtins(report)))


def _check(job: Job) -> None:
    report = report_on(job.settings, job.args["digest"])
    with write(job.office) as connection:
        keep_report(connection, job.args["digest"], report)


CHECK = JobKind("incoming.checking", _check, quiet=True)
RECEIVE = upload_job("incoming.attach", _keep, refuse_stamped)
