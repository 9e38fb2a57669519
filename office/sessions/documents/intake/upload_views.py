"""Begins an upload, once its sender has declared that it holds no state secret."""

import secrets

from msgspec import to_builtins
from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.web.requests import PageRequest
from office.kit.database.records import fetch_all, fetch_first
from office.kit.files.tables import uploads
from office.kit.files.uploads import error_response, start_upload
from office.kit.formats import parse_id
from office.sessions.documents.access import findable, reader_of, select_versions
from office.sessions.documents.intake.agenda import points_of, store_agenda
from office.sessions.documents.intake.archives import UploadedFile, size_refusal
from office.sessions.documents.intake.guessing.items import item_in_path
from office.sessions.documents.intake.jobs import RECEIVE
from office.sessions.documents.intake.operations import Delivery, admit
from office.sessions.documents.intake.queue import PendingUpload, intake_path
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.tables import VersionDetails, documents, paper_items
from office.sessions.session.access import SessionContext, get_session

STALLED = 20 * SECOND


def begin(request: PageRequest) -> Response:
    try:
        delivery = _delivery(request, get_session(request))
        _refuse_by_size(request, delivery)
    except UserError as error:
        return error_response(request, error)
    return start_upload(request, RECEIVE, to_builtins(delivery))


def document_in(request: PageRequest, session: int, document: int | None) -> VersionDetails | None:
    """Return a version of a session's document, if the visitor may see one."""
    wanted = (documents.c.id == document) & (documents.c.session == session)
    return fetch_first(
        request.db, VersionDetails, select_versions(findable(reader_of(request)) & wanted)
    )


def stalled(request: PageRequest, session: int) -> list[PendingUpload]:
    unfinished = {
        "owner": request.session.person,
        "page": f"{intake_path(session)}/uploads",
        "job": None,
    }
    quiet = (
        select(uploads).filter_by(**unfinished).where(uploads.c.updated_at < request.now - STALLED)
    )
    return fetch_all(request.db, PendingUpload, quiet.order_by(uploads.c.updated_at))


def _delivery(request: PageRequest, context: SessionContext) -> Delivery:
    """Check the declaration, item and document in a request, and store the agenda for
    the worker.
    """
    if request.form.get("declared") != "yes":
        raise UserError("intake.undeclared")
    points, item = points_of(context.meeting), request.query.get("item", "")
    document = parse_id(request.query.get("document", "")) or None
    if document and not document_in(request, context.number, document):
        raise UserError("intake.document_gone")
    if item and item not in (point.id for point in points):
        raise UserError("intake.item_gone")
    if request.db.scalar(select(paper_items.c.id).filter_by(session=context.number, item=item)):
        raise UserError("documents.paper_only")
    store_agenda(request.site.office, context.number, points)
    placed = item_in_path(request.form.get("path", "")[-1000:], points)
    session, owner = context.number, request.session.person
    send = context.meeting.host is not None and request.form.get("send") == "yes"
    return Delivery(
        session=session, owner=owner, item=item, document=document, placed=placed, send=send
    )


def _refuse_by_size(request: PageRequest, delivery: Delivery) -> None:
    """Refuse an empty or too large file, and list it among the failures.

    Among a hundred files, a message alone would pass unseen.
    """
    raw_value = request.form.get("size", "")
    size = int(raw_value) if raw_value.isdecimal() and len(raw_value) < 19 else 0
    if error := size_refusal(request.site.auth.settings, size):
        file = UploadedFile(secrets.token_hex(16), request.form.get("name", ""), size, error)
        again = {"session": delivery.session, "stage": Stage.REFUSED, "size": size}
        with write(request.site.office) as connection:
            connection.execute(intake_files.delete().filter_by(**again, name=file.name))
            admit(connection, delivery, file)
        raise error
