"""Publishing on a session's checklist."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import func, select

from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.public.publishing.editions import State
from office.public.publishing.sessions.jobs import page_of
from office.public.publishing.sessions.public import SESSIONS
from office.public.publishing.sessions.resolutions import count_unpublished
from office.public.publishing.status import find_newest_head
from office.public.publishing.tables import acts
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import ChecklistItem, Phase


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    """Yield the step that says whether a session and its resolutions are published.

    The session counts as "early" if it was last published before it closed, and as "partly" public
    while some of its resolutions are not.
    """
    t = partial(text, request.user.language)
    key = str(context.number)
    released = select(func.max(acts.c.at)).filter_by(kind=SESSIONS, key=key, state=State.PUBLISHED)
    closing = max(
        (sitting.closed_at or 0 for sitting in context.meeting.sittings.values()), default=0
    )
    head = find_newest_head(request.db, SESSIONS, key)
    released_at = request.db.scalar(released) or 0
    unpublished = count_unpublished(request.db, context.number)
    if head is None or head.state != State.PUBLISHED:
        state = "private"
    elif context.meeting.session.stage is not Stage.CLOSED or released_at < closing:
        state = "early"
    else:
        state = "partly" if unpublished else "public"
    yield ChecklistItem(
        phase=Phase.PUBLISHING,
        title=t("publishing.session"),
        detail=t(f"publishing.step_{state}", count=unpublished),
        act=t("publishing.session"),
        path=page_of(key),
        done=state == "public",
        optional=context.number not in request.site.sessions.schedule().plenary,
    )
