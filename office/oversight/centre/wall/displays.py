"""Which of the hall's displays may show the wall. A technician says so for each."""

from contextlib import suppress

from sqlalchemy import Connection, select
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.auth import pairing
from hub.auth.sessions import Session
from hub.errors import NotFound
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.council.accounts.paths import DEVICES
from office.kit.changes import change
from office.kit.roles import TECHNICAL
from office.oversight.centre.wall.tables import allowed

PATH = "/office/wall-displays"
ON_DISPLAY = "/display/centre"


def may_show(site: Site, session: Session) -> bool:
    """Return whether a session may see the wall. A display needs a technician's permission.

    People have already been checked by their roles.
    """
    if not session.is_display:
        return True
    with site.office.connect() as connection:
        return session.person in _allowed(connection)


def section(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Return the values for the wall's section of the devices page, or None to leave it out.

    Devices must be manageable in a sitting, even while the office's database fails.
    """
    if request.user.may(TECHNICAL):
        with suppress(SQLAlchemyError):
            return {"allowed": _allowed(request.db), "address": request.origin + ON_DISPLAY}
    return None


def choose(request: PageRequest) -> Response:
    given, taken = request.form.get("allow"), request.form.get("withdraw")
    if (given or taken) not in {display.id for display in pairing.displays(request.site.auth)}:
        raise NotFound
    with change(request.site.office, request.acting_user, request.now) as tx:
        before = _allowed(tx.connection)
        if given and given not in before:
            tx.insert(allowed, display=given)
        if taken in before:
            tx.delete(allowed, taken)
    return request.redirect(DEVICES)


def _allowed(connection: Connection) -> set[str]:
    return set(connection.scalars(select(allowed.c.display)))
