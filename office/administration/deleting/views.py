"""The page that says what depends on a session, and then deletes it."""

from starlette.responses import Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.conditions import has_begun
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session_changes import DeleteSession
from hub.web.requests import PageRequest
from office.administration.deleting.related import RelatedRows, related_to, withdraw
from office.kit.changes import change
from office.kit.rendering import render
from office.kit.roles import ORGANIZERS
from office.planning.invitations.notifications import announce_cancellation
from office.sessions.session.access import (
    SessionContext,
    command_context,
    command_id,
    get_session,
    require_unchanged,
)


def confirm(request: PageRequest, error: UserError | None = None) -> Response:
    context = get_session(request)
    obstacle, after = _obstacle(request, context), _schedule_without(request, context)
    sets_rights = request.site.sessions.schedule().council == context.number
    return render(
        request,
        "deleting/confirm.html",
        400 if error else 200,
        held=context,
        page="overview",
        refusal=error or obstacle,
        possible=obstacle is None,
        related=_related(request, context),
        successor=after.outlines[after.council] if sets_rights and after.council else None,
    )


def delete(request: PageRequest) -> Response:
    """Withdraw what the office has published of a session, then delete its journal."""
    context, key = get_session(request), command_id(request)
    if obstacle := _obstacle(request, context):
        return confirm(request, obstacle)
    try:
        require_unchanged(request, _related(request, context))
        # The office's database goes first: if the journal then fails, this page is still there.
        with change(request.site.office, request.acting_user, request.now) as tx:
            withdraw(tx, context.number)
            announce_cancellation(tx, request.site.auth.settings, [context.number])
        command = DeleteSession(person=request.session.person)
        request.site.sessions.ask(
            context.number, CommandContext(HUB_ACTOR, request.now), [(key, command)]
        )
    except UserError as error:
        return confirm(request, error)
    with write(request.site.auth.engine) as connection:
        record_audit(
            connection,
            AuditAction.SESSION_DELETED,
            request.acting_user,
            f"session-{context.number}",
            request.now,
        )
    return request.redirect("/office/prepare?deleted")


def _obstacle(request: PageRequest, context: SessionContext) -> UserError | None:
    """Return why a session cannot be deleted, or None.

    It cannot once it has begun, or if the user would be left without an organizer's role.
    """
    if has_begun(context.meeting):
        return UserError("deleting.begun")
    remaining_roles = (
        _schedule_without(request, context).council_roles(request.session.person)
        | command_context(request).standing
    )
    return None if remaining_roles & ORGANIZERS else UserError("deleting.own_rights")


def _schedule_without(request: PageRequest, context: SessionContext) -> Schedule:
    schedule = request.site.sessions.schedule()
    others = {key: outline for key, outline in schedule.outlines.items() if key != context.number}
    return Schedule(others, localtime(request.now), schedule.departures)


def _related(request: PageRequest, context: SessionContext) -> RelatedRows:
    return related_to(request.db, context.number)
