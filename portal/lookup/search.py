"""Offers the public petitions to the search."""

from collections.abc import Iterator

from office.public.publishing.petitions.public import petitions
from portal.council.entry import Entry, with_tasks
from portal.kit.requests import PortalRequest


def entries(request: PortalRequest) -> Iterator[Entry]:
    results = petitions(request.db, request.now)
    for petition in results:
        about = " · ".join(filter(None, (petition.key, petition.place)))
        answers = (statement.text for statement in petition.answers)
        merged = (
            f"{origin.code} {origin.place}"
            for origin in petition.origins
            if origin.code != petition.key
        )
        words = with_tasks(" ".join((petition.text, *answers, *merged)), petition.tasks)
        yield Entry("petition", petition.title, petition.path, about, words, petition.received)
