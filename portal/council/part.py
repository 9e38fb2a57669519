"""The council's emblem and its statement of accessibility."""

from starlette.responses import Response

from hub.errors import NotFound
from office.kit.files.content import read_stored_file
from office.public.publishing.look.public import look_of
from portal.council.layout import render_page
from portal.kit.page import Page
from portal.kit.requests import PortalRequest


def emblem(request: PortalRequest) -> Response:
    digest = look_of(request.db).emblem
    if not digest:
        raise NotFound
    headers = {"cache-control": "max-age=86400"}  # links to it include its digest
    return Response(
        read_stored_file(request.settings, digest), headers=headers, media_type="image/png"
    )


def accessibility(request: PortalRequest) -> Response:
    return render_page(request, "council/accessibility.html")


ROUTES = [Page("/emblem.png", emblem, cache=10), Page("/accessibility", accessibility, cache=10)]
