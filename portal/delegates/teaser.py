"""The next meetings with delegates, for the home page."""

from portal.delegates.meetings import upcoming_meetings
from portal.kit.requests import PortalRequest

SHOWN = 4


def teaser(request: PortalRequest) -> dict[str, object]:
    """Return the next few meetings and the number of all coming ones, or {} if there are none."""
    meetings = upcoming_meetings(request)
    return {"meetings": meetings[:SHOWN], "total": len(meetings)} if meetings else {}
