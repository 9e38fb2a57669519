"""Words the resolution on questioning from the promises, and files it under its agenda item.

The assessment is the clerk's own text for the first article.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum, auto

from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.meeting.kinds import ItemKind, ItemStage
from hub.meeting.rules.day_count import read_day
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.question_state import GroupStage, Promise
from hub.meeting.votes.effective_results import draft_decided
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line
from office.decisions.record.resolutions.decided import title_in
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.kit.changes import Change, change
from office.kit.database.records import Record, fetch_all
from office.kit.fingerprints import fingerprint_of
from office.oversight.questioning_plan.rules import Step, is_resolution_on_questioning
from office.oversight.questioning_plan.tables import filings
from office.oversight.questioning_plan.topics import Topics, say
from office.papers.paperwork.store import stored_text
from office.papers.registers.books import paper_mark
from office.planning.agenda.operations import Agenda, Matter, find_item
from office.sessions.documents.filing import file_version, typeset_draft
from office.sessions.documents.operations import Facts, refuse_paper_item
from office.sessions.documents.pipeline.parts import WRITER, lacking
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, renditions, versions
from office.sessions.session.access import SessionContext, get_session
from office.sessions.session.agenda import agenda_items
from office.text.official.document import Block, Official, Signer
from office.text.official.files import place_of
from office.text.official.prose import blocks_of
from office.text.official.texts import dated

MINUTES = 10


class FilingState(StrEnum):
    """Whether the dossier has the resolution in its present words."""

    NONE = auto()
    OUTDATED = auto()
    FILED = auto()
    ISSUED = auto()


class DraftVersion(Record, frozen=True):
    document: int
    state: str
    item: str
    fingerprint: str | None  # of its words if it was filed from here; None if it was uploaded


@dataclass(frozen=True)
class QuestioningResolution:
    topics: Topics
    item: Item | None
    assessment: str
    versions: list[DraftVersion]  # of the item's draft, the newest first

    @property
    def title(self) -> str:
        return title_in(self.item.title if self.item else say("item", session=self.topics.name))

    @property
    def blocks(self) -> tuple[Block, ...]:
        """Its text: the legal grounds, then the articles."""
        articles = "\n".join(_articles(self.topics, self.assessment))
        return (*blocks_of(say("resolution_basis")), *parse_blocks(articles))

    @property
    def fingerprint(self) -> str:
        return fingerprint_of(self.blocks)

    @property
    def quoted(self) -> list[str]:
        """The ids of the items whose topics or promises it quotes."""
        items = {entry.item for entry in self.topics.groups}
        items.update(promise.item for promise in self.topics.promises)
        return sorted(filter(None, items))

    @property
    def filing(self) -> FilingState:
        """Whether the dossier has these very words, and whether delegates can read them."""
        filed = next(
            (version.fingerprint for version in self.versions if version.fingerprint), None
        )
        if filed is None:
            return FilingState.NONE
        if filed != self.fingerprint:
            return FilingState.OUTDATED
        return FilingState.ISSUED if self.versions[0].state == State.ISSUED else FilingState.FILED

    @property
    def was_uploaded(self) -> bool:
        """Whether the dossier's newest version was written elsewhere."""
        return bool(self.versions) and not self.versions[0].fingerprint

    @property
    def is_decided(self) -> bool:
        return self.item is not None and draft_decided(self.topics.meeting, self.item.id)

    @property
    def is_due(self) -> bool:
        """Whether there has been questioning to resolve on."""
        begun = (item.stage is not ItemStage.PLANNED for item in self.topics.items)
        return any(begun) or bool(self.topics.promises)


def assessment_subject(session: int) -> str:
    """Return the subject under which the clerk's assessment of the questioning is stored."""
    return f"topics_{Step.RESOLUTION}:{session}"


def _matter(session: int, meeting: Meeting) -> Matter:
    """Describe the resolution's agenda item, so that it can be found or added."""

    def fits(item: Item) -> bool:
        return item.kind is not ItemKind.QUESTIONING and is_resolution_on_questioning(item.title)

    return Matter(
        f"questioning-resolution:{session}",
        say("item", session=meeting.session.name),
        ItemKind.DRAFT_RESOLUTION,
        minutes=MINUTES,
        reason=say("why_added"),
        fits=fits,
    )


