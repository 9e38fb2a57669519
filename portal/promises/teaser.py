"""The promises that need watching most, for the home page."""

from office.public.publishing.promises.public import promises
from portal.kit.requests import PortalRequest
from portal.promises.counts import count_promises, urgent_first


def teaser(request: PortalRequest) -> dict[str, object]:
    """Return the three most urgent promises and the counts of all, or {} if there are none."""
    results = urgent_first(promises(request.db, request.now), request.today)
    if not results:
        return {}
    return {
        "first": results[:3],
        "total": len(results),
        "counts": count_promises(results, request.today),
    }
