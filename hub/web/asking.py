"""What a page of the doors gets and gives: a form that was checked, an answer or a refusal."""

from collections.abc import Awaitable, Callable
from datetime import date
from typing import cast

from msgspec import Struct, structs
from starlette.concurrency import run_in_threadpool
from starlette.datastructures import FormData
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response

from hub.auth.audit import By
from hub.auth.sessions import Session
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.web.rendering import dressed, page
from hub.web.sessions import StillOpening
from hub.web.visit import Here, Site, check_form

FIELDS = 40
FILES = 100
# Refusals after which a programme must wait and not try again; people are told by the page.
WAIT = frozenset(
    f"doors.{reason}" for reason in ("too_many", "device_locked", "account_guarded", "busy")
)


class Upload(Struct, frozen=True):
    """A file that came with a form."""

    name: str
    content: bytes


class Ask(Struct, frozen=True, kw_only=True):
    """One request for a page: who asks, what the address and the form say.

    `ticked` holds all values of fields that a form may send more than once.
    """

    site: Site
    here: Here
    now: int
    path: dict[str, str]
    query: dict[str, str]
    form: dict[str, str] = {}
    ticked: dict[str, list[str]] = {}
    uploads: tuple[Upload, ...] = ()

    @property
    def upload(self) -> Upload | None:
        """The file of a form that takes one."""
        return self.uploads[0] if self.uploads else None

    @property
    def session(self) -> Session:
        """The session of a page that the table keeps for people signed in."""
        if self.here.session is None:
            raise Refused("doors.not_allowed")
        return self.here.session

    @property
    def by(self) -> By:
        """Who does what the form asks for."""
        return By(self.session.person, self.here.address)

    @property
    def origin(self) -> str:
        """Where links lead: as the settings say, never as the request claims."""
        return self.site.doors.settings.public_origins[0]

    @property
    def today(self) -> date:
        """The day in the hall."""
        return hall_time(self.now).date()

    def show(self, template: str, status: int = 200, **values: object) -> Response:
        """Answer with a page; 429 where it refuses what was tried too often."""
        refusal = values.get("refusal")
        if isinstance(refusal, Refused) and refusal.reason in WAIT:
            status = 429
        return page(self.site, self.here, template, status, **values)

    def go(self, path: str) -> Response:
        """Answer with a way to another page of this house."""
        return dressed(self.site, self.here, RedirectResponse(path, 303))


Endpoint = Callable[[Request], Awaitable[Response]]


def shown(handler: Callable[[Ask], Response]) -> Endpoint:
    """Return the endpoint of a page that only shows something."""

    async def endpoint(request: Request) -> Response:
        return await run_in_threadpool(_answer, handler, ask_of(request))

    return endpoint


def posted(
    handler: Callable[[Ask], Response], fields: int = FIELDS, *, file: bool = False
) -> Endpoint:
    """Return the endpoint of a form; one not shown by this hub to this browser is refused."""

    async def endpoint(request: Request) -> Response:
        site = cast("Site", request.app.state.site)
        settings = site.doors.settings
        files, size = (FILES, settings.upload_limit) if file else (0, settings.body_limit)
        async with request.form(max_files=files, max_fields=fields, max_part_size=size) as sent:
            ask = structs.replace(ask_of(request), **await filled_in(sent))
        return await run_in_threadpool(_answer_form, handler, ask)

    return endpoint


async def filled_in(sent: FormData) -> dict[str, object]:
    form: dict[str, str] = {}
    ticked: dict[str, list[str]] = {}
    uploads: list[Upload] = []
    for name, value in sent.multi_items():
        if isinstance(value, str):
            form[name] = value
            ticked.setdefault(name, []).append(value)
        else:
            uploads.append(Upload(value.filename or "", await value.read()))
    return {"form": form, "ticked": ticked, "uploads": tuple(uploads)}


def ask_of(request: Request) -> Ask:
    site = cast("Site", request.app.state.site)
    here = cast("Here", request.state.here)
    path = {name: str(value) for name, value in request.path_params.items()}
    query = dict(request.query_params)
    return Ask(site=site, here=here, now=site.now(), path=path, query=query)


def _answer_form(handler: Callable[[Ask], Response], ask: Ask) -> Response:
    try:
        check_form(ask.site, ask.here, ask.form.get("token", ""))
    except Refused as refusal:
        return ask.show("refused.html", 400, refusal=refusal)
    return _answer(handler, ask)


def _answer(handler: Callable[[Ask], Response], ask: Ask) -> Response:
    """Run a page; a refusal it does not show in its own form gets a page of its own."""
    try:
        return handler(ask)
    except StillOpening as opening:
        if ask.form:  # it can't be sent again by itself
            return ask.show("refused.html", 503, refusal=opening)
        return ask.show("opening.html", 202, opening=opening)
    except Refused as refusal:
        return ask.show("refused.html", 400, refusal=refusal)
