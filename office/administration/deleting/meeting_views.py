"""Cancels a body's meeting, alone or with the rest of its series."""

from starlette.responses import Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.auth.service import Door
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.sitting.session_changes import DeleteSession
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.administration.deleting.related import withdraw
from office.kit.changes import change
from office.kit.rendering import render
from office.kit.tabular.cells import tidy
from office.planning.invitations.access import get_unopened
from office.planning.invitations.notifications import announce_cancellation
from office.planning.invitations.paths import MEETINGS
from office.planning.invitations.queries import later_in_series
from office.sessions.session.access import command_id

MAX_REASON = 300


def confirm(request: PageRequest) -> Response:
    context = get_unopened(request)
    later = later_in_series(request, context.number)
    return render(request, "invitations/cancel.html", edited=context, later=later, most=MAX_REASON)


def cancel(request: PageRequest) -> Response:
    numbers = [get_unopened(request).number]
    if request.form.get("scope") == "following":
        numbers += [announcement.session for announcement in later_in_series(request, numbers[0])]
    reason = within(tidy(request.form.get("reason", "")), MAX_REASON)
    key = command_id(request)
    # This meeting's journal goes last, so that its page is still there after a failure.
    with change(request.site.office, request.acting_user, request.now) as tx:
        for number in numbers:
            withdraw(tx, number)
        announce_cancellation(tx, request.site.auth.settings, numbers, reason)
    command = DeleteSession(person=request.session.person)
    for number in reversed(numbers):
        request.site.sessions.ask(number, CommandContext(HUB_ACTOR, request.now), [(key, command)])
        with write(request.site.auth.engine) as connection:
            action = AuditAction.SESSION_DELETED
            record_audit(connection, action, request.acting_user, f"session-{number}", request.now)
    at_seat = request.session.door is Door.SEAT
    return request.redirect("/my" if at_seat else f"{MEETINGS}?cancelled")
