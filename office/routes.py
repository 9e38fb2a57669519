"""Build the routes and the guard's access table from the pages that slices register."""

from collections.abc import Iterable
from functools import cache, partial
from urllib.parse import parse_qsl, unquote, urlsplit

from msgspec.structs import replace
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import BaseRoute, Mount, Route, WebSocketRoute

from db.reader import read_scope
from hub.auth.restores import REVIEW_PATH
from hub.catalogue import meeting_wording
from hub.errors import UserError
from hub.web.access import ANYBODY, AccessTable, precedence
from hub.web.rendering import may_see
from hub.web.requests import PageRequest, get_endpoint, post_endpoint
from hub.web.static_files import CachedFiles
from office.administration.delegation.routing import allowed_at, serve_in_workspace
from office.administration.profile.rules import NEEDS
from office.kit.confirm import confirm_dependents
from office.kit.council.modules import routes_off
from office.kit.council.profile import MODULES_PAGE, call_with_profile, module_on
from office.kit.council.store import last_profile, load_profile
from office.kit.files import viruses
from office.kit.formats import parse_id
from office.kit.forms.safety import handle_safely
from office.kit.hooks import OWN_PAGE
from office.kit.meeting_pages import for_meeting
from office.kit.refusal_page import explain_lost_page, nearest_page
from office.kit.registry import implementations_of, pages
from office.kit.rendering import STATIC, render
from office.kit.shortcuts import or_404
from office.kit.slice import SESSION, Handler, Page
from office.sessions.meetings.pin_pages import opens_by_pin

# The routes that begin like this work while the accounts of a restored record are unconfirmed: the
# page that confirms them, what sets the hall up, and what the desk opens during a sitting.
NEVER_WAITING = (
    REVIEW_PATH,
    *("/office/devices", "/office/desks", "/office/displays", "/office/counts"),
    *(f"{SESSION}/paper", f"{SESSION}/counts", f"{SESSION}/voter-questions/chair"),
)


@cache
def page_table(*public: str) -> AccessTable:
    """Return the guard's table with the office's pages, and `public` ones that need no role."""
    rules = ((page.path, allowed_at(page), page.doors) for page in pages())
    own_pages = implementations_of(OWN_PAGE)
    return AccessTable(
        [*rules, *((path, ANYBODY, ()) for path in public)],
        own_pages,
        routes_off,
        for_meeting,
        opens_by_pin,
        serve_page,
        NEVER_WAITING,
    )


def upload_paths() -> tuple[str, ...]:
    """Return the paths whose request bodies may be as large as an upload."""
    return tuple(page.path for page in pages() if page.file)


def office_routes() -> list[BaseRoute]:
    """Return the routes; they need `app.state.site`, and `guard.protection` before them."""
    return [Mount("/static/office", CachedFiles(directory=STATIC)), *_routes()]


@cache  # there are more path patterns than `re` caches
def _routes() -> tuple[BaseRoute, ...]:
    sockets = [WebSocketRoute(page.path, page.socket) for page in pages() if page.socket]
    return (*build_routes(pages()), *sockets)


def build_routes(office_pages: Iterable[Page]) -> list[Route]:
    """Return routes in the guard's order, so that the page served is the one it authorized."""
    return [_route(page) for page in sorted(office_pages, key=lambda page: precedence(page.path))]


def serve_page(request: PageRequest, url: str) -> Response:
    """Answer with another page that the user may open, as a GET of its address would."""
    address = urlsplit(url)
    rule = or_404(request.site.pages.rule_for(address.path))
    if not may_see(request.site, request.user, url):
        raise UserError("doors.not_allowed")
    page = or_404(next((page for page in pages() if page.path == rule.path), None))
    as_get = replace(
        request,
        user=replace(request.user, path=address.path),
        path=or_404(rule.pattern.match(unquote(address.path))).groupdict(),
        query=dict(parse_qsl(address.query, keep_blank_values=True)),
        form={},
        form_lists={},
    )
    return _serve(page, or_404(page.get), as_get)


def _route(page: Page) -> Route:
    endpoints = dict(page.raw)
    if page.get:
        get = partial(explain_lost_page, page.get)
        endpoints["GET"] = endpoints["HEAD"] = get_endpoint(partial(_serve, page, get))
    if page.post:
        post = partial(_scan_first, page, partial(confirm_dependents, page.post))
        safe_post = partial(handle_safely, post)
        handler = partial(_serve, page, safe_post)
        # Two fields more, for the kit's own.
        endpoints["POST"] = post_endpoint(handler, page.fields + 2, file=page.file)

    # A form's address, opened again from the address bar or the history.
    to_nearest_page = get_endpoint(lambda sent: sent.redirect(nearest_page(sent, sent.user.path)))

    async def dispatch(request: Request) -> Response:
        # Otherwise the router would fall through to another matching page, with other permissions.
        if request.method not in endpoints:
            if request.method == "GET" and request.headers.get("sec-fetch-mode") == "navigate":
                return await to_nearest_page(request)
            raise HTTPException(405, headers={"allow": ", ".join(endpoints)})
        return await endpoints[request.method](request)

    return Route(page.path, dispatch, methods=["GET", "POST", *page.raw])


def _scan_first(page: Page, handler: Handler, request: PageRequest) -> Response:
    """Run a form's handler once the virus scanner has passed its files."""
    settings = request.site.auth.settings
    try:
        viruses.scan_uploads(settings, request.uploads, citizen=page.citizen_files)
    except UserError as error:
        if page.refusing:
            return page.refusing(request, error)
        raise
    return handler(request)


def _serve(page: Page, handler: Handler, request: PageRequest) -> Response:
    # A whole hall requests the shelf's pages at once, and they do not depend on the profile.
    read = last_profile if page.path.startswith("/shelf") else load_profile
    with read_scope(request.site.office):
        return call_with_profile(read(request.site.office), _call_if_on, page, handler, request)


def _call_if_on(page: Page, handler: Handler, request: PageRequest) -> Response:
    if module := routes_off().get(page.path):
        return _module_off(request, module)
    number = parse_id(request.path.get("session", ""))
    token = meeting_wording.set(number > 0 and number in request.site.sessions.schedule().private)
    try:
        return serve_in_workspace(page, handler, request)
    finally:
        meeting_wording.reset(token)


def _module_off(request: PageRequest, module: str) -> Response:
    """Answer in place of any page of a module that is off."""
    if not may_see(request.site, request.user, MODULES_PAGE):
        return request.render("refused.html", 404, refusal=UserError("profile.ask_office"))
    needs = [name for name in NEEDS[module] if not module_on(name)]
    return render(
        request, "profile/off.html", 404, module=module, needs=needs, returns=not request.form
    )
