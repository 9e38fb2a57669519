"""Render error pages in the layout of the section that was requested."""

from contextlib import suppress

from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.errors import NotFound, UserError
from office.kit.council.profile import call_with_profile
from office.kit.council.store import last_profile
from portal.council.layout import last_layout_state, render_in_layout, render_page
from portal.kit.modules import link_on
from portal.kit.rendering import render, status_of
from portal.kit.requests import PortalRequest
from portal.kit.waiting import WAITING

TEMPLATE = "council/refused.html"


def render_error_page(request: PortalRequest, error: UserError) -> Response:
    """Render an error in the council's layout, or in the plain one of the feedback pages.

    Only a 404 and a page that waits query the database: others may be rendered on the event loop.
    """
    return call_with_profile(last_profile(request.office), _render, request, error)


def _render(request: PortalRequest, error: UserError) -> Response:
    status = status_of(error)
    if not (request.url.startswith("/feedback") and link_on("/feedback")):
        if isinstance(error, NotFound) or error.reason == WAITING:
            with suppress(SQLAlchemyError):
                return render_page(request, TEMPLATE, status, refusal=error)
        if state := last_layout_state.get(request.portal):
            return render_in_layout(request, TEMPLATE, status, state, {"refusal": error})
    return render(request, "kit/refused.html", status, refusal=error)
