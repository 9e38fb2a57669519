"""Files a draft resolution in a dossier, and erases the copies of a state secret."""

from collections.abc import Collection, Sequence

from msgspec import Struct
from sqlalchemy import select

from hub.web.requests import PageRequest
from office.decisions.personnel.papers import build_resolution
from office.decisions.personnel.queries import SUBJECT, PersonnelBusiness, matter_key
from office.decisions.personnel.rules import Decision
from office.decisions.personnel.tables import filings
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.jobs import Job, JobKind, enqueue
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import say
from office.papers.paperwork.secrecy import erase_papers
from office.papers.paperwork.store import erase_texts
from office.sessions.documents.filing import file_version, typeset_draft
from office.sessions.documents.operations import Facts, refuse_paper_item
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents

RATIFIERS = ("council", "executive", "other")


class EraseArgs(Struct, frozen=True):
    renditions: tuple[int, ...]


def file_resolution(
    request: PageRequest, business: PersonnelBusiness, decisions: Sequence[Decision], item: str
) -> None:
    """Typeset the draft resolution on these decisions, and file it in an item's dossier.

    A second draft there becomes a new version of the first.
    """
    paper = build_resolution(business.meeting, decisions, request.now)
    place = {"session": business.number, "source": decisions[0].item, "item": item}
    topic = paper.title[0].lower() + paper.title[1:]
    title = say("personnel.paper_draft", subject=topic)

    def work(tx: Change) -> int:
        refuse_paper_item(tx, business.number, decisions[0].item)
        refuse_paper_item(tx, business.number, item)
        rendition = start_rendition(tx.connection, digest, "du-thao-nghi-quyet.pdf", tx.by.actor)
        earlier = documents.c.id.in_(select(filings.c.document).filter_by(**place))
        document = tx.connection.scalar(select(documents.c.id).where(earlier).filter_by(item=item))
        facts = Facts(session=business.number, item=item, title=title, kind=Kind.DRAFT_RESOLUTION)
        reason = say("personnel.paper_newer")
        document, _ = file_version(tx, facts, rendition, document, reason, "title")
        keys = [decision.key for decision in decisions]
        filed = {"document": document, "rendition": rendition, "title": topic, "decisions": keys}
        tx.connection.execute(filings.insert().values(**place, **filed))
        return document

    with typeset_draft(request, paper) as digest:
        run_idempotent(request, work)


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the requests for ratification of secret items, and their drafts filed elsewhere.

    A secret item's dossier hides its own drafts.
    """
    subjects = [
        f"{SUBJECT}:{session}-{matter_key(item)}-{ratifier}"
        for item in items
        for ratifier in RATIFIERS
    ]
    erase_texts(tx, subjects)
    papers = outgoing.c.subject.in_(subjects)
    if tx.connection.scalar(select(outgoing.c.id).where(papers).limit(1)):
        erase_papers(tx, subjects)
    secret = (filings.c.session == session) & filings.c.source.in_(items)
    elsewhere = select(filings.c.rendition).where(secret, filings.c.item.not_in(items))
    if renditions := tx.connection.scalars(elsewhere).all():
        enqueue(tx.connection, ERASE, EraseArgs(tuple(renditions)))
    tx.connection.execute(filings.delete().where(secret))


def _erase_drafts(job: Job[EraseArgs]) -> None:
    for rendition in job.args.renditions:
        erase(job.office, job.settings, rendition)


ERASE = JobKind("personnel.erasing", _erase_drafts, args=EraseArgs, attempts=30)
