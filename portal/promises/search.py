"""Offers the public promises to the search."""

from collections.abc import Iterator

from office.public.publishing.promises.public import promises
from portal.council.entry import Entry, with_tasks
from portal.kit.requests import PortalRequest


def entries(request: PortalRequest) -> Iterator[Entry]:
    results = promises(request.db, request.now)
    for promise in results:
        yield Entry(
            "promise",
            promise.text,
            promise.path,
            promise.body,
            with_tasks(", ".join(promise.places), promise.tasks),
            promise.day,
        )
