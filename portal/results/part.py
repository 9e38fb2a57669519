"""Hands out a report's file for as long as something public names it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from hub.web.download import file_answer
from office.kit.files.content import kept_content
from office.publishing.outcomes.public import proof
from portal.kit.page import Page

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit


def evidence(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        found = proof(connection, visit.path["digest"], visit.now)
    if not found:
        raise Refused("doors.no_page")
    content = kept_content(visit.settings, found.file)
    return file_answer(content, f"{found.title}.{found.type}", inline=True)


ROUTES = [Page("/evidence/{digest}", evidence)]
