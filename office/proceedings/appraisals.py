"""Links a committee's item to a draft of the council, and files the issued report beside it."""

from typing import Any, NamedTuple

from sqlalchemy import Connection, Row, select

from hub.meeting.kinds import ItemKind, Mark, Stage
from hub.web.users import OPEN_SECONDS, Site
from office.documents import operations, rules
from office.documents.access import select_versions
from office.documents.filing import file_issued, issue_when_ready
from office.documents.pipeline.erasure import HUB
from office.documents.tables import documents
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import PaperArgs
from office.official.texts import dated
from office.outgoing.operations import State
from office.outgoing.reached import note_filed
from office.outgoing.tables import outgoing
from office.paperwork.secrecy import IS_WITHHELD
from office.proceedings.papers import (
    EDITIONS,
    IS_IN_FORCE,
    Paper,
    editions_of,
    latest,
    open_items,
    targets_of,
)
from office.proceedings.tables import editions, targets
from office.proceedings.wording import say
from office.record.life.draft_items import DRAFT_ITEM
from office.record.life.rules import DraftState
from office.record.life.tables import drafts as session_drafts

MAX_SESSIONS = 4
APPRAISED = (
    ItemKind.DRAFT_RESOLUTION,
    ItemKind.VOTE,
    ItemKind.SUBMISSION,
    ItemKind.REPORT,
    ItemKind.OTHER,
)


class Target(NamedTuple):
    plenary: int
    draft: str
    session_name: str
    title: str


def list_targets(site: Site, connection: Connection, session: int) -> dict[str, Target]:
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
    linked = [row.plenary for row in targets_of(connection, session).values()]
    return {
        f"{target.plenary}:{target.draft}": target
        for number in dict.fromkeys((*coming[:MAX_SESSIONS], *linked))
        if number in outlines
        for target in _targets_in(site, connection, number)
    }


def _targets_in(site: Site, connection: Connection, plenary: int) -> list[Target]:
    """Items whose dossier has a draft resolution come first."""
    meeting = site.sessions.meeting(plenary, OPEN_SECONDS)
    query = select(documents.c.item).filter_by(session=plenary, kind=rules.Kind.DRAFT_RESOLUTION)
    drafts = set(connection.scalars(query))
    items = [
        item
        for item in open_items(connection, plenary, meeting).values()
        if item.id in drafts or item.kind in APPRAISED
    ]
    items.sort(key=lambda item: -1 if item.id in drafts else APPRAISED.index(item.kind))
    return [Target(plenary, item.id, meeting.session.name, item.title) for item in items]


def target_of(site: Site, connection: Connection, paper: Paper) -> Target | None:
    row = targets_of(connection, paper.session).get(paper.item)
    if row is None:
        return None
    return list_targets(site, connection, paper.session).get(f"{row.plenary}:{row.draft}")


def cite_submissions(connection: Connection, paper: Paper) -> str:
    """Name the numbered submissions in the dossier of what a report appraises."""
    own = (documents.c.session == paper.session) & (documents.c.item == paper.item)
    if target := targets_of(connection, paper.session).get(paper.item):
        own |= (documents.c.session == target.plenary) & (documents.c.item == target.draft)
    query = select_versions(own & documents.c.to_all & (documents.c.kind == rules.Kind.SUBMISSION))
    citations = {}
    for row in connection.execute(query.order_by(documents.c.id)):
        if row.document_number and row.state != rules.State.WITHDRAWN:
            parts = (
                say("submission", number=row.document_number),
                row.day and dated(row.day),
                row.body and say("of_body", body=row.body),
            )
            citations[row.document_number] = " ".join(filter(None, parts))
    return "; ".join(citations.values())


def list_submitters(connection: Connection, paper: Paper) -> list[str]:
    """Name the body that submitted what a report appraises, since it gets the report too."""
    if not (target := targets_of(connection, paper.session).get(paper.item)):
        return []
    it = session_drafts.c
    query = select(it.submitter).where(it.session == target.plenary, target.draft == DRAFT_ITEM)
    return list(
        connection.scalars(query.where(it.submitter != "", it.state != DraftState.WITHDRAWN))
    )


def set_target(
    tx: Change, paper: Paper, target: Target | None, *, opens_file: bool = False
) -> None:
    """Say what an item appraises. A report that is already issued follows."""
    old = targets_of(tx.connection, paper.session).get(paper.item)
    if (old and (old.plenary, old.draft)) == (target and target[:2]):
        if old and opens_file:
            tx.update(targets, old.id, opens_file=True)
        return
    if old:
        tx.delete(targets, old.id)
    if target:
        operations.refuse_paper_item(tx, target.plenary, target.draft)
        own = {"session": paper.session, "item": paper.item}
        tx.insert(targets, **own, plenary=target.plenary, draft=target.draft, opens_file=opens_file)
    if edition := latest(editions_of(tx.connection, paper), State.ISSUED):
        withdraw_copy(tx, edition.id)
        enqueue(tx.connection, FILE_APPRAISAL, PaperArgs(edition.id))


def withdraw_copy(tx: Change, paper: int, reason: str = "withdrawn") -> None:
    """Take a report off the council's tablets."""
    document = tx.connection.scalar(select(editions.c.document).filter_by(paper=paper))
    for version in tx.connection.execute(select_versions(documents.c.id == document)).all():
        if version.state == rules.State.ISSUED:
            operations.move(tx, version.id, rules.State.WITHDRAWN, say(reason))
    tx.connection.execute(editions.update().filter_by(paper=paper).values(document=None))


def _file(job: Job[PaperArgs]) -> None:
    """File the signed PDF. Once it has its pages, issue it to the dossier's readers."""
    query = EDITIONS.where(outgoing.c.id == job.args.paper, IS_IN_FORCE)
    with change(job.office, HUB, job.now) as tx:
        connection = tx.connection
        job.require_lease(connection)
        paper = connection.execute(query.where(~IS_WITHHELD)).first()
        if paper is None or not (target := targets_of(connection, paper.session).get(paper.item)):
            return
        document = paper.document or _add_document(tx, paper, target)
        version = connection.execute(select_versions(documents.c.id == document)).first()
        if issue_when_ready(tx, version, FILE_APPRAISAL, job.args):
            note_filed(tx, paper.id, document)


def _add_document(tx: Change, paper: Row[Any], target: Row[Any]) -> int:
    place = {"session": target.plenary, "item": target.draft}
    document, _ = file_issued(tx, paper, **place, kind=rules.Kind.VERIFICATION, body=paper.body)
    tx.connection.execute(editions.update().filter_by(paper=paper.id).values(document=document))
    return document


FILE_APPRAISAL = JobKind("proceedings.filing", _file, args=PaperArgs, quiet=True)
