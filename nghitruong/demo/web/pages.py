"""The start page, the three screens side by side, and the ways into roles and tasks."""

from collections.abc import Callable
from contextlib import suppress
from functools import cache, partial
from http import HTTPStatus
from threading import Lock
from urllib.parse import urlencode, urlsplit

from jinja2 import ChoiceLoader, Environment, PackageLoader
from starlette.requests import Request
from starlette.responses import HTMLResponse, JSONResponse, Response
from starlette.routing import Route

from db.engine import write
from hub.addresses import LOOPBACK
from hub.auth import links, rights, sessions, sign_in
from hub.auth.service import AuthService, Door
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.base import HALL
from hub.settings import Settings
from hub.web import desks, users
from hub.web.bundle import bundle_dir
from hub.web.guard import token_matches
from hub.web.links import qr_data_uri
from hub.web.rendering import create_environment, render_to_string, with_cookies
from hub.web.requests import Endpoint, PageRequest, build_request, get_endpoint, post_endpoint
from nghitruong.demo.links import DemoLinks, current_links
from nghitruong.demo.web.arrival import Arrival
from nghitruong.demo.web.debate import Debate
from nghitruong.demo.web.guided_vote import GuidedVote, Step
from nghitruong.demo.web.tasks import TASKS, preparation
from office.kit.rendering import static_url

START, VOTE, OPENING = "/demo", "/demo/vote", "/demo/opening"
AWAITED = {"desk": "/desk", "tablet": "/tablet", "vote": VOTE}  # what the opening page leads to
COOKIE_SECONDS = 30 * 24 * 3600
MAIN_ROLES = ("chair", "delegate", "display", "secretary", "clerk", "home")
OFFICE_ROLES = ("clerk", "committee", "official", "commune", "administrator")
OTHER_ROLES = {
    "hall": ("counter", "chair_tablet"),
    "office": tuple(role for role in OFFICE_ROLES if role not in MAIN_ROLES),
    "remote": ("remote", "operator", "observer", "technician"),
}
NEEDS_FRESH_START = ("session_closed", "no_sitting_open", "no_demonstration")


def is_local(settings: Settings) -> bool:
    """Say whether only this machine reaches the hub, directly or through a proxy."""
    return {settings.host, *settings.allowed_origins.names} <= set(LOOPBACK)


def access_token(auth: AuthService) -> str:
    """Return the start page's token. It is the same at every start from one data folder."""
    return auth.key.digest("demo start page", b"").hex()[:32]


def start_address(auth: AuthService) -> str:
    query = "" if is_local(auth.settings) else f"?token={access_token(auth)}"
    return f"{auth.settings.public_origins[0]}{START}{query}"


