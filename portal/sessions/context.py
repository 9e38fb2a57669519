"""Finds the session that an address names, and shows a page of it.

Earlier ones stay readable with `?version=`.
"""

from functools import partial
from urllib.parse import urlencode

from starlette.responses import Response

from office.kit.formats import parse_id
from office.kit.shortcuts import truthy_or_404
from office.public.publishing.sessions import public
from portal.council.layout import render_page
from portal.kit.requests import PortalRequest
from portal.sessions.texts import FOR_TEMPLATES


def requested_version(request: PortalRequest) -> int:
    return truthy_or_404(parse_id(request.query["version"])) if request.query.get("version") else 0


def published_sessions(request: PortalRequest) -> list[public.Session]:
    return public.sessions(request.db, request.now)


def published_delegates(request: PortalRequest) -> list[public.Delegate]:
    return public.current_delegates(request.db, request.now)


def get_session(request: PortalRequest) -> public.Session:
    """Return the published session in the path, in the requested version, or raise NotFound."""
    id, version = parse_id(request.path["session"]), requested_version(request)
    return truthy_or_404(public.session(request.db, id, request.now, version))


def render_with_helpers(request: PortalRequest, template: str, **values: object) -> Response:
    """Render a page whose template uses the helpers of `texts.py` and the link maker `to`."""
    return render_page(
        request, template, 200, **FOR_TEMPLATES, to=partial(_link, request), **values
    )


def show_session(
    request: PortalRequest, template: str, session: public.Session, **values: object
) -> Response:
    versions = public.versions(request.db, session.id, request.now)
    return render_with_helpers(request, template, session=session, versions=versions, **values)


def _link(request: PortalRequest, path: str, **arguments: str) -> str:
    """Return a link that keeps the version which the visitor is reading."""
    path, hash, anchor = path.partition("#")
    given = arguments | {"version": request.query.get("version", "")}
    query = urlencode({name: value for name, value in given.items() if value})
    return f"{path}{query and '?'}{query}{hash}{anchor}"
