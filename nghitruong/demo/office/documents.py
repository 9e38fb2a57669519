"""Sends the made-up documents through the pipeline, one a job, and issues them when ready."""

import io
import random
from datetime import date

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.meeting.base import SECOND
from hub.web.users import Site
from nghitruong.demo.office.document_samples import Sample, samples
from office.casework.petitions.tables import petitions
from office.home.item_briefs.operations import link_petition
from office.kit.changes import Change, change
from office.kit.files.content import save_file
from office.kit.files.tables import files
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.sessions.documents.access import select_versions
from office.sessions.documents.intake.agenda import points_of, store_agenda
from office.sessions.documents.intake.archives import UploadedFile
from office.sessions.documents.intake.operations import Delivery, admit
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.operations import Facts, add_document, add_version, issue
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, openings, renditions, versions

CLERK = ActingUser("VP01", "")
PAUSE = 4 * SECOND  # the hub, its screens and the simulated delegates start first


class SampleArgs(Struct, frozen=True):
    session: int
    opens: str  # an ISO date, or empty if the session has none
    delegates: tuple[str, ...]
    next: int = 0  # among the samples


def add_demo_documents(site: Site) -> None:
    """Queue the first of them."""
    meeting, session = site.at_hand(), site.sessions.current() or 1
    delegates = tuple(person.id for person in meeting.people.values() if person.mandate)
    args = SampleArgs(session, meeting.session.starts[:10], delegates)
    store_agenda(site.office, session, points_of(meeting))
    with write(site.office) as connection:
        enqueue(connection, MAKE, args, at=queue_time(connection) + PAUSE)


def link_demo_petition(site: Site) -> None:
    """Put the petition about the eroding coast on the brief of the first draft."""
    with change(site.office, CLERK, site.now()) as tx:
        coast = select(petitions.c.code).where(petitions.c.text.contains("bị xâm thực"))
        for code in tx.connection.scalars(coast).all():
            link_petition(tx, site.sessions.current() or 1, samples()[0].item, code)


def _make(job: Job[SampleArgs]) -> None:
    sample = next(iter(samples()[job.args.next :]), None)
    digest = _typeset(job, sample) if sample else ""
    with change(job.office, CLERK, job.now) as tx:
        job.require_lease(tx.connection)
        if sample and tx.connection.scalar(select(renditions.c.id).filter_by(name=sample.name)):
            return  # an earlier attempt got this far, and has queued the next
        if sample:
            _hand_in(tx, job.args, sample, digest)
        if _issue_ready(tx, job.args) or sample:
            at = queue_time(tx.connection) + (0 if sample else SECOND)
            enqueue(tx.connection, MAKE, replace(job.args, next=job.args.next + 1), at=at)


def _typeset(job: Job[SampleArgs], sample: Sample) -> str:
    from nghitruong.demo.office.document_layout import typeset

    content = typeset(sample, date.fromisoformat(job.args.opens), job.now)
    return save_file(job.office, job.settings, io.BytesIO(content), job.now)


def _hand_in(tx: Change, args: SampleArgs, sample: Sample, digest: str) -> None:
    size = tx.connection.scalar(select(files.c.size).filter_by(digest=digest))
    piece = UploadedFile(f"demo/{args.next}", sample.name, size or 0, io.BytesIO())
    admit(tx.connection, Delivery(session=args.session), piece, digest)
    if sample.waits:
        return
    filed = intake_files.update().filter_by(origin=piece.place).values(stage=Stage.FILED)
    rendition = tx.connection.execute(filed.returning(intake_files.c.rendition)).scalar_one()
    if sample.revises:
        earlier = tx.connection.execute(select_versions(renditions.c.name == sample.revises)).one()
        add_version(tx, earlier.document, rendition, sample.reason)
        return
    said = {name: getattr(sample, name) for name in ("item", "kind", "number", "title", "body")}
    day = sample.day(date.fromisoformat(args.opens))
    add_document(tx, Facts(session=args.session, day=day, **said), rendition)


def _issue_ready(tx: Change, args: SampleArgs) -> bool:
    """Issue what has its pages by now; say whether more is to come."""
    wanted = {sample.name: sample for sample in samples() if sample.issued and not sample.waits}
    drafts = (versions.c.state == State.DRAFT) & (documents.c.session == args.session)
    result = tx.connection.execute(select_versions(drafts & renditions.c.name.in_(wanted))).all()
    for version in (row for row in result if row.rendition_state == "ready"):
        issue(tx, version.id)
        chance, share = random.Random(version.name), wanted[version.name].opened
        readers = [entry for entry in args.delegates if chance.randrange(100) < share]
        rows = [{"version": version.id, "person": reader} for reader in readers]
        tx.connection.execute(openings.insert(), rows)
    return any(row.rendition_state == "working" for row in result)


MAKE = JobKind("intake.demo", _make, args=SampleArgs)
