"""The page of a hall display: dark from its first moment on, and in the room it was paired for."""

from starlette.routing import Route

from hub.auth import pairing
from hub.web.requests import PageRequest
from hub.web.screen import screen_endpoint


def theme_of(request: PageRequest) -> str:
    """Return the theme of the wall, whatever the browser's owner prefers; `?theme=light` asks."""
    return "light" if request.query.get("theme") == "light" else "hall"


def room_of(request: PageRequest) -> str:
    """Return the room a display was paired for; a technician's preview says it in its address."""
    paired = pairing.displays(request.site.auth)
    return next((display.room for display in paired if display.id == request.session.person), "")


ROUTES = [Route("/display", screen_endpoint("room_display", "hall", theme_of, room_of))]
