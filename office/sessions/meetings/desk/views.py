"""Lists the units' names, to suggest who should act on a meeting's conclusion."""

from sqlalchemy import select
from starlette.responses import Response

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.responses import json_response
from office.kit.rights.tables import unit
from office.sessions.session.access import get_session


def assignees(request: PageRequest) -> Response:
    get_session(request)
    exists = unit.c.last_day.is_(None) | (unit.c.last_day >= localtime(request.now).date())
    names = request.db.scalars(select(unit.c.name).where(exists).order_by(unit.c.id)).all()
    return json_response(list(names))
