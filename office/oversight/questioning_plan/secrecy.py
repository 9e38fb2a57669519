"""Erases the copies of an item's topics and promises when it becomes a state secret."""

from collections.abc import Collection

from msgspec import Struct
from sqlalchemy import select

from db import journal
from hub.clock import localtime
from hub.meeting.questioning.question_groups import GroupChanged, GroupProposed
from hub.meeting.registry import decode_event
from office.decisions.opinions.rules import Stage
from office.decisions.opinions.tables import forms
from office.decisions.record.resolutions.store import HUB
from office.kit.changes import Change, change, history
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.redaction import redact_rows
from office.kit.registry import erase_subjects
from office.oversight.questioning_plan.papers import paper_subject
from office.oversight.questioning_plan.requests import ASKING, requests_of
from office.oversight.questioning_plan.resolution import assessment_subject
from office.oversight.questioning_plan.rules import Step
from office.oversight.questioning_plan.store import standing_form
from office.oversight.questioning_plan.tables import filings, plans
from office.papers.paperwork.secrecy import withhold_paper
from office.papers.paperwork.store import erase_texts, last_editions
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.pipeline.traces import NO_NAME
from office.sessions.documents.tables import documents, versions


class EraseArgs(Struct, frozen=True):
    session: int
    items: tuple[str, ...]
    renditions: tuple[int, ...]


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Queue the erasure of the drafts, papers, tasks and forms that may quote these items."""
    filed = (
        select(versions.c.document, versions.c.number, filings.c.quoted)
        .select_from(versions.join(documents))
        .join(filings, filings.c.rendition == versions.c.rendition)
        .where(documents.c.session == session)
    )
    renditions: set[int] = set()
    for row in tx.connection.execute(filed).all():
        if not set(row.quoted).isdisjoint(items):
            # A later version that somebody uploaded was probably made from this one.
            later = (versions.c.document == row.document) & (versions.c.number >= row.number)
            renditions.update(tx.connection.scalars(select(versions.c.rendition).where(later)))
    planned = tx.connection.scalar(select(plans.c.id).filter_by(id=session))
    if renditions or planned or last_editions(tx.connection, _papers(session)):
        args = EraseArgs(session, tuple(sorted(items)), tuple(sorted(renditions)))
        enqueue(tx.connection, ERASE, args)


def _papers(session: int) -> list[str]:
    """Return the subjects of a session's papers that list its topics."""
    return [paper_subject(step, session) for step in (Step.REPORTS, Step.PROGRAMME)]


def _erase(job: Job[EraseArgs]) -> None:
    """Erase the filed drafts, and all else that lists the topics if a secret item had any."""
    session = job.args.session
    for rendition in job.args.renditions:
        erase(job.office, job.settings, rendition)
    if job.args.renditions or _had_topics(job, session, job.args.items):
        with change(job.office, HUB, job.now) as tx:
            erase_texts(tx, [assessment_subject(session)])
            _erase_topics(tx, session)


def _had_topics(job: Job, session: int, items: Collection[str]) -> bool:
    event = journal.event.c
    names = GroupProposed.__name__, GroupChanged.__name__
    query = select(event.body).where(event.meeting == session, event.name.in_(names))
    with read_live(job.settings) as journals:
        events = list(map(decode_event, journals.scalars(query)))
    return any(
        isinstance(entry, GroupProposed | GroupChanged) and entry.group.item in items
        for entry in events
    )


def _erase_topics(tx: Change, session: int) -> None:
    """Erase a session's topics from its papers, tasks and forms of choice.

    All topics go, so the office has to ask again about those that are not secret.
    """
    for subject in _papers(session):
        withhold_paper(tx, subject)
    requests = (
        asked for step in ASKING for asked in requests_of(tx.connection, session, step).values()
    )
    erase_subjects(tx, [request.task.subject for request in requests])
    past = (revision.after or {} for revision in history(tx.connection, plans, session))
    for id in {plan["choice_form"] for plan in past if plan.get("choice_form")}:
        options = tx.connection.scalar(select(forms.c.options).filter_by(id=id)) or []
        redact_rows(tx, forms.c.id, [id], options=[NO_NAME] * len(options))
        form = standing_form(tx.connection, id, localtime(tx.now).date())
        if form and form.stage(tx.now) is Stage.DRAFT:
            tx.delete(forms, id)
        elif form:
            tx.update(forms, id, withdrawn_at=tx.now)


ERASE = JobKind("questioning_plan.erasing", _erase, args=EraseArgs, attempts=30)
