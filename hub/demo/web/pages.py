"""The start page, the three screens side by side, and the ways into roles and tasks."""

from functools import cache, partial
from threading import Lock
from urllib.parse import urlencode, urlsplit

from jinja2 import ChoiceLoader, Environment, PackageLoader
from starlette.requests import Request
from starlette.responses import HTMLResponse, JSONResponse, Response
from starlette.routing import Route

from db.engine import write
from hub.addresses import LOOPBACK
from hub.auth import links, rights, sessions, sign_in
from hub.auth.doors import Door, Doors
from hub.catalogue import text
from hub.demo.ways import Ways, current_ways
from hub.demo.web.guided_vote import GuidedVote, Step
from hub.demo.web.tasks import TASKS, preparation
from hub.meeting.base import HALL, Refused
from hub.settings import Settings
from hub.web import desks, visit
from hub.web.asking import Ask, Endpoint, ask_of, posted, shown
from hub.web.bundle import folder_of
from hub.web.guard import fits
from hub.web.links import picture
from hub.web.rendering import drawn, dressed, environment
from office.kit.rendering import versioned

START, VOTE = "/demo", "/demo/vote"
COOKIE_SECONDS = 30 * 24 * 3600
ROLE_GROUPS = {
    "hall": ("chair", "delegate", "display", "secretary", "counter"),
    "office": ("clerk", "committee", "official", "commune", "administrator"),
    "remote": ("home", "remote", "operator", "observer", "technician"),
}
NEEDS_FRESH_START = ("session_closed", "no_sitting_open")


def is_local(settings: Settings) -> bool:
    """Say whether only this machine reaches the hub, directly or through a proxy."""
    return {settings.host, *settings.reached.names} <= set(LOOPBACK)


def access_token(doors: Doors) -> str:
    """Return the start page's token. It is the same at every start from one data folder."""
    return doors.key.digest("demo start page", b"").hex()[:32]


def start_address(doors: Doors) -> str:
    query = "" if is_local(doors.settings) else f"?token={access_token(doors)}"
    return f"{doors.settings.public_origins[0]}{START}{query}"


class DemoPages:
    """Whoever gets to these pages can sign in as anybody, so a network needs the token."""

    def __init__(self, ways: Ways) -> None:
        self._ways = ways
        self._links = {way.role: way.sign_in for way in reversed(ways.people)}  # each role's first
        self._links["display"] = ways.displays[0].url
        self._voting = Lock()  # a double click opens one vote

    def routes(self) -> list[Route]:
        pages = [
            ("GET", START, self._start),
            ("POST", f"{START}/roles/{{role}}", self._enter_role),
            ("POST", f"{START}/tasks/{{task}}", self._enter_task),
            ("GET", f"{START}/tasks/{{task}}", _open_task),
            ("POST", VOTE, self._start_vote),
            ("GET", VOTE, self._screens),
            ("POST", f"{VOTE}/step", self._step),
        ]
        return [
            Route(path, _with_token((shown if method == "GET" else posted)(page)), methods=[method])
            for method, path, page in pages
        ]

    def _start(self, ask: Ask) -> Response:
        settings = ask.site.doors.settings
        ways = current_ways(settings, self._ways)
        # Not the first delegate: ballots count from one device, and that one is in this browser.
        tablets = [way for way in ways.people if way.role == "delegate"][1:]

        def on_portal(path: str) -> str:
            query = urlencode({"language": ask.here.language, "back": path})
            return f"{ways.portal}/choose?{query}"

        return _show(
            ask,
            "start",
            tasks=[name for name, task in TASKS.items() if task.role in self._links],
            groups={
                name: [role for role in roles if role in self._links]
                for name, roles in ROLE_GROUPS.items()
            },
            ways=ways,
            tablets=[] if is_local(settings) else tablets,
            qr_code=picture,
            on_portal=on_portal,
        )

    def _enter_role(self, ask: Ask) -> Response:
        role = ask.path["role"]
        if role not in self._links:
            return _not_found(ask)
        self._sign_in(ask, role)
        if rights.only_operates(ask.here.roles):  # or the tablet would stay the delegate's
            visit.left(ask.site, ask.here, Door.SEAT)
        return ask.go("/office" if role in ROLE_GROUPS["office"] else desks.own_page(ask))

    def _enter_task(self, ask: Ask) -> Response:
        task = TASKS.get(ask.path["task"])
        if task is None or task.role not in self._links:
            return _not_found(ask)
        if task.role == "delegate":  # a vote would cover the document
            with self._voting:
                self._vote(ask).finish()
        self._sign_in(ask, task.role)
        return ask.go(ask.here.path)

    def _start_vote(self, ask: Ask) -> Response:
        try:
            with self._voting:
                self._vote(ask).start()
        except Refused as refusal:
            over = refusal.reason in NEEDS_FRESH_START
            return _show(ask, "no_vote", 409, refusal=refusal, over=over)
        return ask.go(VOTE)

    def _screens(self, ask: Ask) -> Response:
        """Sign in at every load: another card may have replaced the cookies since the last."""
        doors, chair = ask.site.doors, ask.site.at_hand().rooms[HALL].presiding or ""
        with write(doors.engine) as connection:  # the chair may have changed since the start
            desk = sign_in.enter_by_link(
                connection, doors, chair, Door.DESK, ask.here.visit, ask.now
            )
        doors.tell_revoked(list(desk.replaced))
        visit.entered(ask.site, ask.here, desk)
        signed_in = {role: self._sign_in(ask, role) for role in ("display", "delegate")}
        signed_in["chair"] = desk.session.id
        ask.here.session = None  # the forms belong to the browser, and outlast these sign-ins
        return _show(ask, "vote", signed_in=signed_in, steps=Step, step=self._vote(ask).step())

    def _step(self, ask: Ask) -> Response:
        living = sessions.living(ask.site.doors, ask.now)
        others = {ask.form.get("chair"), ask.form.get("display")}
        if ask.form.get("delegate") not in living.latest or not others <= living.all:
            return JSONResponse(Step.SIGNED_OUT)
        with self._voting:
            vote = self._vote(ask)
            vote.advance()
            return JSONResponse(vote.step())

    def _vote(self, ask: Ask) -> GuidedVote:
        if not ask.site.at_hand().demonstration:  # a real session was imported into this folder
            raise Refused("no_demonstration")
        delegate = links.opened(ask.site.doors, self._link_token("delegate"), ask.now)
        return GuidedVote(ask.site, delegate.person)

    def _sign_in(self, ask: Ask, role: str) -> str:
        """Use a role's link in this browser; return the id of the new session."""
        entered = links.enter(ask.site.doors, self._link_token(role), ask.here.visit, ask.now)
        visit.entered(ask.site, ask.here, entered)
        return entered.session.id

    def _link_token(self, role: str) -> str:
        return urlsplit(self._links[role]).path.removeprefix("/in/")


