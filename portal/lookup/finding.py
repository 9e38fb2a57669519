"""Offers the public petitions to the search."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.petitions.public import petitions
from portal.council.entry import Entry

if TYPE_CHECKING:
    from collections.abc import Iterator

    from portal.kit.visit import Visit


def entries(visit: Visit) -> Iterator[Entry]:
    with visit.office.connect() as connection:
        found = petitions(connection, visit.now)
    for it in found:
        about = " · ".join(filter(None, (it.key, it.place)))
        words = " ".join((it.text, *(said.text for said in it.answers)))
        yield Entry("petition", it.title, it.path, about, words, it.received)
