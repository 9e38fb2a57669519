"""The newest resolutions, for the home page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.resolutions.public import resolutions

if TYPE_CHECKING:
    from portal.kit.visit import Visit


def teaser(visit: Visit) -> dict[str, object]:
    with visit.office.connect() as connection:
        found = resolutions(connection, visit.now)
    return {"newest": found[:3], "total": len(found)} if found else {}
