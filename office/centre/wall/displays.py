"""Which of the hall's displays may show the wall. A technician says so for each."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth import pairing
from hub.meeting.base import Refused
from office.centre.wall.tables import allowed
from office.kit.changes import change
from office.kit.rendering import show

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.auth.sessions import Session
    from hub.web.asking import Ask
    from hub.web.visit import Site

PATH = "/office/wall-displays"
ON_DISPLAY = "/display/centre"


def may_show(site: Site, session: Session) -> bool:
    """The guard knows only that it is a display. People it has judged by their roles."""
    if not session.is_display:
        return True
    with site.office.connect() as connection:
        return session.person in _allowed(connection)


def every(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        values = {"allowed": _allowed(connection), "address": ask.origin + ON_DISPLAY}
    return show(ask, "wall/displays.html", 200, displays=pairing.displays(ask.site.doors), **values)


def choose(ask: Ask) -> Response:
    given, taken = ask.form.get("allow"), ask.form.get("withdraw")
    if (given or taken) not in {it.id for it in pairing.displays(ask.site.doors)}:
        raise Refused("doors.no_page")
    with change(ask.site.office, ask.by, ask.now) as c:
        before = _allowed(c.connection)
        if given and given not in before:
            c.insert(allowed, display=given)
        if taken in before:
            c.delete(allowed, taken)
    return ask.go(PATH)


def _allowed(connection: Connection) -> set[str]:
    return set(connection.scalars(select(allowed.c.display)))
