"""State secrets that are noticed late: erasing a document, and marking an item as paper only."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.errors import UserError
from office.documents.access import KEEPERS, select_versions
from office.documents.compare.tables import responses
from office.documents.dossiers import paths
from office.documents.dossiers.dossier import get_version, select_unerased, show_dossier
from office.documents.dossiers.folders import folder_of
from office.documents.dossiers.tables import returns
from office.documents.operations import mark_paper_item
from office.documents.pipeline import erase
from office.documents.tables import documents, paper_items, versions
from office.kit.acts import run_idempotent
from office.kit.jobs import Retry
from office.kit.redaction import redact_rows
from office.kit.shortcuts import truthy_or_404
from office.session.access import SessionContext, get_session

if TYPE_CHECKING:
    from collections.abc import Collection

    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

NAMELESS = {"title": "…", "number": "", "body": "", "day": None}


def ask_about_document(request: PageRequest) -> Response:
    context = get_session(request)
    with request.site.office.connect() as connection:
        paper, row = get_version(connection, request, context)
    return show_dossier(request, context, row.item, "secret", about=paper, version=row)


def erase_document(request: PageRequest) -> Response:
    """Erase every version. The mark comes first: it hides them even if the erasing is cut off."""
    context = get_session(request)

    def hide(tx: Change) -> tuple[str, list[int]]:
        _, row = get_version(tx.connection, request, context)
        _check_reach(tx, request, context, [row.document])
        if row.item:
            mark_paper_item(tx, context.number, context.meeting, row.item)
        return row.item, _unname(tx, [row.document])

    item, renditions = run_idempotent(request, hide) or ("", [])
    return request.redirect(
        paths.after(paths.item_path(context.number, item), _erase(request, renditions))
    )


def ask_about_item(request: PageRequest) -> Response:
    """Ask whether to mark an item, or, of a marked one, whether to erase what it hides."""
    return show_dossier(request, get_session(request), _item(request), "paper")


def change_item(request: PageRequest) -> Response:
    """Mark an item, take the mark back, or erase the documents that it hides."""
    context, item, action = get_session(request), _item(request), request.form.get("act")

    def work(tx: Change) -> list[int]:
        marked = folder_of(tx.connection, request, context, item).withheld == "paper"
        if action == "mark":
            mark_paper_item(tx, context.number, context.meeting, item)
        elif action == "unmark" and marked:
            tx.delete(paper_items, mark_paper_item(tx, context.number, context.meeting, item))
        elif action == "erase" and marked:
            ids = tx.connection.scalars(select_unerased(context.number, item)).all()
            _check_reach(tx, request, context, ids)
            return _unname(tx, ids)
        else:
            raise UserError("changed_meanwhile")
        return []

    renditions = run_idempotent(request, work) or []
    back = paths.back_path(context.number, item if item in context.meeting.agenda else None)
    return request.redirect(
        paths.after(back, _erase(request, renditions) if action == "erase" else str(action))
    )


def _item(request: PageRequest) -> str:
    return truthy_or_404(paths.item_in(request.path["item"]))


def _check_reach(
    tx: Change, request: PageRequest, context: SessionContext, ids: Collection[int]
) -> None:
    """A file is erased wherever it is used, so a body may erase only what is its own."""
    if context.meeting.host is None or request.user.roles & KEEPERS:
        return
    rows = tx.connection.execute(select_versions(documents.c.id.in_(ids))).all()
    own = {digest for row in rows for digest in (row.source, row.pdf) if digest}
    others = select_versions(documents.c.session != context.number)
    same = others.selected_columns.source.in_(own) | others.selected_columns.pdf.in_(own)
    if tx.connection.execute(others.where(same).limit(1)).first():
        raise UserError("dossiers.erased_by_office")


def _unname(tx: Change, ids: Collection[int]) -> list[int]:
    """Take the words of some documents out of tables, log and search; return their renditions."""
    redact_rows(tx, documents.c.id, ids, **NAMELESS)
    ever = redact_rows(tx, versions.c.document, ids, reason="", withdrawn_because="")
    redact_rows(tx, returns.c.version, ever, reason="")
    redact_rows(tx, responses.c.version, ever, text="")
    shown = select(versions.c.rendition).where(versions.c.document.in_(ids))
    return list(tx.connection.scalars(shown))


def _erase(request: PageRequest, renditions: list[int]) -> str:
    """Erase them all, and return the end of the key that says how far it came."""
    did = "erase"
    for rendition in renditions:
        try:
            erase(request.site.office, request.site.auth.settings, rendition, request.acting_user)
        except Retry:  # a job finishes it
            did = "erase_partly"
    return did
