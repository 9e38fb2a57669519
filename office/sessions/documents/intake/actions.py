"""Carries out the clerk's decision about one uploaded file, such as filing or erasing it.

A form that is sent twice has no second effect.
"""

from typing import Any

from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.changes import change
from office.kit.files.tables import uploads
from office.kit.tabular.cells import tidy
from office.sessions.documents.intake.agenda import points_of
from office.sessions.documents.intake.auto_file import queue_sorting
from office.sessions.documents.intake.proposals import (
    Way,
    file_as_document,
    file_as_version,
    move_to_stage,
    propose,
)
from office.sessions.documents.intake.queue import (
    TROUBLE,
    IntakeDetails,
    intake_path,
    retained_renditions,
    why_of,
)
from office.sessions.documents.intake.review import OTHER_ITEM, FactsForm
from office.sessions.documents.intake.tables import Stage
from office.sessions.documents.intake.views import get_file, render_view
from office.sessions.documents.operations import Facts, mark_paper_item
from office.sessions.documents.pipeline import erase, render_again, unread_scans
from office.sessions.documents.pipeline.holding import HELD
from office.sessions.documents.rules import Kind
from office.sessions.session.access import SessionContext, get_session

LONGEST_REASON = 500


class _InvalidForm(Exception):
    """Raised when a form is invalid."""


def decide(request: PageRequest) -> Response:
    context, name = get_session(request), request.form.get("act", "accept")
    if name not in _ACTS:
        raise NotFound
    action, stages, view = _ACTS[name]
    file = get_file(request, context, *Stage)
    try:
        if file.stage in stages:
            action(request, context, file)
    except (UserError, _InvalidForm) as refusal:
        error = refusal if isinstance(refusal, UserError) else None
        return render_view(
            request, context, {"view": view or "review", "file": str(file.id)}, error, 400
        )
    return request.redirect(
        f"{intake_path(context.number)}?{f'view={view}&' if view else ''}file={file.id}"
    )


def give_up(request: PageRequest) -> Response:
    """Delete an upload that stopped half-way. Its parts go with the next clean-up."""
    context, unfinished = get_session(request), {"owner": request.session.person, "job": None}
    with write(request.site.office) as connection:
        connection.execute(
            uploads.delete().filter_by(id=request.form.get("upload", "")[:32], **unfinished)
        )
    return request.redirect(f"{intake_path(context.number)}?view=failed")


def read_scans(request: PageRequest) -> Response:
    """Queue OCR for the scans that came in before it was installed."""
    context, settings = get_session(request), request.site.auth.settings
    with write(request.site.office) as connection:
        for rendition in unread_scans(connection, retained_renditions(context.number)):
            render_again(connection, settings, rendition, request.session.person)
    return request.redirect(intake_path(context.number))


def _accept(request: PageRequest, context: SessionContext, file: IntakeDetails) -> None:
    way = request.form.get("way")
    if way == Way.ASIDE:
        _set_aside(request, context, file)
    elif way == Way.VERSION:
        _accept_version(request, context, file)
    else:
        facts = _typed_facts(request, context)
        with change(request.site.office, request.acting_user, request.now) as tx:
            file_as_document(tx, file, facts)


def _accept_version(request: PageRequest, context: SessionContext, file: IntakeDetails) -> None:
    """File it as a new version of the proposed document, with the typed or a default reason."""
    reason = within(tidy(request.form.get("reason", "")), LONGEST_REASON)
    proposal = propose(request.db, file, points_of(context.meeting))
    default_reason = text(request.site.auth.settings.language, proposal.reason)
    with change(request.site.office, request.acting_user, request.now) as tx:
        file_as_version(tx, file, proposal, reason or default_reason)


def _typed_facts(request: PageRequest, context: SessionContext) -> Facts:
    """Return the document's facts from the form, or raise `_InvalidForm`."""
    form, item = FactsForm(request.user.language, request.form), request.form.get("item", "")
    if not form.validate():
        raise _InvalidForm
    item = _known_item(context, request.form.get("other", "") if item == OTHER_ITEM else item)
    tidied: dict[str, Any] = {"kind": Kind(form.data["kind"]), "title": tidy(form.data["title"])}
    return Facts(session=context.number, item=item, **form.data | tidied)


def _known_item(context: SessionContext, item: str) -> str:
    """Return the item, or raise UserError if it has left the agenda."""
    if item and item not in (point.id for point in points_of(context.meeting)):
        raise UserError("intake.item_gone")
    return item


def _set_aside(request: PageRequest, _: SessionContext, file: IntakeDetails) -> None:
    _move(request, file, Stage.ASIDE)


def _restore(request: PageRequest, _: SessionContext, file: IntakeDetails) -> None:
    _move(request, file, Stage.REVIEW)


def _close(request: PageRequest, context: SessionContext, file: IntakeDetails) -> None:
    """Dismiss a failed, refused or erased file from the list, and forget a refused file's name.

    A held file is erased, since it may be a secret.
    """
    if why_of(file).key == HELD:
        _erase(request, context, file)
    _move(request, file, Stage.CLOSED, forget_name=True)


def _move(
    request: PageRequest, file: IntakeDetails, stage: Stage, *, forget_name: bool = False
) -> None:
    with write(request.site.office) as connection:
        move_to_stage(connection, file, stage, forget_name=forget_name)


def _retry(request: PageRequest, _: SessionContext, file: IntakeDetails) -> None:
    settings, password = request.site.auth.settings, request.form.get("password", "")
    with write(request.site.office) as connection:
        render_again(connection, settings, file.rendition_id, request.session.person, password)
        queue_sorting(connection)


def _erase(request: PageRequest, _: SessionContext, file: IntakeDetails) -> None:
    erase(request.site.office, request.site.auth.settings, file.rendition_id, request.acting_user)


def _put_on_paper(request: PageRequest, context: SessionContext, file: IntakeDetails) -> None:
    """Close an erased file, and mark the chosen item as a state secret on paper only."""
    if not (item := _known_item(context, request.form.get("item", ""))):
        raise UserError("intake.item_needed")
    with change(request.site.office, request.acting_user, request.now) as tx:
        move_to_stage(tx.connection, file, Stage.CLOSED)
        mark_paper_item(tx, context.number, context.meeting, item)


# Each with the stages in which it can be done, and the view that follows.
_ACTS = {
    "accept": (_accept, (Stage.REVIEW,), ""),
    "aside": (_set_aside, (Stage.REVIEW,), ""),
    "erase": (_erase, (Stage.REVIEW,), "failed"),
    "restore": (_restore, (Stage.ASIDE,), ""),
    "retry": (_retry, (Stage.FAILED,), ""),
    "paper": (_put_on_paper, (Stage.ERASED,), "failed"),
    "close": (_close, TROUBLE, "failed"),
}
