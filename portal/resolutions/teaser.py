"""The newest resolutions, for the home page."""

from office.public.publishing.resolutions.public import resolutions
from portal.kit.requests import PortalRequest


def teaser(request: PortalRequest) -> dict[str, object]:
    results = resolutions(request.db, request.now, tasks=False)
    newest = [act for act in results if act.kind == "resolution"][:3]
    return {"newest": newest, "total": len(results)} if newest else {}
