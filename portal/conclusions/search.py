"""Offers the published conclusions of the council's supervisions to the search."""

from collections.abc import Iterator

from office.public.publishing.conclusions.public import conclusions
from portal.council.entry import Entry, with_tasks
from portal.kit.requests import PortalRequest


def entries(request: PortalRequest) -> Iterator[Entry]:
    published = conclusions(request.db, request.now)
    for conclusion in published:
        yield Entry(
            "conclusion",
            conclusion.title,
            conclusion.path,
            about=f"{conclusion.notation} · {conclusion.overseer}",
            text=with_tasks(" ".join(conclusion.lines), conclusion.tasks),
            day=conclusion.day,
            cited=f"Kết luận giám sát số {conclusion.notation}",
        )
