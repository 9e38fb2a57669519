"""Tells the clerk that the portal is silent about the current session."""

from collections.abc import Iterator

from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.kit.roles import RECORD_KEEPERS
from office.kit.today import Panel
from office.public.publishing import editions
from office.public.publishing.sessions.jobs import page_of
from office.public.publishing.sessions.public import SESSIONS
from office.sessions.session.access import get_next_session


def today(request: PageRequest) -> Iterator[Panel]:
    """Yield a panel if the next session is not on the portal.

    It is no to-do, because many meetings are meant to stay internal.
    """
    context = None if request.site.auth.settings.portal == "off" else get_next_session(request)
    if (
        not context
        or not context.roles & RECORD_KEEPERS
        or context.meeting.session.stage is Stage.CLOSED
    ):
        return
    published = editions.versions(request.db, SESSIONS, str(context.number), request.now)
    if not published:
        yield Panel(
            "publishing/unannounced.html", {"path": page_of(context.number)}, in_calendar=True
        )
