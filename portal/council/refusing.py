"""A refusal wears the look of the part that its address belongs to."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError

from portal.council.frame import last_read, show_framed, show_page
from portal.kit.rendering import show, status_of

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.base import Refused
    from portal.kit.visit import Visit

PAGE = "council/refused.html"


def refusal_page(visit: Visit, refusal: Refused) -> Response:
    """Only a missing page asks the database: other refusals may be drawn outside a thread."""
    status = status_of(refusal)
    if not visit.url.startswith("/feedback"):
        if refusal.reason == "doors.no_page":
            with suppress(SQLAlchemyError):
                return show_page(visit, PAGE, status, refusal=refusal)
        if known := last_read.get(visit.portal):
            return show_framed(visit, PAGE, status, known, {"refusal": refusal})
    return show(visit, "kit/refused.html", status, refusal=refusal)
