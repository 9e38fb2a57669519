"""Finds a citizen's report by its code or its whole link.

The form is posted, since a link holds the reporter's secret key.
"""

from starlette.responses import Response

from hub.errors import UserError
from portal.following.rendering import draw, open_case
from portal.kit.requests import PortalRequest


def page(request: PortalRequest) -> Response:
    return find(request) if request.query.get("code") else draw(request, "look_up", typed="")


def find(request: PortalRequest) -> Response:
    raw_value = (request.form or request.query).get("code", "")[:500]
    try:
        return open_case(request, raw_value)
    except UserError as error:
        return draw(request, "look_up", error, typed=raw_value)
