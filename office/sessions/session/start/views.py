"""Every session, how it stands, and what to do next."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.sessions import next_session
from office.sessions.session.access import (
    accessible_sessions,
    get_session,
    get_session_by_number,
)
from office.sessions.session.details.views import may_correct_items
from office.sessions.session.start.checklist import load_checklist
from office.sessions.session.start.rules import by_year

LATEST = 12  # sessions that are shown unfolded; the others are folded by year


def index(request: PageRequest) -> Response:
    current, outlines = next_session(request), request.site.sessions.outlines()
    allowed = accessible_sessions(request, outlines)
    at_hand = get_session_by_number(request, current) if current in allowed and current else None
    sessions = sorted(outlines.items(), reverse=True)
    return render(
        request,
        "start/front.html",
        sessions=sessions,
        deleted="deleted" in request.query,
        latest=LATEST,
        earlier=by_year(sessions[LATEST:]),
        allowed=allowed,
        at_hand=at_hand,
        checklist=load_checklist(request, at_hand) if at_hand else None,
    )


def session(request: PageRequest) -> Response:
    """Show a session's overview and checklist. A body's meeting redirects to its own page."""
    context = get_session(request)
    if context.meeting.host:
        return request.redirect(f"/office/meetings/{context.number}")
    return render(
        request,
        "start/session.html",
        held=context,
        page="overview",
        saved="saved" in request.query,
        sought=request.query.get("item"),
        preparation=load_sections(request, Slot.PREPARATION, f"session:{context.number}"),
        with_items=may_correct_items(context),
        checklist=load_checklist(request, context),
    )