class DemoPages:
    """Whoever gets to these pages can sign in as anybody, so a network needs the token."""

    def __init__(self, ways: DemoLinks, arrival: Arrival) -> None:
        self._arrival = arrival
        self._ways = ways
        self._links = {way.role: way.sign_in for way in reversed(ways.people)}  # each role's first
        self._links["display"] = ways.displays[0].url
        self._voting = Lock()  # a double click opens one vote

    def routes(self) -> list[Route]:
        pages = [
            ("GET", START, get_endpoint(self._start)),
            ("GET", f"{OPENING}/{{screen}}", get_endpoint(self._opening)),
            ("POST", f"{START}/roles/{{role}}", self._card(self._enter_role)),
            ("POST", f"{START}/tasks/{{task}}", self._card(self._enter_task)),
            ("GET", f"{START}/tasks/{{task}}", get_endpoint(_open_task)),
            ("POST", VOTE, self._card(self._start_vote)),
            ("GET", VOTE, get_endpoint(self._screens)),
            ("POST", f"{VOTE}/step", post_endpoint(self._step)),
        ]
        return [Route(path, _with_token(page), methods=[method]) for method, path, page in pages]

    def _card(self, handler: Callable[[PageRequest], Response]) -> Endpoint:
        """Return a card's endpoint. Whoever takes a card has left the seat that they had."""
        endpoint = post_endpoint(handler)

        async def take(request: Request) -> Response:
            response = await endpoint(request)
            if response.status_code == HTTPStatus.SEE_OTHER:
                self._arrival.leave_seats(build_request(request).user.address)
            return response

        return take

    def _lead_to(self, request: PageRequest, path: str) -> Response:
        """Redirect to a screen, by way of the opening page while the hall is not ready."""
        screen = next((name for name, awaited in AWAITED.items() if awaited == path), None)
        waits = screen and self._arrival.must_wait(for_draft=screen == "tablet")
        return request.redirect(f"{OPENING}/{screen}" if waits else path)

    def _opening(self, request: PageRequest) -> Response:
        screen = request.path["screen"]
        if screen not in AWAITED:
            return _not_found(request)
        if self._arrival.must_wait(for_draft=screen == "tablet"):
            return _show(request, "opening", 202, percent=self._arrival.percent_waited())
        return request.redirect(AWAITED[screen])

    def _start(self, request: PageRequest) -> Response:
        settings = request.site.auth.settings
        ways = current_links(settings, self._ways)
        # Not the first delegate: ballots count from one device, and that one is in this browser.
        tablets = [way for way in ways.people if way.role == "delegate"][1:]

        def on_portal(path: str) -> str:
            query = urlencode({"language": request.user.language, "back": path})
            return f"{ways.portal}/choose?{query}"

        return _show(
            request,
            "start",
            tasks=[name for name in TASKS if self._offers(request, name)],
            main_roles=[role for role in MAIN_ROLES if role in self._links],
            groups={
                name: [role for role in roles if role in self._links]
                for name, roles in OTHER_ROLES.items()
            },
            ways=ways,
            tablets=[] if is_local(settings) else tablets,
            qr_code=qr_data_uri,
            on_portal=on_portal,
        )

    def _offers(self, request: PageRequest, task: str) -> bool:
        lacks_media = task == "video" and request.site.auth.settings.media == "off"
        return task in TASKS and TASKS[task].role in self._links and not lacks_media

    def _enter_role(self, request: PageRequest) -> Response:
        role = request.path["role"]
        if role not in self._links:
            return _not_found(request)
        if role not in OFFICE_ROLES:
            with self._voting, suppress(UserError):  # a real session is left alone
                Debate(self._vote(request)).resume(keep_remote_speaker=role == "display")
        self._sign_in(request, role)
        if rights.is_only_room_operator(
            request.user.roles
        ):  # or the tablet would stay the delegate's
            users.clear_session_cookie(request.site, request.user, Door.SEAT)
        return self._lead_to(
            request, "/office" if role in OFFICE_ROLES else desks.home_path(request)
        )

    def _enter_task(self, request: PageRequest) -> Response:
        name = request.path["task"]
        if not self._offers(request, name):
            return _not_found(request)
        task = TASKS[name]
        with self._voting:
            if name == "video":
                Debate(self._vote(request)).call_remote_speaker()
            elif task.role == "delegate":  # a vote would cover the document
                with suppress(UserError):
                    self._vote(request).finish_any()
                Debate(self._vote(request)).resume()
        self._sign_in(request, task.role)
        return request.redirect(request.user.path)

    def _start_vote(self, request: PageRequest) -> Response:
        try:
            with self._voting:
                self._vote(request).start()
        except UserError as error:
            over = error.reason in NEEDS_FRESH_START
            return _show(request, "no_vote", 409, refusal=error, over=over)
        return self._lead_to(request, VOTE)

    def _screens(self, request: PageRequest) -> Response:
        """Sign in at every load: another card may have replaced the cookies since the last."""
        auth, chair = request.site.auth, request.site.at_hand().rooms[HALL].presiding or ""
        with write(auth.engine) as connection:  # the chair may have changed since the start
            desk = sign_in.by_link(
                connection, auth, chair, Door.DESK, request.user.visit, request.now
            )
        auth.notify_revoked(list(desk.replaced))
        users.set_session_cookie(request.site, request.user, desk)
        signed_in = {role: self._sign_in(request, role) for role in ("display", "delegate")}
        signed_in["chair"] = desk.session.id
        request.user.session = None  # the forms belong to the browser, and outlast these sign-ins
        vote = self._vote(request)
        step, subject = vote.step(), vote.subject()
        return _show(request, "vote", signed_in=signed_in, steps=Step, step=step, subject=subject)

    def _step(self, request: PageRequest) -> Response:
        living = sessions.active_sessions(request.site.auth, request.now)
        others = {request.form.get("chair"), request.form.get("display")}
        if request.form.get("delegate") not in living.latest or not others <= living.all:
            return JSONResponse(Step.SIGNED_OUT)
        with self._voting:
            vote = self._vote(request)
            vote.advance()
            return JSONResponse(vote.step())

    def _vote(self, request: PageRequest) -> GuidedVote:
        if not request.site.at_hand().demonstration:  # a real session was imported into this folder
            raise UserError("no_demonstration")
        delegate = links.look_up(request.site.auth, self._link_token("delegate"), request.now)
        return GuidedVote(request.site, delegate.person)

    def _sign_in(self, request: PageRequest, role: str) -> str:
        """Use a role's link in this browser; return the id of the new session."""
        entered = links.redeem(
            request.site.auth, self._link_token(role), request.user.visit, request.now
        )
        users.set_session_cookie(request.site, request.user, entered)
        return entered.session.id

    def _link_token(self, role: str) -> str:
        return urlsplit(self._links[role]).path.removeprefix("/in/")


