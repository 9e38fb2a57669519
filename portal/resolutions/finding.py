"""Offers the public resolutions to the search."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.resolutions.public import resolutions
from portal.council.entry import Entry
from portal.resolutions.articles import whole_text

if TYPE_CHECKING:
    from collections.abc import Iterator

    from portal.kit.visit import Visit


def entries(visit: Visit) -> Iterator[Entry]:
    with visit.office.connect() as connection:
        found = resolutions(connection, visit.now)
    for it in found:
        yield Entry("resolution", it.title, it.path, it.notation, whole_text(it.official), it.day)
