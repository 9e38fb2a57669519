"""Render templates and error responses."""

from functools import cache, partial

from jinja2 import Environment, FileSystemLoader, PackageLoader, PrefixLoader
from starlette.responses import HTMLResponse, JSONResponse, Response

from hub.errors import NOT_FOUND, UserError
from hub.web.rendering import create_environment, error_message
from office.decisions import library
from office.kit.council.profile import module_on
from office.kit.formats import format_number
from office.kit.jobs import Retry
from portal.kit.forms import MAX_ATTACHMENTS
from portal.kit.modules import link_on
from portal.kit.page import MAX_PHOTO_FORM_BYTES
from portal.kit.requests import PortalRequest
from portal.kit.staticfiles import part_folders, static_url

STATUS = {
    NOT_FOUND: 404,
    "kit.other_site": 403,
    "kit.not_taking": 403,
    "kit.too_large": 413,
    "kit.too_many": 429,
    "kit.busy": 503,
    "kit.restored": 503,
    "data.damaged": 503,
    "files.makers_busy": 503,
}
RETRY_AFTER_SECONDS = {429: "600", 503: "10"}


def render(
    request: PortalRequest, /, template: str, status: int = 200, **values: object
) -> Response:
    """Render a template. Its name begins with its part: `phone/start.html`."""
    page = templates().get_template(template)
    html = page.render(
        values,
        visit=request,
        t=request.t,
        file=static_url,
        reason=partial(error_message, request.language),
        figure=partial(format_number, request.language),
    )
    return HTMLResponse(html, status)


def status_of(error: UserError) -> int:
    """Return an error's HTTP status. After 429 and 503 the same request may succeed later."""
    return 503 if isinstance(error, Retry) else STATUS.get(error.reason, 400)


def error_response(request: PortalRequest, error: UserError) -> Response:
    """Return an error in the page's own format if it has one, otherwise as JSON or HTML."""
    status = status_of(error)
    if request.refusing:
        response = request.refusing(request, error)
    elif "application/json" in request.headers.get("accept", ""):
        payload = {"reason": error.reason, "message": error_message(request.language, error)}
        response = JSONResponse(payload, status)
    elif request.refusal_page:
        response = request.refusal_page(request, error)
    else:
        response = render(request, "kit/refused.html", status, refusal=error)
    if status in RETRY_AFTER_SECONDS:
        response.headers.setdefault("retry-after", RETRY_AFTER_SECONDS[status])
    return response


@cache
def templates() -> Environment:
    parts = {name: FileSystemLoader(folder) for name, folder in part_folders("templates").items()}
    shared = PackageLoader(library.__name__)  # for the badge of force
    env = create_environment(PrefixLoader({**parts, "library": shared}))
    env.auto_reload = False
    env.globals.update(link_on=link_on, module_on=module_on)
    env.globals.update(
        max_attachments=MAX_ATTACHMENTS, max_form_megabytes=MAX_PHOTO_FORM_BYTES >> 20
    )
    return env
