"""Links a committee's item to a draft of the council, and files the issued report beside it."""

from typing import Any, NamedTuple

from sqlalchemy import Connection, select

from hub.meeting.kinds import ItemKind, Mark, Stage
from hub.web.users import OPEN_SECONDS, Site
from office.decisions.record.life.draft_items import DRAFT_ITEM
from office.decisions.record.life.rules import DraftState
from office.decisions.record.life.tables import drafts as session_drafts
from office.kit.changes import Change, change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import PaperArgs
from office.kit.subjects import PartKey
from office.oversight.proceedings.papers import (
    IS_IN_FORCE,
    MeetingEdition,
    MeetingPaperKey,
    editions_of,
    find_edition,
    latest,
    open_items,
    targets_of,
)
from office.oversight.proceedings.tables import AppraisalLink, editions, targets
from office.oversight.proceedings.wording import say
from office.papers.outgoing.operations import State
from office.papers.outgoing.reached import note_filed
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.secrecy import IS_WITHHELD
from office.sessions.documents import operations, rules
from office.sessions.documents.access import select_versions
from office.sessions.documents.filing import file_issued, issue_when_ready
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.tables import VersionDetails, documents
from office.text.official.texts import dated

MAX_SESSIONS = 4
APPRAISED = (
    ItemKind.DRAFT_RESOLUTION,
    ItemKind.VOTE,
    ItemKind.SUBMISSION,
    ItemKind.REPORT,
    ItemKind.OTHER,
)


class AppraisalTarget(NamedTuple):
    """An item of a council's session that a committee can appraise."""

    plenary: int  # the session's number
    draft: str  # the item's id
    session_name: str
    title: str


def target_key(target: AppraisalTarget | AppraisalLink) -> str:
    """Return the value that chooses a council's item in a form: `session:item`."""
    return str(PartKey(target.plenary, target.draft))


def list_targets(site: Site, connection: Connection, session: int) -> dict[str, AppraisalTarget]:
    """Return the items of the council's coming and linked sessions by `session:item`."""
    schedule = site.sessions.schedule()
    outlines = schedule.outlines
    coming = [
        number
        for number in schedule.order
        if outlines[number].host is None
        and outlines[number].session.stage is not Stage.CLOSED
        and outlines[number].mark is not Mark.REHEARSAL
    ]
    linked = [link.plenary for link in targets_of(connection, session).values()]
    return {
        target_key(target): target
        for number in dict.fromkeys((*coming[:MAX_SESSIONS], *linked))
        if number in outlines
        for target in _targets_in(site, connection, number)
    }


def _targets_in(site: Site, connection: Connection, plenary: int) -> list[AppraisalTarget]:
    """Return a session's items that can be appraised, first those with a draft resolution."""
    meeting = site.sessions.meeting(plenary, OPEN_SECONDS)
    query = select(documents.c.item).filter_by(session=plenary, kind=rules.Kind.DRAFT_RESOLUTION)
    drafts = set(connection.scalars(query))
    items = [
        item
        for item in open_items(connection, plenary, meeting).values()
        if item.id in drafts or item.kind in APPRAISED
    ]
    items.sort(key=lambda item: -1 if item.id in drafts else APPRAISED.index(item.kind))
    return [AppraisalTarget(plenary, item.id, meeting.session.name, item.title) for item in items]


def target_of(site: Site, connection: Connection, paper: MeetingPaperKey) -> AppraisalTarget | None:
    """Return the council's item that a report appraises, or None if it is linked to none."""
    link = targets_of(connection, paper.session).get(paper.item)
    if link is None:
        return None
    return list_targets(site, connection, paper.session).get(target_key(link))


