"""Offers the entries of the published weekly schedules to the search."""

from collections.abc import Iterator

from hub.catalogue import LANGUAGES, text
from office.kit.search.sources import joined
from office.public.publishing.weeks.public import weeks
from portal.council.entry import Entry
from portal.kit.requests import PortalRequest

KINDS = {"schedule": "calendars.weekly"}


def entries(request: PortalRequest) -> Iterator[Entry]:
    published = weeks(request.db, request.now)
    for week in published:
        for line in week.lines:
            moved = text(LANGUAGES[0], "feeds.moved") if line.moved else ""
            about = joined(moved, f"{line.day:%d/%m/%Y}", line.hours, line.place)
            people = joined(line.chair, line.attendees)
            yield Entry("schedule", line.title, week.path, about, people, line.day)