def load_resolution(connection: Connection, topics: Topics) -> QuestioningResolution:
    query = (
        select(versions.c.document, versions.c.state, documents.c.item, filings.c.fingerprint)
        .select_from(versions.join(documents).join(renditions))
        .outerjoin(filings, filings.c.rendition == versions.c.rendition)
        .where(documents.c.session == topics.session, documents.c.kind == Kind.DRAFT_RESOLUTION)
        .where(versions.c.state != State.WITHDRAWN, renditions.c.state != "erased")
        .order_by(versions.c.id.desc())
    )
    drafts = fetch_all(connection, DraftVersion, query)
    agenda = {item.id for item in agenda_items(topics.meeting)}
    filed_here = [version for version in drafts if version.fingerprint and version.item in agenda]
    matter = _matter(topics.session, topics.meeting)
    item = find_item(connection, matter, topics.session, topics.meeting)
    under_item = filed_here or [version for version in drafts if item and version.item == item.id]
    of_draft = [
        version for version in drafts if under_item and version.document == under_item[0].document
    ]
    stored = stored_text(connection, assessment_subject(topics.session))
    return QuestioningResolution(topics, item, stored.text, of_draft)


def _articles(topics: Topics, assessment: str) -> Iterator[str]:
    """Yield the articles' lines: the assessment, the promises, and the duty to report."""
    yield say("article_assessment")
    if adopted := [group for group in topics.groups if group.stage is GroupStage.ADOPTED]:
        yield say("questioned_on", topics=", ".join(map(topics.describe, adopted)))
    yield assessment or say("usual_assessment")
    yield say("article_promises")
    yield say("promises_follow" if topics.promises else "no_promises")
    for number, promise in enumerate(topics.promises, 1):
        yield f"{number}. {_clause(promise)}"
    yield say("article_reports")


def _clause(promise: Promise) -> str:
    """Return a promise as a clause of the resolution, with its deadline if it has one.

    The ledger knows the clause by its body and words, so they stay as recorded.
    """
    wording = promise.wording
    clause = one_line(f"{wording.body}: {wording.text}").rstrip(" .;:,")
    if wording.due:
        return say("clause_with_day", clause=clause, day=dated(read_day(wording.due)))
    return f"{clause}."


def build_paper(request: PageRequest, resolution: QuestioningResolution) -> Official:
    council = resolution.topics.meeting.session.council or request.site.council()
    return Official(
        kind=say("resolution_kind"),
        title=resolution.title,
        council=council,
        place=place_of(council),
        blocks=resolution.blocks,
        signers=(Signer("chair", say("certified_by"), ""),),
        recipients=tuple(say("resolution_recipients").splitlines()),
        mark=paper_mark(request) or say("draft_mark"),
        made_at=request.now,
    )


def add_to_agenda(request: PageRequest, context: SessionContext) -> Item:
    """Return the resolution's agenda item, and add it if the agenda has none."""
    try:
        return Agenda.of(request, context.number).place(_matter(context.number, context.meeting))
    except UserError as error:
        if error.reason == "agenda_needs_vote":
            raise UserError("questioning_plan.item_needs_vote") from error
        raise


def file_resolution(
    request: PageRequest, context: SessionContext, resolution: QuestioningResolution
) -> None:
    """Add the item if there is none, and file the draft unless the dossier has these words."""
    item = add_to_agenda(request, context)
    # A Word file can be edited and is read back exactly, but its pages need LibreOffice.
    extension = "pdf" if lacking(WRITER) else "docx"
    with typeset_draft(request, build_paper(request, resolution), extension) as digest:
        meeting = get_session(request).meeting  # making the file takes seconds
        with change(request.site.office, request.acting_user, request.now) as tx:
            current = load_resolution(tx.connection, Topics(tx.connection, context.number, meeting))
            if current.fingerprint != resolution.fingerprint:
                raise UserError("changed_meanwhile")
            if current.filing in (FilingState.NONE, FilingState.OUTDATED):
                _add_to_dossier(tx, current, item, digest, extension)


def _add_to_dossier(
    tx: Change, resolution: QuestioningResolution, item: Item, digest: str, extension: str
) -> None:
    """File a typeset draft under an item, as a new version if the dossier has an earlier one."""
    session = resolution.topics.session
    refuse_paper_item(tx, session, item.id)
    name = f"{say('file_name')}.{extension}"
    rendition = start_rendition(tx.connection, digest, name, tx.by.actor)
    title = say("document_title", title=resolution.title[:1].lower() + resolution.title[1:])
    facts = Facts(session=session, item=item.id, title=title, kind=Kind.DRAFT_RESOLUTION)
    document = resolution.versions[0].document if resolution.versions else None
    file_version(tx, facts, rendition, document, say("why_newer"))
    row = {"fingerprint": resolution.fingerprint, "quoted": resolution.quoted}
    tx.connection.execute(filings.insert().values(rendition=rendition, **row))
