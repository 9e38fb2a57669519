"""What the search finds of delegates and meetings."""

from collections.abc import Iterator

from office.kit.search.sources import joined
from office.public.publishing.meetings.public import meetings
from portal.council.entry import Entry
from portal.kit.requests import PortalRequest
from portal.sessions.context import published_delegates
from portal.sessions.texts import group_title


def entries(request: PortalRequest) -> Iterator[Entry]:
    for delegate in published_delegates(request):
        about = joined(delegate.title, group_title(delegate.group))
        yield Entry(
            "delegate", delegate.name, delegate.path, about, ", ".join(delegate.constituency)
        )
    published = meetings(request.db, request.now)
    for meeting in published:
        cancelled = request.t("delegates.cancelled") if meeting.cancelled else ""
        moved = request.t("feeds.moved") if meeting.moved else ""
        about = joined(cancelled, moved, f"{meeting.day:%d/%m/%Y}", meeting.starts, meeting.venue)
        text = joined(meeting.hosts, group_title(meeting.group))
        kind = "reception" if meeting.kind == "reception" else "meeting"
        yield Entry(kind, meeting.title, meeting.path, about, text, meeting.day)
