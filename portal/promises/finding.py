"""Offers the public promises to the search."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.promises.public import promises
from portal.council.entry import Entry

if TYPE_CHECKING:
    from collections.abc import Iterator

    from portal.kit.visit import Visit


def entries(visit: Visit) -> Iterator[Entry]:
    with visit.office.connect() as connection:
        found = promises(connection, visit.now)
    for it in found:
        yield Entry("promise", it.text, it.path, it.body, ", ".join(it.places), it.day)
