"""Has the signatures of each attached PDF checked by a job, and reads what it found."""

from collections.abc import Sequence

from msgspec import Struct, convert, to_builtins
from sqlalchemy import Connection, select

from db.engine import write
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.incoming.tables import checks
from office.kit.changes import Change
from office.kit.files.attachments import attach_upload
from office.kit.files.content import read_stored_file
from office.kit.files.tables import AttachedFile
from office.kit.files.upload_jobs import ReceivedFile, upload_job
from office.kit.jobs import Job, JobKind, Outcome, Retry, enqueue
from office.kit.processes import apart
from office.registers.secrecy import refuse_stamped
from office.signing.report import Report, Verdict
from office.signing.verification import check_pdf


class CheckArgs(Struct, frozen=True):
    digest: str


def reports_on(
    request: PageRequest, files: Sequence[AttachedFile]
) -> list[tuple[str, Report | None]]:
    """Return the name of each PDF with its report, which is None until the check has run."""
    pdfs = [file for file in files if file.type == "pdf"]
    with request.site.office.connect() as connection:
        query = select(checks).where(checks.c.digest.in_([pdf.file for pdf in pdfs]))
        reports = {row.digest: convert(row.report, Report) for row in connection.execute(query)}
    return [(pdf.name, reports.get(pdf.file)) for pdf in pdfs]


def queue_check(connection: Connection, digest: str, owner: str) -> None:
    """Discard a PDF's report, and queue a new check."""
    connection.execute(checks.delete().filter_by(digest=digest))
    enqueue(connection, CHECK, CheckArgs(digest), owner=owner)


def _attach(tx: Change, file: ReceivedFile) -> Outcome:
    """Attach an upload, and queue a check of its signatures if it is a PDF."""
    if file.type == "pdf":
        queue_check(tx.connection, file.digest, tx.by.actor)
    return attach_upload(tx, file)


def report_on(settings: Settings, digest: str) -> Report:
    """Check the signatures of a stored PDF in a child process, and return the report.

    A PDF that cannot be checked is reported as broken. If no process is free, raise Retry; so only
    jobs call this.
    """
    pdf = read_stored_file(settings, digest)
    try:
        return apart(Report, check_pdf, pdf, settings)
    except UserError as error:
        if error.reason == "files.makers_busy":
            raise Retry(error.reason) from error
        return Report(Verdict.BROKEN)


def store_report(connection: Connection, digest: str, report: object) -> None:
    """Store the report on a PDF, replacing any earlier one."""
    connection.execute(checks.delete().filter_by(digest=digest))
    connection.execute(checks.insert().values(digest=digest, report=to_builtins(report)))


def _check(job: Job[CheckArgs]) -> None:
    report = report_on(job.settings, job.args.digest)
    with write(job.office) as connection:
        store_report(connection, job.args.digest, report)


CHECK = JobKind("incoming.checking", _check, args=CheckArgs, quiet=True)
RECEIVE = upload_job("incoming.attach", _attach, refuse_stamped)
