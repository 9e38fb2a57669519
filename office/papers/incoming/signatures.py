"""Has the signatures of each attached PDF checked by a job, and reads what it found.

A stored report bears the number of the rules that made it. If earlier rules found fault with a
file, the report is outdated: it counts for nothing, and a job checks the file again. A report
without a fault stays, since a new one would only add that certificates have expired meanwhile.
"""

from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import Any

from msgspec import Struct, convert, to_builtins
from sqlalchemy import Column, Connection, func, select

from db.engine import write
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.files.attachments import attach_upload
from office.kit.files.content import read_stored_file
from office.kit.files.tables import AttachedFile, attachments
from office.kit.files.tables import files as stored_files
from office.kit.files.upload_jobs import ReceivedFile, upload_job
from office.kit.jobs import Job, JobKind, Outcome, Retry, enqueue
from office.kit.notices import notify
from office.kit.processes import apart
from office.papers.incoming.tables import State, checks, incoming
from office.papers.registers.books import IN
from office.papers.registers.secrecy import refuse_stamped
from office.papers.signing.report import Report, Verdict
from office.papers.signing.verification import check_pdf

RULES = 1  # raise it when the check stops finding fault with some sound files
FAULTS = (Verdict.CHANGED, Verdict.DAMAGED, Verdict.BROKEN)
RECHECK_EVERY = timedelta(minutes=5)

type StoredReport = dict[str, Any]


class CheckArgs(Struct, frozen=True):
    digest: str


def reports_on(
    request: PageRequest, files: Sequence[AttachedFile]
) -> list[tuple[str, Report | None]]:
    """Return the name of each PDF with its report, which is None until the check has run."""
    pdfs = [file for file in files if file.type == "pdf"]
    query = select(checks).where(checks.c.digest.in_([pdf.file for pdf in pdfs]))
    reports = {row.digest: current_report(row.report) for row in request.db.execute(query)}
    return [(pdf.name, reports.get(pdf.file)) for pdf in pdfs]


def current_report(stored: StoredReport) -> Report | None:
    """Return a stored report, or None if it is outdated."""
    is_outdated = stored["verdict"] in FAULTS and stored.get("rules", 0) < RULES
    return None if is_outdated else convert(stored, Report)


def queue_check(connection: Connection, digest: str, owner: str) -> None:
    """Discard a PDF's report, and queue a new check."""
    connection.execute(checks.delete().filter_by(digest=digest))
    enqueue(connection, CHECK, CheckArgs(digest), owner=owner)


def _attach(tx: Change, file: ReceivedFile) -> Outcome:
    """Attach an upload, and queue a check of its signatures if it is a PDF."""
    if file.type == "pdf":
        queue_check(tx.connection, file.digest, tx.by.actor)
    return attach_upload(tx, file)


def report_on(settings: Settings, digest: str) -> StoredReport:
    """Check the signatures of a stored PDF in a child process, and return the report to store.

    A PDF that cannot be checked is reported as broken. If no process is free, raise Retry; so only
    jobs call this.
    """
    pdf = read_stored_file(settings, digest)
    try:
        report = apart(Report, check_pdf, pdf, settings)
    except UserError as error:
        if error.reason == "files.makers_busy":
            raise Retry(error.reason) from error
        report = Report(Verdict.BROKEN)
    return {**to_builtins(report), "rules": RULES}


def store_report(connection: Connection, digest: str, report: StoredReport) -> None:
    connection.execute(checks.delete().filter_by(digest=digest))
    connection.execute(checks.insert().values(digest=digest, report=report))


def renew_reports(
    job: Job, file: Column[str], report: Column[Any], cleared: Callable[[Connection, str], None]
) -> None:
    """Check again each file whose report in these columns is outdated.

    `cleared` gets the digest of each that turns out to be signed and unchanged.
    """
    is_old = func.coalesce(report["rules"].as_integer(), 0) < RULES
    outdated = is_old & report["verdict"].as_string().in_(FAULTS)
    query = select(file).distinct().where(outdated, file.in_(select(stored_files.c.digest)))
    with job.office.connect() as connection:
        digests = connection.scalars(query).all()
    failure = None
    for done, digest in enumerate(digests, 1):
        try:
            new = report_on(job.settings, digest)
        except Retry as error:  # one missing file must not hold up the others
            failure = error
            continue
        renewal = file.table.update().where(file == digest, outdated).values({report: new})
        with write(job.office) as connection:
            if connection.execute(renewal).rowcount and convert(new, Report).unchanged:
                cleared(connection, digest)
        job.progress(done, len(digests))
    if failure:
        raise failure


def _check(job: Job[CheckArgs]) -> None:
    report = report_on(job.settings, job.args.digest)
    with write(job.office) as connection:
        store_report(connection, job.args.digest, report)


def _recheck(job: Job) -> None:
    """Renew the outdated reports, and tell who entered a sound paper that was then returned."""

    def tell(connection: Connection, digest: str) -> None:
        holders = select(attachments.c.row_id).filter_by(table_name=incoming.name, file=digest)
        ids = [int(id) for id in connection.scalars(holders)]
        returned = select(incoming).filter_by(state=State.RETURNED).where(incoming.c.id.in_(ids))
        for paper in connection.execute(returned).all():
            link = f"{IN}/{paper.id}"
            notify(connection, paper.owner, "incoming.cleared", job.now, link=link)

    renew_reports(job, checks.c.digest, checks.c.report, tell)


RECHECK = JobKind("incoming.rechecking", _recheck, every=RECHECK_EVERY)
CHECK = JobKind("incoming.checking", _check, args=CheckArgs, quiet=True)
RECEIVE = upload_job("incoming.attach", _attach, refuse_stamped)
