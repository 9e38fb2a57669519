"""Where a hearing, a questioning and a renewed supervision are arranged."""

from __future__ import annotations

from typing import TYPE_CHECKING
from urllib.parse import urlencode

from hub.web.rendering import may_see
from office.kit.slice import SESSION
from office.paperwork.drafts import say
from office.tasks.escalation.rules import Rung

if TYPE_CHECKING:
    from hub.web.requests import PageRequest
    from office.tasks.escalation.steps import Ladder


def ways_on(request: PageRequest, ladder: Ladder) -> dict[str, str]:
    """Return the page of each such step that was begun, if the visitor may open it."""
    task, session = ladder.task, request.site.sessions.schedule().council
    title = say("escalation.supervised_again", title=task["title"])
    begun = {"title": title[:300], "bodies": task["body"]}
    ways = {
        Rung.HEARING: "/office/import",
        Rung.QUESTIONING: f"{SESSION}/questioning".format(session=session) if session else "",
        Rung.SUPERVISION: f"/office/supervision/new?{urlencode(begun)}",
    }
    taken = {row.rung for row in ladder.of_lead if ladder.failing}
    return {
        rung: way
        for rung, way in ways.items()
        if rung in taken and way and may_see(request.site, request.user, way)
    }
