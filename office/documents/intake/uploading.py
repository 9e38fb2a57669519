"""Begins an upload, once its sender has declared that it holds no state secret."""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING, Any

from msgspec import to_builtins
from sqlalchemy import select

from db.engine import write
from hub.meeting.base import SECOND, Refused
from office.documents.access import findable, reader_of, shelved
from office.documents.intake.admitting import Delivery, admit
from office.documents.intake.agenda import leave_agenda, points_of
from office.documents.intake.archives import Piece, size_refusal
from office.documents.intake.guessing.items import item_in_path
from office.documents.intake.receiving import RECEIVE
from office.documents.intake.tables import Stage, arrivals
from office.documents.tables import documents, paper_items
from office.kit.files.tables import uploads
from office.kit.files.uploads import refuse, start_upload
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.written import id_in
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask

STALLED = 20 * SECOND


def intake_path(session: object) -> str:
    return f"/office/sessions/{session}/documents/intake"


def begin(ask: Ask) -> Response:
    """Answer the widget with an address to send to, or with why not."""
    try:
        delivery = _delivery(ask, held(ask))
        _refuse_by_size(ask, delivery)
    except Refused as refusal:
        return refuse(ask, refusal)
    return start_upload(ask, RECEIVE, to_builtins(delivery))


def document_in(
    connection: Connection, ask: Ask, session: int, document: int | None
) -> Row[Any] | None:
    """Return a version of a session's document, if the visitor may see one."""
    wanted = (documents.c.id == document) & (documents.c.session == session)
    return connection.execute(shelved(findable(reader_of(ask)) & wanted)).first()


def stalled(connection: Connection, ask: Ask, session: int) -> Sequence[Row[Any]]:
    """Return the visitor's uploads that have stopped half-way."""
    own = {"owner": ask.session.person, "page": f"{intake_path(session)}/uploads", "job": None}
    quiet = select(uploads).filter_by(**own).where(uploads.c.updated_at < ask.now - STALLED)
    return connection.execute(quiet.order_by(uploads.c.updated_at)).all()


def arriving(connection: Connection, session: int) -> Sequence[Row[Any]]:
    """Return the uploads that are whole and wait for the worker."""
    whole = select(uploads).join(jobs, jobs.c.id == uploads.c.job).where(jobs.c.state.in_(ACTIVE))
    here = uploads.c.page == f"{intake_path(session)}/uploads"
    return connection.execute(whole.where(here, uploads.c.name != "").order_by(jobs.c.id)).all()


def _delivery(ask: Ask, found: Held) -> Delivery:
    if ask.form.get("declared") != "yes":
        raise Refused("intake.undeclared")
    points, item = points_of(found.meeting), ask.query.get("item", "")
    document = id_in(ask.query.get("document", "")) or None
    with ask.site.office.connect() as connection:
        if document and not document_in(connection, ask, found.number, document):
            raise Refused("intake.document_gone")
        if item and item not in (point.id for point in points):
            raise Refused("intake.item_gone")
        if connection.scalar(select(paper_items.c.id).filter_by(session=found.number, item=item)):
            raise Refused("documents.paper_only")
    leave_agenda(ask.site.office, found.number, points)
    placed = item_in_path(ask.form.get("path", "")[-1000:], points)
    session, owner = found.number, ask.session.person
    return Delivery(session=session, owner=owner, item=item, document=document, placed=placed)


def _refuse_by_size(ask: Ask, delivery: Delivery) -> None:
    """Keep a line for an empty or a huge file: among a hundred, a message passes unseen."""
    typed = ask.form.get("size", "")
    size = int(typed) if typed.isdecimal() and len(typed) < 19 else 0
    if refusal := size_refusal(ask.site.doors.settings, size):
        piece = Piece(secrets.token_hex(16), ask.form.get("name", ""), size, refusal)
        again = {"session": delivery.session, "stage": Stage.REFUSED, "size": size}
        with write(ask.site.office) as connection:
            connection.execute(arrivals.delete().filter_by(**again, name=piece.name))
            admit(connection, delivery, piece)
        raise refusal
