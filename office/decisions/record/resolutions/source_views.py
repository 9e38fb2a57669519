"""Gives a resolution another draft: a version in the dossier, an uploaded file, or typed text."""

import io

from sqlalchemy import ColumnElement
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.download import safe_name
from hub.web.requests import PageRequest
from office.decisions.record.resolutions import sources
from office.decisions.record.resolutions.access import visit
from office.decisions.record.resolutions.actions import new_edit, submitted_text
from office.decisions.record.resolutions.resolution import VotedResolution
from office.decisions.record.resolutions.store import store_typed_draft
from office.decisions.record.resolutions.sync import choose_version, follow_soon
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.files.content import save_file
from office.kit.files.file_types import detect_type
from office.kit.files.quota import require_quota
from office.kit.rendering import render
from office.sessions.documents.access import findable, reader_of, select_versions, version_for
from office.sessions.documents.operations import Facts, add_document
from office.sessions.documents.pipeline import start_rendition
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import VersionDetails, versions


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = visit(request)
    resolution = context.requested(request)
    query = select_versions(_offered(request, resolution)).order_by(versions.c.id)
    drafts = fetch_all(request.db, VersionDetails, query)
    values = {
        "found": context,
        "one": resolution,
        "drafts": drafts,
        "typed": request.form,
        "refusal": refusal,
    }
    return render(request, "resolutions/source.html", held=context.held, **values)


def choose(request: PageRequest) -> Response:
    context = visit(request)
    path = context.requested(request).path
    try:
        chosen, digest = new_edit(request), _save_upload(request)

        def work(tx: Change) -> bool:
            resolution = context.reload_for_change(request, tx.connection)
            row = resolution.row
            assert row is not None, "reload_for_change refuses one without a row"
            if resolution.locked:
                raise UserError("resolutions.locked")
            if version := _version(tx, request, resolution, digest):
                choose_version(tx.connection, row, version, chosen)
            else:
                store_typed_draft(tx.connection, row.id, submitted_text(request), chosen)
            follow_soon(tx.connection, row.session)
            return True

        run_idempotent(request, work)
    except UserError as error:
        return index(request, error)
    return request.redirect(path)


def _offered(request: PageRequest, resolution: VotedResolution) -> ColumnElement[bool]:
    """Return the condition that a version is a draft in its dossiers that the user may find."""
    return sources.drafts_in(resolution.account.session, resolution.decided.dossiers) & findable(
        reader_of(request)
    )


def _save_upload(request: PageRequest) -> str:
    """Store the uploaded draft and return its digest; nothing if the form has another source."""
    if request.form.get("from") != "file":
        return ""
    content = io.BytesIO(request.upload.content if request.upload else b"")
    if detect_type(content) not in ("docx", "doc", "odt", "rtf", "pdf"):
        raise UserError("resolutions.file_needed")
    require_quota(request.site.auth.settings, len(content.getvalue()))
    return save_file(request.site.office, request.site.auth.settings, content, request.now)


def _version(
    tx: Change, request: PageRequest, resolution: VotedResolution, digest: str
) -> int | None:
    """Return the id of the chosen or uploaded version, or None for typed text.

    An upload is filed in the dossier, so that it is searched for secrecy stamps like any other.
    """
    if digest and request.upload:
        name, session = safe_name(request.upload.name), resolution.account.session
        rendition = start_rendition(tx.connection, digest, name, request.session.person)
        title = text("vi", "resolutions.closed_title") if resolution.withheld else resolution.title
        facts = Facts(
            session=session, item=resolution.item, kind=Kind.DRAFT_RESOLUTION, title=title
        )
        return add_document(tx, facts, rendition)[1]
    if request.form.get("from") == "version":
        asked = request.form.get("version", "")
        return version_for(tx.connection, asked, _offered(request, resolution)).id
    return None
