"""What the search finds of delegates and meetings."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.search.sources import joined
from office.publishing.sessions.public import delegates
from portal.council.entry import Entry
from portal.delegates.meetings import coming
from portal.sessions.showing import published
from portal.sessions.wording import group_title

if TYPE_CHECKING:
    from collections.abc import Iterator

    from portal.kit.visit import Visit


def entries(visit: Visit) -> Iterator[Entry]:
    for who in delegates(published(visit)):
        about = joined(who.title, group_title(who.group))
        yield Entry("delegate", who.name, who.path, about, ", ".join(who.constituency))
    for it in coming(visit):
        if not it.cancelled:
            about = joined(f"{it.day:%d/%m/%Y}", it.starts, it.venue)
            yield Entry("meeting", it.title, it.path, about, it.hosts, it.day)
