"""What the search finds of delegates and meetings."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.search.sources import joined
from office.publishing.meetings.public import meetings
from portal.council.entry import Entry
from portal.sessions.context import published_delegates
from portal.sessions.texts import group_title

if TYPE_CHECKING:
    from collections.abc import Iterator

    from portal.kit.requests import PortalRequest


def entries(visit: PortalRequest) -> Iterator[Entry]:
    for who in published_delegates(visit):
        about = joined(who.title, group_title(who.group))
        yield Entry("delegate", who.name, who.path, about, ", ".join(who.constituency))
    with visit.office.connect() as connection:
        published = meetings(connection, visit.now)
    for meeting in published:
        cancelled = visit.t("delegates.cancelled") if meeting.cancelled else ""
        about = joined(cancelled, f"{meeting.day:%d/%m/%Y}", meeting.starts, meeting.venue)
        text = joined(meeting.hosts, group_title(meeting.group))
        kind = "reception" if meeting.kind == "reception" else "meeting"
        yield Entry(kind, meeting.title, meeting.path, about, text, meeting.day)
