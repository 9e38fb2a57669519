"""Files the papers that bodies hand in for a draft, and copies them when it changes session.

A report here is a body's answer to such a task, with the papers attached. It counts once the office
has accepted it.
"""

import io
from collections.abc import Iterator
from textwrap import shorten

from msgspec import Struct
from sqlalchemy import select

from office.casework.tasks.requests import PREFIX
from office.casework.tasks.rules import ReportState
from office.casework.tasks.tables import TaskReport, reports, tasks
from office.decisions.record.life.tables import drafts
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.files.content import read_stored_file
from office.kit.files.evidence import Evidence
from office.kit.jobs import Job, JobKind, enqueue
from office.oversight.draft_board.queries import IS_FILED, BoardDraft, StoredDraft
from office.oversight.draft_board.rules import LIMITS, Duty, file_kinds, main_kind
from office.papers.paperwork.drafts import say
from office.sessions.documents.access import select_versions
from office.sessions.documents.intake.archives import UploadedFile
from office.sessions.documents.intake.guessing.heading import read_heading, title_of_file
from office.sessions.documents.intake.operations import Delivery, take
from office.sessions.documents.operations import Facts, add_document, add_version, address
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind as FileKind
from office.sessions.documents.tables import (
    VersionDetails,
    documents,
    recipients,
    renditions,
    versions,
)

ARCHIVES = ("zip", "rar", "7z")
LONGEST_REASON = 500


class UnpackArgs(Struct, frozen=True):
    session: int
    item: str
    owner: str
    report: int
    attachment: int


class _ReportWithSubject(TaskReport, frozen=True):
    subject: str  # of its task


def file_accepted(tx: Change, draft: BoardDraft) -> bool:
    """File each accepted report's files once. Return whether there was a new report."""
    row, duties = draft.row, {PREFIX + draft.key(duty): duty for duty in LIMITS}
    query = (
        select(reports, tasks.c.subject)
        .join(tasks)
        .where(tasks.c.subject.in_(duties), reports.c.state == ReportState.ACCEPTED)
        .where(reports.c.id.not_in(row.seen_reports))
        .order_by(reports.c.id)
    )
    new = fetch_all(tx.connection, _ReportWithSubject, query)
    if not new:
        return False
    filed = []
    for report in new:
        for version in _file_report(tx, draft, duties[report.subject], report):
            tx.update(versions, version, author=report.judged_by)  # not the job that files it
            filed.append(version)
    tx.update(
        drafts,
        row.id,
        seen_reports=[*row.seen_reports, *(report.id for report in new)],
        seen_versions=[*row.seen_versions, *filed],
    )
    return True


def _file_report(tx: Change, draft: BoardDraft, duty: Duty, report: TaskReport) -> Iterator[int]:
    """File a report's attachments in the draft's dossier, and yield the new versions.

    They are drafts, which the office issues like any other. Archives are left to a job.
    """
    row, main = draft.row, main_kind(draft.row.kind, duty)
    in_dossier = (documents.c.session == row.session) & (documents.c.item == row.item) & IS_FILED
    known = fetch_all(
        tx.connection, VersionDetails, select_versions(in_dossier).order_by(versions.c.id)
    )
    newest = list({version.document: version for version in known}.values())
    # Another body's appraisal stands beside this one; a draft's later text replaces the earlier.
    replaceable = [entry for entry in newest if duty is Duty.FILE or entry.body == report.body]
    files = [file for file in Evidence(reports).of(tx.connection, [report.id]) if not file.erased]
    for file in (file for file in files if file.type in ARCHIVES):
        args = UnpackArgs(row.session_of_item, row.item, report.judged_by, report.id, file.id)
        enqueue(tx.connection, UNPACK, args)
    files = [file for file in files if file.type not in ARCHIVES]
    headings = [read_heading([], file.name) for file in files]
    kinds = file_kinds([heading.kind.value for heading in headings], main)
    reason = shorten(report.text, LONGEST_REASON, placeholder="…") or say("draft_board.sent_again")
    for file, heading, kind in zip(files, headings, kinds, strict=True):
        if any(version.source == file.file for version in newest):
            continue
        rendition = start_rendition(tx.connection, file.file, file.name, report.judged_by)
        is_single = kind is main or (kind is FileKind.SUBMISSION and kinds.count(kind) == 1)
        earlier = [
            entry
            for entry in replaceable
            if entry.kind == kind
            and (is_single or heading.title.value in (entry.title, title_of_file(entry.name)))
        ]
        if earlier:
            replaced = max(earlier, key=lambda entry: entry.id)
            replaceable.remove(replaced)
            yield add_version(tx, replaced.document, rendition, reason)
            continue
        title = heading.title.value  # until its first page is read
        if is_single:
            key = f"main_{duty}" if kind is main else "submission"
            title = say(f"draft_board.{key}", name=draft.name)
        facts = Facts(
            session=row.session_of_item,
            item=row.item,
            kind=kind,
            title=title,
            number=report.notation if kind is main and duty is Duty.APPRAISAL else "",
            body=report.body,
        )
        yield add_document(tx, facts, rendition)[1]


def copy_dossier(tx: Change, row: StoredDraft) -> None:
    """Copy the newest version of each document from the former session, which keeps its own."""
    former = (documents.c.session == row.former_session) & (documents.c.item == row.former_item)
    query = select_versions(former & IS_FILED).order_by(documents.c.id, versions.c.number)
    newest = {
        version.document: version for version in fetch_all(tx.connection, VersionDetails, query)
    }
    here = (documents.c.session == row.session) & (documents.c.item == row.item) & IS_FILED
    sources = set(
        tx.connection.scalars(select_versions(here).with_only_columns(renditions.c.source))
    )
    for old in (version for version in newest.values() if version.source not in sources):
        facts = Facts(
            session=row.session_of_item,
            item=row.item,
            kind=FileKind(old.kind),
            title=old.title,
            number=old.document_number,
            day=old.day,
            body=old.body,
        )
        document, _ = add_document(tx, facts, old.rendition)
        if not old.to_all:
            people = select(recipients.c.person).filter_by(document=old.document)
            address(tx, document, tx.connection.scalars(people).all())
    tx.update(drafts, row.id, former_session=None, former_item="")


def _unpack(job: Job[UnpackArgs]) -> None:
    """Take in an attached archive like a clerk's upload, so that each of its files is read."""
    with job.office.connect() as connection:
        files = Evidence(reports).of(connection, [job.args.report])
    delivery = Delivery(session=job.args.session, item=job.args.item, owner=job.args.owner)
    for file in (file for file in files if file.id == job.args.attachment):
        content = io.BytesIO(read_stored_file(job.settings, file.file))
        whole = UploadedFile(f"attachment/{file.id}", file.name, file.size, content)
        take(job.office, job.settings, delivery, whole)


UNPACK = JobKind("draft_board.unpacking", _unpack, args=UnpackArgs, quiet=True)
