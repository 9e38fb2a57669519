"""`PageRequest`, and adapters that turn page handlers into Starlette endpoints."""

from collections.abc import Awaitable, Callable
from datetime import date
from typing import cast

from msgspec import Struct, structs
from sqlalchemy import Connection
from starlette.concurrency import run_in_threadpool
from starlette.datastructures import FormData
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response

from db.reader import read_connection
from hub.auth.audit import ActingUser
from hub.auth.sessions import Session
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.denials import audit_denial
from hub.web.page_owner import check_form_token
from hub.web.rendering import render_page, with_cookies
from hub.web.sessions import SessionLoading
from hub.web.users import Site, User

MAX_FIELDS = 40
MAX_FILES = 100
# Errors that are answered with 429, so that scripts back off.
RATE_LIMIT_REASONS = frozenset(
    f"doors.{reason}" for reason in ("too_many", "device_locked", "account_guarded", "busy")
)


class Upload(Struct, frozen=True):
    """An uploaded file."""

    name: str
    content: bytes


class PageRequest(Struct, frozen=True, kw_only=True):
    """What a page handler receives: the user, path and query parameters, and the parsed form.

    `form` holds each field's last value. Repeated fields are also available as lists.
    """

    site: Site
    user: User
    now: int
    path: dict[str, str]
    query: dict[str, str]
    form: dict[str, str] = {}
    form_lists: dict[str, list[str]] = {}
    uploads: tuple[Upload, ...] = ()
    form_opened: int = 0  # when the page with the submitted form was made, if known

    @property
    def upload(self) -> Upload | None:
        """The first uploaded file, if any."""
        return self.uploads[0] if self.uploads else None

    @property
    def session(self) -> Session:
        """The sign-in session. Raises UserError for an anonymous user."""
        if self.user.session is None:
            raise UserError("doors.not_allowed")
        return self.user.session

    @property
    def acting_user(self) -> ActingUser:
        """The user and their address, for the audit and change logs."""
        return ActingUser(self.session.person, self.user.address)

    @property
    def origin(self) -> str:
        """The origin for absolute links. It comes from the settings, never from the request."""
        return self.site.auth.settings.public_origins[0]

    @property
    def db(self) -> Connection:
        """The request's connection for reading the office's database."""
        return read_connection(self.site.office)

    @property
    def today(self) -> date:
        """Today's date in the hall's time zone."""
        return localtime(self.now).date()

    def render(self, template: str, status: int = 200, **values: object) -> Response:
        """Render one of the hub's own templates. A rate limit gives 429; a denial is audited."""
        error = values.get("refusal")
        if isinstance(error, UserError) and error.reason in RATE_LIMIT_REASONS:
            status = 429
        if isinstance(error, UserError) and error.reason == "doors.not_allowed":
            audit_denial(self.site, self.user)
        return render_page(self.site, self.user, template, status, **values)

    def redirect(self, path: str) -> Response:
        """Redirect to `path` with a 303."""
        return with_cookies(self.site, self.user, RedirectResponse(path, 303))


Endpoint = Callable[[Request], Awaitable[Response]]


def get_endpoint(handler: Callable[[PageRequest], Response]) -> Endpoint:
    """Return a GET endpoint that runs `handler` in a thread."""

    async def endpoint(request: Request) -> Response:
        return await run_in_threadpool(_handle, handler, build_request(request))

    return endpoint


def post_endpoint(
    handler: Callable[[PageRequest], Response], fields: int = MAX_FIELDS, *, file: bool = False
) -> Endpoint:
    """Return a POST endpoint that checks the CSRF token and runs `handler` in a thread."""

    async def endpoint(request: Request) -> Response:
        site = cast("Site", request.app.state.site)
        settings = site.auth.settings
        files, size = (MAX_FILES, settings.upload_limit) if file else (0, settings.body_limit)
        async with request.form(
            max_files=files, max_fields=fields, max_part_size=size
        ) as form_data:
            page_request = structs.replace(build_request(request), **await parse_form(form_data))
        return await run_in_threadpool(_handle_form, handler, page_request)

    return endpoint


async def parse_form(form_data: FormData) -> dict[str, object]:
    form: dict[str, str] = {}
    lists: dict[str, list[str]] = {}
    uploads: list[Upload] = []
    for name, value in form_data.multi_items():
        if isinstance(value, str):
            form[name] = value
            lists.setdefault(name, []).append(value)
        else:
            uploads.append(Upload(value.filename or "", await value.read()))
    return {"form": form, "form_lists": lists, "uploads": tuple(uploads)}


def build_request(request: Request) -> PageRequest:
    site = cast("Site", request.app.state.site)
    user = cast("User", request.state.user)
    path = {name: str(value) for name, value in request.path_params.items()}
    query = dict(request.query_params)
    return PageRequest(site=site, user=user, now=site.now(), path=path, query=query)


def _handle_form(handler: Callable[[PageRequest], Response], request: PageRequest) -> Response:
    try:
        check_form_token(request.site, request.user, request.form.get("token", ""))
    except UserError as error:
        return request.render("refused.html", 400, refusal=error)
    return _handle(handler, request)


def _handle(handler: Callable[[PageRequest], Response], request: PageRequest) -> Response:
    """Call a handler, and render an error page for any UserError it raises."""
    try:
        return handler(request)
    except SessionLoading as opening:
        if request.form:  # a POST cannot be retried automatically
            return request.render("refused.html", 503, refusal=opening)
        return request.render("opening.html", 202, opening=opening)
    except UserError as error:
        return request.render("refused.html", error_status(error), refusal=error)


def error_status(error: UserError) -> int:
    """Return the HTTP status of a refusal. A hidden row answers exactly as a missing one."""
    if isinstance(error, SessionLoading):
        return 503
    return 404 if isinstance(error, NotFound) else 400
