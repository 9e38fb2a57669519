"""The published conclusions of the council's supervisions: the list, and one with its tasks."""

from starlette.responses import Response

from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.public.publishing.conclusions import public
from office.public.publishing.resolutions.public import resolution
from portal.council.layout import render_page
from portal.council.paging import Paged
from portal.kit.page import Page
from portal.kit.requests import PortalRequest


def index(request: PortalRequest) -> Response:
    conclusions = public.conclusions(request.db, request.now)
    return render_page(request, "conclusions/every.html", paged=Paged(request, conclusions))


def show(request: PortalRequest) -> Response:
    key = request.path["key"]
    version = parse_id(request.query.get("version", ""))
    conclusion = or_404(public.conclusion(request.db, key, request.now, version))
    examined = resolution(request.db, conclusion.resolution, request.now)
    versions = public.versions(request.db, key, request.now)
    return render_page(
        request,
        "conclusions/one.html",
        it=conclusion,
        examined=examined,
        versions=versions,
        frozen=version,
    )


ROUTES = [Page("/conclusions", index, cache=10), Page("/conclusions/{key}", show, cache=10)]
