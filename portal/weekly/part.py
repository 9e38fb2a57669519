"""The pages of the weekly work schedule."""

from functools import partial

from starlette.responses import Response

from office.kit.shortcuts import or_404
from office.planning.calendars.rules import week_title
from office.public.publishing.weeks.public import weeks
from portal.council.layout import render_page
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.sessions.part import SECONDS

NEIGHBOURS = 4


def show(request: PortalRequest) -> Response:
    """Show the week that the address names; else this week, the next published, or the last."""
    published = weeks(request.db, request.now)
    if key := request.path.get("key"):
        index = or_404(next((n for n, week in enumerate(published) if week.key == key), None))
    else:
        index = max(0, sum(week.last >= request.today for week in published) - 1)
    return render_page(
        request,
        "weekly/page.html",
        it=published[index] if published else None,
        nearby=published[max(0, index - NEIGHBOURS) : index + NEIGHBOURS + 1],
        week_title=partial(week_title, request.language),
    )


ROUTES = [Page("/schedule", show, cache=SECONDS), Page("/schedule/{key}", show, cache=SECONDS)]
