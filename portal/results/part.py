"""Serves a file of evidence for reported work, for as long as something public refers to it."""

from starlette.responses import Response

from hub.errors import NotFound
from hub.web.download import file_response
from office.public.publishing.outcomes.public import proof
from office.sessions.documents.redaction.outbound import outbound_content
from portal.kit.page import Page
from portal.kit.requests import PortalRequest


def evidence(request: PortalRequest) -> Response:
    result = proof(request.db, request.path["digest"], request.now)
    if not result:
        raise NotFound
    content = outbound_content(request.office, request.settings, result.file)
    return file_response(content, f"{result.title}.{result.type}", inline=True)


ROUTES = [Page("/evidence/{digest}", evidence)]
