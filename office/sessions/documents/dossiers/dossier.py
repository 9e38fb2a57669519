"""Shows an agenda item's dossier, the page that lists its documents and their history.

Dialogs about one of the documents are drawn over the same page.
"""

from typing import Any

from sqlalchemy import Connection, Select, func, select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.sessions.documents.access import SHELF
from office.sessions.documents.compare.summary import changes_of
from office.sessions.documents.dossiers.audience import reach_of
from office.sessions.documents.dossiers.context import next_step_context, render_page
from office.sessions.documents.dossiers.folders import (
    DossierVersion,
    FiledDocument,
    documents_where,
    folder_of,
    in_session,
)
from office.sessions.documents.dossiers.history import document_history
from office.sessions.documents.dossiers.paths import item_in
from office.sessions.documents.dossiers.timeline import timeline_of
from office.sessions.documents.tables import documents, renditions, versions
from office.sessions.session.access import SessionContext, get_session


def index(request: PageRequest) -> Response:
    return show_dossier(request, get_session(request), item_in(request.path["item"]))


def show_dossier(
    request: PageRequest, context: SessionContext, item: str, name: str = "dossier", **more: Any
) -> Response:
    folder = folder_of(request.db, request, context, item)
    rows = [version for document in folder.documents for version in document.versions]
    sent = [version for version in rows if version.issued_at]
    values = {
        "folder": folder,
        "reach": reach_of(request.db, context.meeting, sent),
        "changes": changes_of(request.db, [version.id for version in rows]),
        "story": document_history(request.db, folder.documents),
        "kept": _count_stored(request.db, context.number, item)
        if folder.withheld == "paper"
        else 0,
    }
    about = {
        "life": timeline_of(context.meeting, folder),
        "names": accounts.names(request.site.auth),
    }
    step = next_step_context(context.roles, folder.documents)
    return render_page(
        request, name, context.roles, held=context, **values, **about, **step, **more
    )


def get_version(
    connection: Connection, request: PageRequest, context: SessionContext
) -> tuple[FiledDocument, DossierVersion]:
    """Return the version in the address with its document, or raise NotFound."""
    wanted = parse_id(request.path["version"])
    document = select(versions.c.document).filter_by(id=wanted).correlate(None).scalar_subquery()
    for filed in documents_where(
        connection, in_session(request, context) & (documents.c.id == document)
    ):
        for version in filed.versions:
            if version.id == wanted:
                return filed, version
    raise NotFound


def select_unerased(session: int, item: str) -> Select[Any]:
    """Select an item's documents that still have content, though nobody may see them."""
    conditions = (
        documents.c.session == session,
        documents.c.item == item,
        renditions.c.state != "erased",
    )
    return select(documents.c.id).select_from(SHELF).where(*conditions).distinct()


def _count_stored(connection: Connection, session: int, item: str) -> int:
    counted = select(func.count()).select_from(select_unerased(session, item).subquery())
    return connection.scalar(counted) or 0