def _open_task(ask: Ask) -> Response:
    """Lead to the task, or say that it is still being prepared or is all done."""
    task = TASKS.get(ask.path["task"])
    if task is None:
        return _not_found(ask)
    with ask.site.office.connect() as connection:
        active, percent = preparation(connection)
        page = task.find(connection)
    if page:
        return ask.go(page)
    waiting = task.made_by in active
    values = {"name": ask.path["task"], "task": task, "waiting": waiting, "percent": percent}
    return _show(ask, "task", 202 if waiting else 200, **values)


def _with_token(endpoint: Endpoint) -> Endpoint:
    """On a network, require the token from the printed address; a cookie then remembers it."""

    async def checked(request: Request) -> Response:
        ask = ask_of(request)
        name, token = visit.cookie_name(ask.site, "demo"), access_token(ask.site.doors)
        if not (is_local(ask.site.doors.settings) or fits(request.cookies.get(name, ""), token)):
            if not fits(ask.query.get("token", ""), token):
                return ask.show("refused.html", 403, refusal=Refused("demo.token_needed"))
            ask.here.cookies.append(visit.Cookie(name=name, value=token, seconds=COOKIE_SECONDS))
        return await endpoint(request)

    return checked


def _not_found(ask: Ask) -> Response:
    return ask.show("refused.html", 404, refusal=Refused("doors.no_page"))


def _show(ask: Ask, template: str, status: int = 200, **values: object) -> Response:
    second = "en" if ask.here.language == "vi" else "vi"
    values |= {"second_language": second, "translated": partial(text, second)}
    values |= {"bundled": _bundled, "fonts": versioned("bundle/letters.css")}
    html = drawn(_templates(), f"demo/{template}.html", ask.site, ask.here, **values)
    return dressed(ask.site, ask.here, HTMLResponse(html, status))


def _bundled(extension: str) -> str:
    return f"/static/hub/{next(folder_of('hub').glob(f'demo-*.{extension}')).name}"


@cache
def _templates() -> Environment:
    return environment(ChoiceLoader([PackageLoader("hub.demo.web"), PackageLoader("hub.web")]))
