"""A new hall display: it shows six digits until somebody types them in the office."""

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import pairing
from hub.auth.doors import MINUTE
from hub.web.asking import Ask, shown
from hub.web.sign_in import welcome


def wait(ask: Ask) -> Response:
    """Show the code; the page asks again by itself and goes on once the code was typed."""
    if ask.here.session is not None:
        return ask.go("/display")
    came = pairing.enter(ask.site.doors, ask.here.visit, ask.now)
    if came is not None:
        return welcome(ask, came)
    code = pairing.show(ask.site.doors, ask.here.visit, ask.now)
    minutes = -(-max(0, code.expires_at - ask.now) // MINUTE)
    return ask.show("pair.html", digits=code.digits, minutes=minutes)


def ready(ask: Ask) -> Response:
    """Say whether there is anything new to show: 204 as long as the same code waits."""
    waiting = pairing.waiting(ask.site.doors, ask.here.visit, ask.now)
    return Response(status_code=204 if waiting else 200)


ROUTES = [
    Route("/pair", shown(wait), methods=["GET"]),
    Route("/pair/ready", shown(ready), methods=["GET"]),
]
