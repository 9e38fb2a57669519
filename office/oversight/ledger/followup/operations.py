"""Puts the report on an agenda, files it, and erases a copy that quotes a state secret.

The report tells a session what became of earlier promises and questions.
"""

import re
from collections.abc import Collection

from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.meeting.kinds import ItemKind
from hub.web.requests import PageRequest
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.tabular.words import normalize_text
from office.oversight.ledger.followup.paper import build_paper, full_title, say
from office.oversight.ledger.followup.queries import FollowUpReport, last_filing
from office.oversight.ledger.followup.tables import filings
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises, questions, watched
from office.planning.agenda.operations import Agenda, Matter
from office.sessions.documents.filing import file_version, typeset_draft
from office.sessions.documents.operations import Facts, refuse_paper_item
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents
from office.sessions.session.access import SessionContext

MINUTES = 10
_FOLLOW_UP = re.compile(
    r"(thuc hien|giai quyet)\b.*\b"
    r"(loi hua|(ket luan|nghi quyet|cam ket|noi dung|van de|sau)\b.*\bchat van)"
)
_OTHER_BUSINESS = re.compile(r"chat van|thao luan|tham tra|nghi quyet|bieu quyet")


def is_follow_up(title: str) -> bool:
    """Return whether an item is this report, rather than a debate or a vote about it."""
    words = normalize_text(title)
    match = _FOLLOW_UP.search(words)
    return match is not None and not _OTHER_BUSINESS.search(words[: match.start()])


def report_matter(session: int, title: str = "") -> Matter:
    """Describe the report's agenda item, which goes before the questioning."""
    return Matter(
        f"follow-up:{session}",
        title,
        ItemKind.REPORT,
        minutes=MINUTES,
        before=(ItemKind.QUESTIONING,),
        fits=lambda item: is_follow_up(item.title),
    )


def file_report(request: PageRequest, context: SessionContext, report: FollowUpReport) -> None:
    """File the report as a draft under its item. Each step is skipped if it is done."""
    paper = build_paper(request, report, unheard=False)
    title = full_title(paper)
    fingerprint = fingerprint_of(paper.blocks)
    quoted = [judged.promise.id for judged in report.promises] + [row.id for row in report.answers]
    item = Agenda.of(request, context.number).place(report_matter(context.number, title))
    facts = Facts(
        session=context.number, item=item.id, title=title, kind=Kind.REPORT, day=request.today
    )
    with (
        typeset_draft(request, paper) as digest,
        change(request.site.office, request.acting_user, request.now) as tx,
    ):
        _add_to_dossier(tx, facts, digest, fingerprint, quoted)


def _add_to_dossier(
    tx: Change, facts: Facts, digest: str, fingerprint: str, quoted: list[str]
) -> None:
    """File the report as a new version, unless the last copy is the same.

    Raise UserError if something that it quotes has left the ledger meanwhile.
    """
    refuse_paper_item(tx, facts.session, facts.item)
    if not _in_ledger(tx.connection).issuperset(quoted):
        raise UserError("changed_meanwhile")
    filed = last_filing(tx.connection, facts.session)
    if filed and filed.item != facts.item:
        tx.update(documents, filed.document, item=facts.item)
    if filed and filed.fingerprint == fingerprint:
        return
    rendition = start_rendition(tx.connection, digest, f"{say('title')}.pdf", tx.by.actor)
    file_version(tx, facts, rendition, filed.document if filed else None, say("newer"), "day")
    tx.connection.execute(
        filings.insert().values(rendition=rendition, fingerprint=fingerprint, quoted=quoted)
    )


def _in_ledger(connection: Connection) -> set[str]:
    """Return the ids of all promises and questions in the ledger."""
    return set(connection.scalars(select(promises.c.id).union(select(questions.c.id))))


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Queue the erasure of filed reports that quote what has become secret, if any is filed."""
    if tx.connection.scalar(select(filings.c.rendition).limit(1)):
        enqueue(tx.connection, ERASE, SessionArgs(session))


def _erase_secret_copies(job: Job[SessionArgs]) -> None:
    """Erase the filed reports that quote a session's secret promises or questions.

    Those are the ones that the ledger lacks once it has read the journal again.
    """
    session = job.args.session
    is_copied = session in follow(job.office, job.settings)
    with job.office.connect() as connection:
        if is_copied and not connection.scalar(select(watched.c.id).filter_by(id=session)):
            raise Retry("record.in_a_moment")
        known = _in_ledger(connection)
        rows = connection.execute(select(filings)).all()
    for row in rows:
        if any(id.startswith(f"{session}:") and id not in known for id in row.quoted):
            erase(job.office, job.settings, row.rendition)


ERASE = JobKind("followup.erasing", _erase_secret_copies, args=SessionArgs, attempts=30)
