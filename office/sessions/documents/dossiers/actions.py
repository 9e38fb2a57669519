"""Submits, approves and moves the chosen versions, all in one change."""

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.context import places_in, render_page
from office.sessions.documents.dossiers.folders import (
    DossierVersion,
    folders_of,
    in_session,
    version_status,
    versions_where,
)
from office.sessions.documents.dossiers.rules import Act, VersionStatus, may
from office.sessions.documents.operations import move
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, versions
from office.sessions.session.access import SessionContext, get_session

MOST_CHOSEN = 500  # they hold the office's write lock for a few seconds
STEPS = {
    (Act.SUBMIT, VersionStatus.DRAFT): (State.SUBMITTED,),
    (Act.SUBMIT, VersionStatus.RETURNED): (State.SUBMITTED,),
    (Act.APPROVE, VersionStatus.DRAFT): (State.SUBMITTED, State.APPROVED),
    (Act.APPROVE, VersionStatus.RETURNED): (State.SUBMITTED, State.APPROVED),
    (Act.APPROVE, VersionStatus.SUBMITTED): (State.APPROVED,),
}


def act(request: PageRequest) -> Response:
    context, ids, back = get_session(request), chosen_ids(request), request.form.get("back")
    wanted = next((entry for entry in Act if entry == request.form.get("act")), None)
    if wanted is None or not may(context.roles, wanted):
        raise UserError("doors.not_allowed")
    if wanted is Act.ISSUE:
        return request.redirect(paths.issue_path(context.number, ids, back))
    if wanted is Act.MOVE and "item" not in request.form:
        return _ask_where(request, context)

    def work(tx: Change) -> int:
        chosen = selected_versions(tx.connection, request, context)
        count = (
            _move(tx, request, context, chosen)
            if wanted is Act.MOVE
            else _advance(tx, wanted, chosen)
        )
        if count and wanted is Act.SUBMIT:
            _notify_approvers(tx, context, count)
        return count

    count = run_idempotent(request, work) or 0
    return request.redirect(
        paths.after(paths.back_path(context.number, back), wanted, count, len(ids) - count)
    )


def chosen_ids(request: PageRequest) -> list[int]:
    """Return the ids of the ticked versions, or of those that the query or a hidden field lists."""
    listed = (request.query | request.form).get("versions", "").split(",")
    ids = sorted({*map(parse_id, (*listed, *request.form_lists.get("row", ())))} - {0})
    if not ids:
        raise UserError("dossiers.none_chosen")
    if len(ids) > MOST_CHOSEN:
        raise UserError("parts.too_many_chosen", limit=MOST_CHOSEN)
    return ids


def selected_versions(
    connection: Connection, request: PageRequest, context: SessionContext
) -> list[DossierVersion]:
    return versions_where(
        connection, in_session(request, context) & versions.c.id.in_(chosen_ids(request))
    )


def _advance(tx: Change, wanted: Act, chosen: list[DossierVersion]) -> int:
    """Submit or approve the versions, and return how many.

    Those that a colleague has already moved on are skipped.
    """
    steps = {version.id: STEPS.get((wanted, version_status(version)), ()) for version in chosen}
    for id, states in steps.items():
        for state in states:
            move(tx, id, state)
    return sum(map(bool, steps.values()))


def _notify_approvers(tx: Change, context: SessionContext, count: int) -> None:
    """Send the session's approvers a notice that `count` versions were submitted.

    The chair needs it, having no Today page ("Việc hôm nay") that lists them.
    """
    link = f"{paths.list_path(context.number)}?view=submitted"
    for person in context.meeting.people:
        if person != tx.by.actor and may(context.meeting.roles_of(person), Act.APPROVE):
            notify(tx.connection, person, "dossiers.todo_submitted", tx.now, link=link, count=count)


def _ask_where(request: PageRequest, context: SessionContext) -> Response:
    places = places_in(request.user.language, folders_of(request.db, request, context))
    chosen = selected_versions(request.db, request, context)
    return render_page(request, "move", context.roles, held=context, places=places, rows=chosen)


def _move(
    tx: Change, request: PageRequest, context: SessionContext, chosen: list[DossierVersion]
) -> int:
    if request.form["item"] not in places_in(
        request.user.language, folders_of(tx.connection, request, context)
    ):
        raise UserError("unknown_item")
    for version in chosen:
        tx.update(documents, version.document, item=paths.item_in(request.form["item"]))
    return len(chosen)
