"""The day and paper of each stage: from the record where it knows them, else as entered."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import func, select

from hub.clock import localtime
from office.documents.access import in_the_open, select_versions
from office.documents.dossiers.paths import READ
from office.documents.rules import Kind, State
from office.documents.tables import documents, versions
from office.outgoing.tables import deliveries, signers
from office.record.life.draft_items import DRAFT_ITEM, DRAFTS_WITH_ITEMS
from office.record.life.publication import adopted_on
from office.record.life.rules import DRAFTS, DraftState, Stage
from office.record.life.tables import drafts, stages
from office.record.resolutions.register import UNDATED
from office.record.resolutions.store import rows_where
from office.record.resolutions.tables import resolutions
from office.tasks.store import COUNTED
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import ColumnElement, Connection, Row

    from office.documents.access import Reader
    from office.library.acts import Act
    from office.record.life.queries import Life

    Marks = Iterator[tuple[Stage, "Mark"]]

OF_KIND = {
    Kind.DRAFT_RESOLUTION: Stage.DRAFTED,
    Kind.APPRAISAL: Stage.APPRAISED,
    Kind.SUBMISSION: Stage.SUBMITTED,
    Kind.VERIFICATION: Stage.VERIFIED,
    Kind.RESPONSE: Stage.REVISED,
}


class Mark(Struct, frozen=True):
    """`id` is the row of one that was entered; the record's own has none."""

    day: date
    paper: str = ""
    path: str = ""
    id: int = 0
    is_amended: bool = False  # a later act has put this day in place of the act's own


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
    rows = connection.execute(select(stages).filter_by(resolution=life.key))
    marks = {Stage(row.stage): Mark(row.day, row.paper, id=row.id) for row in rows}
    if life.subject:
        row = rows_where(connection, resolutions.c.id == life.id)[0]
        if not row.closed:
            drafted_in = select(documents.c.item).join_from(versions, documents)
            items = {row.item, *connection.scalars(drafted_in.where(versions.c.id == row.version))}
            own = (drafts.c.session == row.session) & DRAFT_ITEM.in_(items)
            for draft in connection.execute(select(drafts).where(own)).all():
                marks |= dict(_on_the_board(draft))
            marks |= dict(_dossier(connection, row.session, items, reader))
        marks |= dict(_enacted(row, issued=life.issued is not None))
        marks |= dict(_afterwards(connection, life, row))
    else:
        for draft in connection.execute(
            DRAFTS_WITH_ITEMS.where(drafts.c.proposal == life.id)
        ).all():
            marks |= dict(_on_the_board(draft))
            marks |= dict(_dossier(connection, draft.session, {draft.item}, reader))
    if life.issued and life.issued.day != UNDATED:
        marks[Stage.ISSUED] = Mark(life.issued.day, life.notation)
    return marks


def of_articles(life: Life) -> ColumnElement[bool]:
    return COUNTED & tasks.c.subject.startswith(f"{life.subject}:", autoescape=True)


def _on_the_board(draft: Row[Any]) -> Marks:
    path = f"{DRAFTS}/{draft.id}"
    if draft.registered_on:
        yield Stage.PROPOSED, Mark(draft.registered_on, draft.registered_by, path)
    if draft.postponed_on:
        yield Stage.POSTPONED, Mark(draft.postponed_on, path=path)
    if draft.state == DraftState.REFUSED:
        yield Stage.REJECTED, Mark(draft.decided_on, draft.decided_by, path)


def _dossier(connection: Connection, session: int, items: set[str], reader: Reader) -> Marks:
    """Only what all delegates got counts. The first paper of a kind is yielded last."""
    own = (documents.c.session == session) & documents.c.item.in_(items - {""})
    public = (versions.c.state == State.ISSUED) & documents.c.to_all & in_the_open(reader)
    query = select_versions(own & public & documents.c.kind.in_(OF_KIND))
    for entry in connection.execute(query.order_by(versions.c.issued_at.desc())):
        day = entry.day or localtime(entry.added_at).date()
        yield OF_KIND[entry.kind], Mark(day, entry.document_number, READ.format(version=entry.id))
        yield Stage.CIRCULATED, Mark(localtime(entry.issued_at).date())


def _enacted(row: Row[Any], *, issued: bool) -> Marks:
    if adopted := adopted_on(row.locked):
        yield Stage.PASSED, Mark(adopted)
    if row.effective and issued:  # nothing is in force before its issue
        yield Stage.IN_FORCE, Mark(row.effective)
    if row.expires and issued:
        yield Stage.EXPIRED, Mark(row.expires + timedelta(days=1))


def _afterwards(connection: Connection, life: Life, row: Row[Any]) -> Marks:
    if signed := connection.scalar(
        select(func.max(signers.c.signed_at)).filter_by(outgoing=row.paper)
    ):
        yield Stage.CERTIFIED, Mark(localtime(signed).date())
    if sent := connection.scalar(
        select(func.min(deliveries.c.sent_on)).filter_by(outgoing=row.paper)
    ):
        yield Stage.SENT, Mark(sent)
    if given := connection.scalar(select(func.min(tasks.c.given_on)).where(of_articles(life))):
        yield Stage.FOLLOWED, Mark(given)