def _open_task(request: PageRequest) -> Response:
    """Lead to the task, or say that it is still being prepared or is all done."""
    task = TASKS.get(request.path["task"])
    if task is None:
        return _not_found(request)
    with request.site.office.connect() as connection:
        active, percent = preparation(connection)
        page = task.find(connection)
    if page:
        return request.redirect(page)
    waiting = task.made_by in active
    values = {"name": request.path["task"], "task": task, "waiting": waiting, "percent": percent}
    return _show(request, "task", 202 if waiting else 200, **values)


def _with_token(endpoint: Endpoint) -> Endpoint:
    """On a network, require the token from the printed address; a cookie then remembers it."""

    async def checked(request: Request) -> Response:
        page_request = build_request(request)
        name, token = (
            users.cookie_name(page_request.site, "demo"),
            access_token(page_request.site.auth),
        )
        if not (
            is_local(page_request.site.auth.settings)
            or token_matches(request.cookies.get(name, ""), token)
        ):
            if not token_matches(page_request.query.get("token", ""), token):
                return page_request.render(
                    "refused.html", 403, refusal=UserError("demo.token_needed")
                )
            page_request.user.cookies.append(
                users.Cookie(name=name, value=token, seconds=COOKIE_SECONDS)
            )
        return await endpoint(request)

    return checked


def _not_found(request: PageRequest) -> Response:
    return request.render("refused.html", 404, refusal=NotFound())


def _show(request: PageRequest, template: str, status: int = 200, **values: object) -> Response:
    second = "en" if request.user.language == "vi" else "vi"
    values |= {"second_language": second, "translated": partial(text, second)}
    values |= {"bundled": _bundled, "fonts": static_url("bundle/letters.css")}
    html = render_to_string(
        _templates(), f"demo/{template}.html", request.site, request.user, **values
    )
    return with_cookies(request.site, request.user, HTMLResponse(html, status))


def _bundled(extension: str) -> str:
    return f"/static/hub/{next(bundle_dir('hub').glob(f'demo-*.{extension}')).name}"


@cache
def _templates() -> Environment:
    return create_environment(
        ChoiceLoader([PackageLoader("nghitruong.demo.web"), PackageLoader("hub.web")])
    )
