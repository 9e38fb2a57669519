"""Puts a session's agenda items on the board of drafts, and the board's drafts on an agenda.

The imported programme is an agenda that was read from a file, which may name each item's drafting
body and committee.
"""

from collections.abc import Collection
from contextlib import suppress
from datetime import date

from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.meeting.agenda.purposes import RESOLUTION, has_one_draft, plain, same_draft, says
from hub.meeting.kinds import ItemKind
from hub.meeting.state.meeting import Item, Meeting
from hub.web.requests import PageRequest
from office.casework.tasks.giving.bodies import Bodies
from office.decisions.record.life.draft_items import DRAFT_ITEM
from office.decisions.record.life.rules import DraftState
from office.decisions.record.life.tables import drafts
from office.decisions.record.resolutions.decided import seems_normative, title_in
from office.kit.changes import Change, change
from office.kit.database.records import Record, fetch_all
from office.kit.tabular.words import normalize_text
from office.oversight.draft_board import operations
from office.oversight.draft_board.follow import follow_session
from office.oversight.draft_board.queries import IS_WANTED, BoardDraft, get_draft
from office.oversight.draft_board.rules import Kind
from office.oversight.proceedings.papers import open_items
from office.planning.agenda.operations import Agenda, Matter, move_documents
from office.sessions.documents.tables import documents
from office.sessions.session.access import get_session_by_number
from office.sessions.session.agenda import agenda_items
from office.sessions.session.importing.tables import appraisers

MINUTES = 10
_DRAFT_KINDS = (ItemKind.VOTE, ItemKind.DRAFT_RESOLUTION, ItemKind.SUBMISSION, ItemKind.OTHER)


class _ImportedItem(Record, frozen=True):
    """The bodies and the type that an imported programme names for an item, as written."""

    item: str
    appraiser: str
    submitter: str
    type: str


def free_items(connection: Connection, session: int, meeting: Meeting) -> list[Item]:
    """Return the drafts and reports of an agenda that are not on the board.

    A draft that is presented and later voted on counts once: under the item that has its files,
    or else under the last.
    """
    items = list(open_items(connection, session, meeting).values())
    on_board = set(
        connection.scalars(select(DRAFT_ITEM).where(drafts.c.session == session).where(IS_WANTED))
    )
    filed = set(connection.scalars(select(documents.c.item).filter_by(session=session)))
    imported = _load_imported(connection, session)
    resolutions = [item for item in items if _is_resolution(item)]
    chosen = {
        max(
            (other for other in reversed(resolutions) if same_draft(item, other)),
            key=lambda other: (other.id in on_board, other.id in filed),
        ).id
        for item in resolutions
    }

    def is_draft_or_report(item: Item) -> bool:
        if item.id in chosen or item.kind is ItemKind.REPORT:
            return True
        return item.id in imported and item not in resolutions and item.kind in _DRAFT_KINDS

    return [item for item in items if item.id not in on_board and is_draft_or_report(item)]


def offered_items(connection: Connection, session: int, meeting: Meeting) -> list[Item]:
    """Return the items to offer for the board.

    A report is offered only if the imported programme has an entry for it, and the item of a
    withdrawn draft is not offered again.
    """
    imported = _load_imported(connection, session)
    withdrawn = set(connection.scalars(select(DRAFT_ITEM).where(drafts.c.session == session)))
    return [
        item
        for item in free_items(connection, session, meeting)
        if item.id not in withdrawn and (_is_resolution(item) or item.id in imported)
    ]


def _is_resolution(item: Item) -> bool:
    is_named = item.kind is ItemKind.DRAFT_RESOLUTION or says(RESOLUTION, item.title)
    return is_named and item.kind in _DRAFT_KINDS and has_one_draft(item)


def _load_imported(connection: Connection, session: int) -> dict[str, _ImportedItem]:
    rows = fetch_all(connection, _ImportedItem, select(appraisers).filter_by(session=session))
    return {row.item: row for row in rows}


def take_items(
    tx: Change, session: int, meeting: Meeting, ids: Collection[str], today: date
) -> None:
    """Put items on the board, with the bodies that the imported file names for them."""
    imported, bodies = _load_imported(tx.connection, session), Bodies(tx.connection, today)

    def body_in(written: str) -> str:
        """Return the first known body that a text names, which leads, or else the text itself."""
        return next((match.meaning for match in bodies.named_in(written)), written)

    for item in offered_items(tx.connection, session, meeting):
        if item.id not in ids:
            continue
        entry, kind, title = imported.get(item.id), Kind.REPORT, item.title
        if _is_resolution(item):
            title = title_in(item.title)
            type = normalize_text(entry.type) if entry else ""
            is_normative = type.startswith(("quy pham", "qppl")) if type else seems_normative(title)
            kind = Kind.NORMATIVE if is_normative else Kind.RESOLUTION
        presenter = "" if item.kind is ItemKind.VOTE else item.presenter  # that is the secretary
        operations.add(
            tx,
            session=session,
            item=item.id,
            approved=True,
            kind=kind,
            title=title,
            submitter=body_in((entry.submitter if entry else "") or presenter),
            committee=body_in(entry.appraiser if entry else ""),
        )


def _matter(draft: BoardDraft, free: list[Item]) -> Matter:
    """Describe the agenda item that a draft needs.

    One of the `free` items, which are not on the board, is reused if its title names the draft.
    """
    is_report, as_item = draft.row.kind == Kind.REPORT, Item(id="", title=draft.name)

    def names_draft(item: Item) -> bool:
        if is_report:
            return plain(item.title) == plain(draft.name)
        return _is_resolution(item) and same_draft(as_item, item)

    return Matter(
        draft.subject,
        draft.name,
        ItemKind.REPORT if is_report else ItemKind.DRAFT_RESOLUTION,
        draft.row.submitter,
        MINUTES,
        before=(ItemKind.APPRAISAL_REPORT, ItemKind.QUESTIONING) if is_report else (),
        fits=lambda item: item.id in {other.id for other in free if names_draft(other)},
    )


def put_on_agenda(request: PageRequest, id: int, session: int) -> None:
    """Give a draft an item in this session, unless it has one or still needs a decision."""
    office = request.site.office
    context = get_session_by_number(request, session)
    with office.connect() as connection:
        draft = get_draft(connection, id)
        free = free_items(connection, session, context.meeting)
    if draft.row.item or draft.needs_decision or draft.row.state != DraftState.OPEN:
        return
    if not draft.may_join(request.site.sessions.schedule(), session):
        raise UserError("draft_board.moved_on")
    item = Agenda.of(request, session).place(_matter(draft, free))
    listed = {item.id for item in agenda_items(context.meeting)}
    with change(office, request.acting_user, request.now) as tx:
        draft = get_draft(tx.connection, id)
        row = draft.row
        if row.state == DraftState.OPEN and (row.session == session or not row.item):
            operations.move(tx, draft, session, item.id, "")
            if row.former_session == session and row.former_item not in listed:
                # They are moved, because copies would be listed twice.
                move_documents(tx, session, row.former_item, item.id)
        follow_session(tx, session, request.site.sessions.schedule().outlines[session])


def take_off_agenda(request: PageRequest, draft: BoardDraft, reason: str) -> None:
    with suppress(UserError):  # the session has opened, or this user has no role in it
        Agenda.of(request, draft.row.session_of_item).remove(draft.subject, reason)
