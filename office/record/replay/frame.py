"""A live screen's own bundle in a frame. It holds no word of the sitting; the page hands those in.

This is the only page that may be framed, and only by us. In return the browser lets it reach
nothing but the presented pages: no socket, no form, no worker, no camera.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import HTMLResponse

from hub.web.bundle import bundle_of
from hub.web.rendering import drawn
from office.kit.rendering import templates, versioned
from office.record.replay.pages import screen_of
from office.record.replay.shapes import Screen
from office.session.visiting import held

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

BUNDLES = {Screen.HALL: "room_display", Screen.DESK: "chair_console", Screen.TABLET: "delegate_ui"}
POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "font-src 'self'; media-src blob:; connect-src {presented}; worker-src 'none'; "
    "frame-ancestors 'self'; base-uri 'none'; form-action 'none'"
)
NO_DEVICES = "camera=(), microphone=(), geolocation=(), payment=(), usb=(), display-capture=()"


def frame(ask: Ask) -> Response:
    found = held(ask)
    screen, path = screen_of(ask, found), f"{found.path}/replay"
    html = drawn(
        templates(),
        "replay/frame.html",
        ask.site,
        ask.here,
        screen=screen,
        folder=f"/static/{BUNDLES[screen]}",
        bundle=bundle_of(BUNDLES[screen]),
        path=path,
        office_file=versioned,
    )
    # A path needs its origin spelled out, and a policy cannot spell an IPv6 address.
    ours = sorted(one for one in ask.site.doors.settings.reached.all if "[" not in one)
    policy = POLICY.format(presented=" ".join(f"{one}{path}/presented/" for one in ours))
    headers = {"content-security-policy": policy, "permissions-policy": NO_DEVICES}
    return HTMLResponse(html, headers=headers)
