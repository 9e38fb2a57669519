"""Leads from a Zalo message to its page, and lets its reader stop further ones."""

from starlette.responses import RedirectResponse, Response

from office.kit.zalo.consent import open_message
from office.public.subscriptions.store import PATH as SUBSCRIBE
from portal.kit.page import Page
from portal.kit.rendering import render
from portal.kit.requests import PortalRequest


def message(request: PortalRequest) -> Response:
    token = request.path["token"]
    opened = open_message(request.office, token, {}, on_portal=True)
    if opened.path.startswith(f"{SUBSCRIBE}/"):  # its own button also erases the subscriptions
        return RedirectResponse(opened.path, 303)
    if request.form:
        opened = open_message(request.office, token, request.form, on_portal=True)
    return render(request, "messaging/message.html", message=opened)


ROUTES = [Page("/zalo/{token}", message, message)]
