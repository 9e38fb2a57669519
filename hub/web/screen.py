"""The pages of the live screens; the guard has already seen to it that they are allowed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.auth import desks
from hub.meeting.base import HALL, Refused
from hub.web.asking import shown
from hub.web.bundle import screen_page
from hub.web.desks import own_page
from hub.web.rendering import dressed
from hub.web.sessions import StillOpening

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.responses import Response

    from hub.web.asking import Ask, Endpoint

DIGITS = 9  # of a session's number


def _as_chosen(ask: Ask) -> str:
    return ask.here.theme


def _hall(_: Ask) -> str:
    return ""


def _open(ask: Ask, number: int) -> None:
    """Have a session that is over opened before its screen comes and waits for it."""
    try:
        ask.site.sessions.meeting(number)
    except StillOpening:
        raise
    except Refused:
        return  # the screen itself is told why


def screen_endpoint(
    folder: str,
    kind: str,
    theme: Callable[[Ask], str] = _as_chosen,
    room: Callable[[Ask], str] = _hall,
) -> Endpoint:
    """Return the endpoint of a live screen's page; `?session=` names another than the current."""

    def answer(ask: Ask) -> Response:
        if kind == "desk" and not ask.query and (own := own_page(ask)).startswith("/desk?"):
            return ask.go(own)  # the hall's desk would turn a group's leader away
        session = ask.query.get("session", "")
        number = session if session.isdecimal() else ""
        if number and len(number) <= DIGITS:
            _open(ask, int(number))
        served = number or str(ask.site.sessions.current() or "")
        if kind == "desk" and 0 < len(served) <= DIGITS and ask.query.get("room", HALL) == HALL:
            desks.note_opened(ask.site.doors, ask.session, int(served))
        look = ask.here.language, theme(ask)
        page = screen_page(
            folder, kind, number, *look, served=served, room=room(ask), origin=ask.origin
        )
        return dressed(ask.site, ask.here, page)

    return shown(answer)