def cite_submissions(connection: Connection, paper: MeetingPaperKey) -> str:
    """Return a citation of the numbered submissions in the dossier of the appraised item."""
    in_dossier = (documents.c.session == paper.session) & (documents.c.item == paper.item)
    if target := targets_of(connection, paper.session).get(paper.item):
        in_dossier |= (documents.c.session == target.plenary) & (documents.c.item == target.draft)
    query = select_versions(
        in_dossier & documents.c.to_all & (documents.c.kind == rules.Kind.SUBMISSION)
    )
    citations = {}
    for version in fetch_all(connection, VersionDetails, query.order_by(documents.c.id)):
        if version.document_number and version.state != rules.State.WITHDRAWN:
            parts = (
                say("submission", number=version.document_number),
                dated(version.day) if version.day else "",
                version.body and say("of_body", body=version.body),
            )
            citations[version.document_number] = " ".join(filter(None, parts))
    return "; ".join(citations.values())


def list_submitters(connection: Connection, paper: MeetingPaperKey) -> list[str]:
    """Return the bodies that submitted the appraised item, since they get the report too."""
    if not (target := targets_of(connection, paper.session).get(paper.item)):
        return []
    draft = session_drafts.c
    is_appraised = DRAFT_ITEM == target.draft  # noqa: SIM300 (the left side is SQL)
    query = select(draft.submitter).where(draft.session == target.plenary, is_appraised)
    return list(
        connection.scalars(query.where(draft.submitter != "", draft.state != DraftState.WITHDRAWN))
    )


def set_target(
    tx: Change, paper: MeetingPaperKey, target: AppraisalTarget | None, *, opens_file: bool = False
) -> None:
    """Link a report to the council's item that it appraises, or with None unlink it.

    A report that is already issued moves to that item's dossier. With `opens_file`, the members may
    read the item's file before it is issued.
    """
    old = targets_of(tx.connection, paper.session).get(paper.item)
    old_key = target_key(old) if old else None
    new_key = target_key(target) if target else None
    if old_key == new_key:
        if old and opens_file:
            tx.update(targets, old.id, opens_file=True)
        return
    if old:
        tx.delete(targets, old.id)
    if target:
        operations.refuse_paper_item(tx, target.plenary, target.draft)
        report = {"session": paper.session, "item": paper.item}
        tx.insert(
            targets, **report, plenary=target.plenary, draft=target.draft, opens_file=opens_file
        )
    if edition := latest(editions_of(tx.connection, paper), State.ISSUED):
        withdraw_copy(tx, edition.id)
        enqueue(tx.connection, FILE_APPRAISAL, PaperArgs(edition.id))


def withdraw_copy(tx: Change, paper: int, reason: str = "withdrawn") -> None:
    document = tx.connection.scalar(select(editions.c.document).filter_by(paper=paper))
    query = select_versions(documents.c.id == document)
    for version in fetch_all(tx.connection, VersionDetails, query):
        if version.state == rules.State.ISSUED:
            operations.move(tx, version.id, rules.State.WITHDRAWN, say(reason))
    tx.connection.execute(editions.update().filter_by(paper=paper).values(document=None))


def _file_appraisal(job: Job[PaperArgs]) -> None:
    """File an issued report in the council's dossier, and issue it there once it has pages."""
    with change(job.office, HUB, job.now) as tx:
        connection = tx.connection
        job.require_lease(connection)
        paper = find_edition(connection, outgoing.c.id == job.args.paper, IS_IN_FORCE, ~IS_WITHHELD)
        if paper is None or not (target := targets_of(connection, paper.session).get(paper.item)):
            return
        document = paper.document or _add_document(tx, paper, target)
        version = fetch_first(
            connection, VersionDetails, select_versions(documents.c.id == document)
        )
        if issue_when_ready(tx, version, FILE_APPRAISAL, job.args):
            note_filed(tx, paper.id, document)


def _add_document(tx: Change, paper: MeetingEdition, target: AppraisalLink) -> int:
    """Add an issued report to the appraised item's dossier, and return the document's id."""
    place: dict[str, Any] = {"session": target.plenary, "item": target.draft}
    document, _ = file_issued(tx, paper, **place, kind=rules.Kind.VERIFICATION, body=paper.body)
    tx.connection.execute(editions.update().filter_by(paper=paper.id).values(document=document))
    return document


FILE_APPRAISAL = JobKind("proceedings.filing", _file_appraisal, args=PaperArgs, quiet=True)
