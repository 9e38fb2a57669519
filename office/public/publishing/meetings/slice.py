"""Tells the office when the portal would send people to a meeting that has changed."""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.slice import Slice
from office.kit.today import Todo
from office.public.publishing.meetings.offers import planned_meetings
from office.public.publishing.meetings.public import MEETINGS, upcoming_meetings


def today(request: PageRequest) -> Iterator[Todo]:
    shown = upcoming_meetings(request.db, request.now)
    planned = set(planned_meetings(request.db, request.now) if shown else ())
    if stale := [
        meeting for meeting in shown if replace(meeting, version=0, published=None) not in planned
    ]:
        yield Todo(
            title=text(request.user.language, "delegates.outdated", count=len(stale)),
            path=f"/office/publishing?kind={MEETINGS}",
            act=text(request.user.language, "delegates.publish_again"),
        )


SLICE = Slice(today=today)
