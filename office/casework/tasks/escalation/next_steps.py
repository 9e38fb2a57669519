"""Where a hearing, a questioning and a renewed supervision are arranged."""

from urllib.parse import urlencode

from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.tasks.escalation.rules import Rung
from office.casework.tasks.escalation.steps import Escalation
from office.kit.slice import SESSION
from office.papers.paperwork.drafts import say


def arrangement_pages(request: PageRequest, escalation: Escalation) -> dict[str, str]:
    """Return, by kind of step, the address of the page on which it is arranged.

    Only steps that were begun against the responsible body of a task that is still failing are
    included, and only pages that the user may open.
    """
    task, session = escalation.task, request.site.sessions.schedule().council
    title = say("escalation.supervised_again", title=task.title)
    begun = {"title": title[:300], "bodies": task.body}
    pages = {
        Rung.HEARING: "/office/import",
        Rung.QUESTIONING: f"{SESSION}/questioning".format(session=session) if session else "",
        Rung.SUPERVISION: f"/office/supervision/new?{urlencode(begun)}",
    }
    taken = {step.rung for step in escalation.of_lead if escalation.failing}
    return {
        rung: page
        for rung, page in pages.items()
        if rung in taken and page and may_see(request.site, request.user, page)
    }
