"""Serves a live screen's own bundle in a frame. The page around it passes in all content.

This is the only page that may be framed, and only by us. In return the browser lets it reach
nothing but the presented pages: no socket, no form, no worker, no camera.
"""

from starlette.responses import HTMLResponse, Response

from hub.web.bundle import load_bundle
from hub.web.rendering import render_to_string
from hub.web.requests import PageRequest
from office.decisions.record.replay.shapes import Screen
from office.decisions.record.replay.views import screen_of
from office.kit.rendering import static_url, templates
from office.sessions.session.access import get_session

BUNDLES = {Screen.HALL: "room_display", Screen.DESK: "chair_console", Screen.TABLET: "delegate_ui"}
POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "font-src 'self'; media-src blob:; connect-src {presented}; worker-src 'none'; "
    "frame-ancestors 'self'; base-uri 'none'; form-action 'none'"
)
NO_DEVICES = "camera=(), microphone=(), geolocation=(), payment=(), usb=(), display-capture=()"


def frame(request: PageRequest) -> Response:
    """Serve the empty screen, with a policy that forbids it nearly all connections."""
    context = get_session(request)
    screen, path = screen_of(request, context), f"{context.path}/replay"
    html = render_to_string(
        templates(),
        "replay/frame.html",
        request.site,
        request.user,
        screen=screen,
        folder=f"/static/{BUNDLES[screen]}",
        bundle=load_bundle(BUNDLES[screen]),
        path=path,
        office_file=static_url,
    )
    # A path needs its origin spelled out, and a policy cannot spell an IPv6 address.
    origins = sorted(
        value for value in request.site.auth.settings.allowed_origins.all if "[" not in value
    )
    policy = POLICY.format(presented=" ".join(f"{value}{path}/presented/" for value in origins))
    headers = {"content-security-policy": policy, "permissions-policy": NO_DEVICES}
    return HTMLResponse(html, headers=headers)
