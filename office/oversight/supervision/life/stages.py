"""Finds the day and paper of each stage of an act: in the record, or else as entered.

One with a `subject` was adopted in a recorded session.
"""

from collections.abc import Iterator, Mapping
from datetime import date, timedelta

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, func, select

from hub.clock import localtime
from office.casework.tasks.store import COUNTED
from office.casework.tasks.tables import tasks
from office.decisions.library.acts import Act
from office.decisions.record.life.draft_items import DRAFT_ITEM, DRAFTS_WITH_ITEMS
from office.decisions.record.life.publication import adopted_on
from office.decisions.record.life.queries import Life
from office.decisions.record.life.rules import DRAFTS, DraftState, Stage
from office.decisions.record.life.tables import drafts, stages
from office.decisions.record.resolutions.register import UNDATED
from office.decisions.record.resolutions.store import ResolutionWithText, list_resolutions
from office.decisions.record.resolutions.tables import resolutions
from office.kit.database.records import Record, fetch_all
from office.papers.outgoing.tables import deliveries, signers
from office.sessions.documents.access import Reader, not_withheld, select_versions
from office.sessions.documents.dossiers.paths import READ
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, versions

type Marks = Iterator[tuple[Stage, Mark]]

OF_KIND = {
    Kind.DRAFT_RESOLUTION: Stage.DRAFTED,
    Kind.APPRAISAL: Stage.APPRAISED,
    Kind.SUBMISSION: Stage.SUBMITTED,
    Kind.VERIFICATION: Stage.VERIFIED,
    Kind.RESPONSE: Stage.REVISED,
}


class Mark(Struct, frozen=True):
    """The day and paper of a stage. `id` is its row if it was entered, and 0 otherwise."""

    day: date
    paper: str = ""
    path: str = ""
    id: int = 0
    is_amended: bool = False  # a later act has put this day in place of the act's own


class _BoardDraft(Record, frozen=True):
    id: int
    state: str
    registered_on: date | None
    registered_by: str
    postponed_on: date | None
    decided_on: date | None
    decided_by: str


def as_amended(marks: Mapping[Stage, Mark], life: Life, act: Act | None) -> dict[Stage, Mark]:
    """Return the stages with the first and last day that later acts have given."""
    marks = dict(marks)
    if act and life.issued and act.effective and act.effective != life.issued.effective:
        marks[Stage.IN_FORCE] = Mark(act.effective, is_amended=True)
    if act and life.issued and act.expires != life.issued.expires:
        marks.pop(Stage.EXPIRED, None)
        if act.expires:
            marks[Stage.EXPIRED] = Mark(act.expires + timedelta(days=1), is_amended=True)
    return marks


def course_of(connection: Connection, life: Life, reader: Reader) -> dict[Stage, Mark]:
    """Return the stages that an act has reached. The record takes precedence over entries."""
    rows = connection.execute(select(stages).filter_by(resolution=life.key))
    marks = {Stage(row.stage): Mark(row.day, row.paper, id=row.id) for row in rows}
    if life.subject:
        row = list_resolutions(connection, resolutions.c.id == life.id)[0]
        if not row.closed:
            drafted_in = select(documents.c.item).join_from(versions, documents)
            items = {row.item, *connection.scalars(drafted_in.where(versions.c.id == row.version))}
            own = (drafts.c.session == row.session) & DRAFT_ITEM.in_(items)
            for draft in fetch_all(connection, _BoardDraft, select(drafts).where(own)):
                marks |= dict(_board_stages(draft))
            marks |= dict(_dossier_stages(connection, row.session, items, reader))
        marks |= dict(_enactment_stages(row, issued=life.issued is not None))
        marks |= dict(_later_stages(connection, life, row))
    else:
        proposed = DRAFTS_WITH_ITEMS.where(drafts.c.proposal == life.id)
        for placed in connection.execute(proposed).all():
            marks |= dict(_board_stages(_BoardDraft.from_row(placed)))
            marks |= dict(_dossier_stages(connection, placed.session, {placed.item}, reader))
    if life.issued and life.issued.day != UNDATED:
        marks[Stage.ISSUED] = Mark(life.issued.day, life.notation)
    return marks


def of_articles(life: Life) -> ColumnElement[bool]:
    """Return the condition that a task was given from one of an act's articles, and counts."""
    return COUNTED & tasks.c.subject.startswith(f"{life.subject}:", autoescape=True)


def _board_stages(draft: _BoardDraft) -> Marks:
    path = f"{DRAFTS}/{draft.id}"
    if draft.registered_on:
        yield Stage.PROPOSED, Mark(draft.registered_on, draft.registered_by, path)
    if draft.postponed_on:
        yield Stage.POSTPONED, Mark(draft.postponed_on, path=path)
    if draft.state == DraftState.REFUSED:
        assert draft.decided_on is not None  # a refusal is dated
        yield Stage.REJECTED, Mark(draft.decided_on, draft.decided_by, path)


def _dossier_stages(connection: Connection, session: int, items: set[str], reader: Reader) -> Marks:
    """Yield the stages of the papers that were issued to all delegates for some items.

    The earliest paper of a kind is yielded last, so that it wins.
    """
    own = (documents.c.session == session) & documents.c.item.in_(items - {""})
    public = (versions.c.state == State.ISSUED) & documents.c.to_all & not_withheld(reader)
    query = select_versions(own & public & documents.c.kind.in_(OF_KIND))
    for entry in connection.execute(query.order_by(versions.c.issued_at.desc())):
        day = entry.day or localtime(entry.added_at).date()
        yield OF_KIND[entry.kind], Mark(day, entry.document_number, READ.format(version=entry.id))
        yield Stage.CIRCULATED, Mark(localtime(entry.issued_at).date())


def _enactment_stages(resolution: ResolutionWithText, *, issued: bool) -> Marks:
    if adopted := adopted_on(resolution.locked):
        yield Stage.PASSED, Mark(adopted)
    if resolution.effective and issued:  # nothing is in force before its issue
        yield Stage.IN_FORCE, Mark(resolution.effective)
    if resolution.expires and issued:
        yield Stage.EXPIRED, Mark(resolution.expires + timedelta(days=1))


def _later_stages(connection: Connection, life: Life, resolution: ResolutionWithText) -> Marks:
    """Yield the days on which a resolution was signed, sent out and first given tasks."""
    if signed := connection.scalar(
        select(func.max(signers.c.signed_at)).filter_by(outgoing=resolution.paper)
    ):
        yield Stage.CERTIFIED, Mark(localtime(signed).date())
    if sent := connection.scalar(
        select(func.min(deliveries.c.sent_on)).filter_by(outgoing=resolution.paper)
    ):
        yield Stage.SENT, Mark(sent)
    if given := connection.scalar(select(func.min(tasks.c.given_on)).where(of_articles(life))):
        yield Stage.FOLLOWED, Mark(given)
