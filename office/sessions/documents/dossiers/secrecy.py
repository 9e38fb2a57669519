"""Handles state secrets that are noticed late: erases a document, or marks an item as
paper only.

The documents of a marked agenda item are hidden from everybody, but stay stored until they are
erased.
"""

from collections.abc import Callable, Collection
from contextlib import suppress

from sqlalchemy import select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.hooks import Hook
from office.kit.jobs import Retry
from office.kit.redaction import redact_rows
from office.kit.registry import implementations_of
from office.kit.shortcuts import truthy_or_404
from office.sessions.documents.access import KEEPERS, select_versions
from office.sessions.documents.compare.tables import responses
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.dossier import get_version, select_unerased, show_dossier
from office.sessions.documents.dossiers.folders import folder_of
from office.sessions.documents.dossiers.tables import returns
from office.sessions.documents.operations import mark_paper_item
from office.sessions.documents.pipeline import erase, is_erasing
from office.sessions.documents.tables import VersionDetails, documents, paper_items, versions
from office.sessions.session.access import SessionContext, get_session

NAMELESS = {"title": "…", "number": "", "body": "", "day": None}
# Tells whether a session's public version rests on an item or on some renditions.
IS_ON_PORTAL: Hook[Callable[[PageRequest, int, str, Collection[int]], bool]] = Hook()


def ask_about_document(request: PageRequest) -> Response:
    context = get_session(request)
    document, version = get_version(request.db, request, context)
    renditions = [other.rendition for other in document.versions]
    public = _is_on_portal(request, context, version.item, renditions)
    return show_dossier(
        request, context, version.item, "secret", about=document, version=version, on_portal=public
    )


def erase_document(request: PageRequest) -> Response:
    """Erase every version of a document.

    Its item is marked first, which hides them even if the erasure is interrupted.
    """
    context = get_session(request)

    def hide(tx: Change) -> tuple[str, list[int]]:
        _, version = get_version(tx.connection, request, context)
        _check_may_erase(tx, request, context, [version.document])
        if version.item:
            mark_paper_item(tx, context.number, context.meeting, version.item)
        return version.item, redact_documents(tx, [version.document])

    item, renditions = run_idempotent(request, hide) or ("", [])
    return request.redirect(
        paths.after(paths.item_path(context.number, item), _erase(request, renditions))
    )


def ask_about_item(request: PageRequest) -> Response:
    """Ask whether to mark an item, or, of a marked one, whether to erase what it hides."""
    context, item = get_session(request), _item(request)
    public = _is_on_portal(request, context, item, ())
    return show_dossier(request, context, item, "paper", on_portal=public)


def change_item(request: PageRequest) -> Response:
    context, item, action = get_session(request), _item(request), request.form.get("act")

    def work(tx: Change) -> list[int]:
        marked = folder_of(tx.connection, request, context, item).withheld == "paper"
        if action == "mark":
            mark_paper_item(tx, context.number, context.meeting, item)
        elif action == "unmark" and marked:
            tx.delete(paper_items, mark_paper_item(tx, context.number, context.meeting, item))
        elif action == "erase" and marked:
            ids = tx.connection.scalars(select_unerased(context.number, item)).all()
            _check_may_erase(tx, request, context, ids)
            return redact_documents(tx, ids)
        else:
            raise UserError("changed_meanwhile")
        return []

    renditions = run_idempotent(request, work) or []
    back = paths.back_path(context.number, item if item in context.meeting.agenda else None)
    return request.redirect(
        paths.after(back, _erase(request, renditions) if action == "erase" else str(action))
    )


def _is_on_portal(
    request: PageRequest, context: SessionContext, item: str, renditions: Collection[int]
) -> bool:
    asked = implementations_of(IS_ON_PORTAL)
    return any(rests_on(request, context.number, item, renditions) for rests_on in asked)


def _item(request: PageRequest) -> str:
    """Return the agenda item in the address. Raise NotFound for the session as a whole."""
    return truthy_or_404(paths.item_in(request.path["item"]))


def _check_may_erase(
    tx: Change, request: PageRequest, context: SessionContext, ids: Collection[int]
) -> None:
    """Refuse if a body's staff would erase a file that another session uses too.

    A file is erased wherever it is used.
    """
    if context.meeting.host is None or request.user.roles & KEEPERS:
        return
    to_erase = fetch_all(tx.connection, VersionDetails, select_versions(documents.c.id.in_(ids)))
    digests = {digest for version in to_erase for digest in (version.source, version.pdf) if digest}
    others = select_versions(documents.c.session != context.number)
    same = others.selected_columns.source.in_(digests) | others.selected_columns.pdf.in_(digests)
    if tx.connection.execute(others.where(same).limit(1)).first():
        raise UserError("dossiers.erased_by_office")


def redact_documents(tx: Change, ids: Collection[int]) -> list[int]:
    """Remove the texts of some documents from tables, log and search. Return their renditions."""
    redact_rows(tx, documents.c.id, ids, **NAMELESS)
    version_ids = redact_rows(tx, versions.c.document, ids, reason="", withdrawn_because="")
    redact_rows(tx, returns.c.version, version_ids, reason="")
    redact_rows(tx, responses.c.version, version_ids, text="")
    shown = select(versions.c.rendition).where(versions.c.document.in_(ids))
    return list(tx.connection.scalars(shown))


def _erase(request: PageRequest, renditions: list[int]) -> str:
    """Erase the renditions. Return "erase", or "erase_partly" if a job must finish it."""
    for rendition in renditions:
        with suppress(Retry):  # a job finishes it
            erase(request.site.office, request.site.auth.settings, rendition, request.acting_user)
    # An earlier press may have left the job, so that this one found nothing to erase.
    return "erase_partly" if is_erasing(request.site.office) else "erase"
