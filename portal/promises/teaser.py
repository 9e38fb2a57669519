"""The promises that need watching most, for the home page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.promises.public import promises
from portal.promises.counting import counted, urgent_first

if TYPE_CHECKING:
    from portal.kit.visit import Visit


def teaser(visit: Visit) -> dict[str, object]:
    with visit.office.connect() as connection:
        found = urgent_first(promises(connection, visit.now))
    if not found:
        return {}
    return {"first": found[:3], "total": len(found), "counts": counted(found, visit.today)}
