"""The middleware stack, and the guard that checks every page against the access table."""

from collections.abc import Mapping, Sequence
from functools import partial
from hashlib import sha256
from hmac import compare_digest
from urllib.parse import quote, urlencode

from starlette.concurrency import run_in_threadpool
from starlette.datastructures import Headers
from starlette.middleware import Middleware
from starlette.requests import HTTPConnection
from starlette.responses import PlainTextResponse, RedirectResponse, Response
from starlette.routing import Route, WebSocketRoute
from starlette.status import WS_1008_POLICY_VIOLATION
from starlette.types import ASGIApp, Receive, Scope, Send
from starlette.websockets import WebSocketClose

from hub.auth import accounts, desks, networks, restores, rights
from hub.auth.audit import duties_before
from hub.auth.policy import policy_of
from hub.auth.service import Door
from hub.auth.sessions import Session
from hub.errors import NotFound, UserError
from hub.meeting.people import Role
from hub.meeting.sitting.presidium import has_handed_over
from hub.web import page_owner
from hub.web.access import (
    ACCOUNT_HOLDERS,
    ANYBODY,
    BEARER_PATHS,
    FILES,
    SCREENS,
    SITTING_PATHS,
    STAFF_DOOR,
    AccessRule,
    is_allowed,
    session_number,
)
from hub.web.denials import audit_denial
from hub.web.own_pages import find_own_page
from hub.web.rendering import error_message, render_page, translate_name, with_cookies
from hub.web.security import BodyLimitMiddleware, SecurityHeadersMiddleware, TrustedOriginMiddleware
from hub.web.unavailable import StorageErrorMiddleware
from hub.web.users import (
    Site,
    User,
    authenticate,
    csrf_token,
    is_needed_today,
    opens_for_leader,
    opens_page,
    page_exists,
    remember_next_path,
    roles_expected,
)

# A desk never switches to another session by itself.
DELETED_SESSION_REDIRECTS = {
    "/desk": "/meetings?door=desk",
    "/tablet": "/tablet",
    "/display": "/display",
}


def redirect_from_deleted(site: Site, path: str, query: Mapping[str, str]) -> str | None:
    """Return the redirect target, or None unless this is a screen of a deleted session."""
    number = session_number(query.get("session", "")) if path in DELETED_SESSION_REDIRECTS else 0
    if not number or number not in site.sessions.schedule().deleted:
        return None
    if path != "/display":
        return DELETED_SESSION_REDIRECTS[path]
    # Keep a display's other parameters: it is unattended.
    params = {key: value for key, value in query.items() if key != "session"}
    if params.get("room") not in site.at_hand().rooms:
        params.pop("room", None)
    return f"{path}?{urlencode(params)}".removesuffix("?")


def build_middleware(
    site: Site,
    uploads: tuple[str, ...] = (),
    fast_routes: Sequence[Route | WebSocketRoute] = (),
    *,
    framing: bool = False,
) -> list[Middleware]:
    """Return the middleware, outermost first.

    `fast_routes` skip the body limit and the guard; they authenticate themselves if they need to.
    With `framing`, the hub's pages may embed each other.
    """
    settings = site.auth.settings
    return [
        Middleware(SecurityHeadersMiddleware, settings=settings, framing=framing),
        Middleware(TrustedOriginMiddleware, settings=settings),
        Middleware(FastRouteMiddleware, routes=fast_routes),
        Middleware(BodyLimitMiddleware, settings=settings, uploads=uploads),
        Middleware(StorageErrorMiddleware, site=site),
        Middleware(GuardMiddleware, site=site),
    ]


class FastRouteMiddleware:
    """Dispatches directly to the routes that a whole hall requests at once on reconnecting."""

    def __init__(self, app: ASGIApp, routes: Sequence[Route | WebSocketRoute]) -> None:
        self._app = app
        self._handlers = {(_SCOPE_TYPES[type(route)], route.path): route.handle for route in routes}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        handler = self._handlers.get((scope["type"], scope.get("path", "")), self._app)
        await handler(scope, receive, send)


_SCOPE_TYPES: dict[type, str] = {Route: "http", WebSocketRoute: "websocket"}
NO_TOKEN = PlainTextResponse("unknown token", 401, {"www-authenticate": "Bearer"})
PASSWORD_PATH = "/account/password"
OPEN_WITH_OLD_PASSWORD = (*SITTING_PATHS, "/account", "/sign-out")
_SIGN_IN_PATHS = {Door.SEAT: "/sign-in", Door.WALL: "/pair", Door.DESK: "/sign-in/staff"}


class GuardMiddleware:
    """Authenticates the request, checks its access rule and stores the user in the scope."""

    def __init__(self, app: ASGIApp, site: Site) -> None:
        self._app = app
        self._site = site

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "websocket":
            await self._guard_socket(scope, receive, send)
            return
        rule = self._site.pages.rule_for(scope["path"]) if scope["type"] == "http" else None
        if scope["type"] != "http" or (rule and rule.allowed is FILES):
            await self._app(scope, receive, send)
            return
        token = _bearer_token(scope) if rule and rule.path in BEARER_PATHS else None
        if token is not None:
            app = (
                self._app
                if token_matches(token, self._site.auth.settings.metrics_token)
                else NO_TOKEN
            )
            await app(scope, receive, send)
            return
        user, response = await run_in_threadpool(
            partial(self._authorize, rule, HTTPConnection(scope))
        )
        if response is not None:
            await response(scope, receive, send)
            return
        scope.setdefault("state", {})["user"] = user
        await self._app(scope, receive, send)

    async def _guard_socket(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Check a WebSocket like a page, but close it instead of redirecting to sign-in."""
        if rule := self._site.pages.rule_for(scope["path"]):
            connection = HTTPConnection(scope)
            user = await run_in_threadpool(
                authenticate, self._site, connection, rule.doors, rule.allowed
            )
            allowed = await run_in_threadpool(
                lambda: user.may(rule.allowed) and not self._is_waiting(rule)
            )
            session = rule.session_in(scope["path"])
            if allowed and user.session and page_exists(self._site, user, rule, session):
                scope.setdefault("state", {})["user"] = user
                await self._app(scope, receive, send)
                return
        await WebSocketClose(WS_1008_POLICY_VIOLATION)(scope, receive, send)

    def _authorize(
        self, rule: AccessRule | None, connection: HTTPConnection
    ) -> tuple[User, Response | None]:
        """Return the user and, if the page must not run, the response to send instead."""
        if rule is None:
            user = authenticate(self._site, connection, (), ANYBODY)
            return user, render_page(self._site, user, "refused.html", 404, refusal=NotFound())
        preferred = [door for door in rule.doors if door == connection.query_params.get("door")]
        candidate_doors = dict.fromkeys((*preferred, *rule.doors))
        session = rule.session_in(connection.scope["path"])
        user = authenticate(self._site, connection, candidate_doors, rule.allowed, session)
        if user.session is None and rule.doors == STAFF_DOOR:
            user = self._leader_with_pin(rule, connection, session) or user
        try:
            page_owner.check_owner(self._site, user, connection.headers.get(page_owner.HEADER, ""))
        except UserError as other_person:
            message = error_message(user.language, other_person)
            # Also in a header, because the answer to a form's check has no body.
            return user, PlainTextResponse(message, 409, {"x-form-refusal": quote(message)})
        # Before the roles are checked: they may have gone with the session.
        if user.session and (
            target := redirect_from_deleted(self._site, rule.path, connection.query_params)
        ):
            return user, with_cookies(self._site, user, RedirectResponse(target, 303))
        if user.may(rule.allowed, session):
            if self._must_change_password(rule, user):
                return user, with_cookies(self._site, user, RedirectResponse(PASSWORD_PATH, 303))
            if self._is_waiting(rule):
                return user, self._ask_to_wait(user, connection)
            if page_exists(self._site, user, rule, session):
                return user, self._answer_form_check(user, connection)
            # As a handler answers for a number that no session has.
            error: UserError = NotFound()
            return user, render_page(self._site, user, "refused.html", 404, refusal=error)
        if target := self._own_page(rule, user, connection):
            return user, with_cookies(self._site, user, RedirectResponse(target, 303))
        if user.session is None:
            return user, self._redirect_to_sign_in(rule, user, connection)
        audit_denial(self._site, user)
        has_no_page = self._has_no_page(user, user.session.person)
        has_no_rights = has_no_page or (
            rights.grants_posts(user.session) and not user.may(ACCOUNT_HOLDERS)
        )
        error = UserError("doors.no_rights" if has_no_rights else "doors.not_allowed")
        if user.session.door is Door.SEAT or not (user.roles or user.posts()):
            error = self._site.leaver_refusal(user.session.person) or error
        error = self._removed_duty(rule, user, user.session) or error
        if not user.roles and has_handed_over(self._site.council_session(), user.session.person):
            error = UserError("doors.handed_over")
        if self._site.is_suspended(user.session.person):
            error = UserError("doors.suspended")
        if self._is_administrator_outside(user):
            error = UserError("doors.admin_network", address=user.address)
        values = {"refusal": error, "has_no_page": has_no_page}
        page = render_page(self._site, user, "refused.html", 403, **values)
        # A script would take a bare 403 for an ended sign-in.
        page.headers["x-form-refusal"] = quote(error_message(user.language, error))
        return user, page

    def _removed_duty(self, rule: AccessRule, user: User, session: Session) -> UserError | None:
        """Return the refusal for somebody who lost the page's duty while they were signed in."""
        auth = self._site.auth
        lost = duties_before(auth, session.person, session.created_at)
        lost -= accounts.standing_roles(auth, session.person) if lost else set()
        needed = [
            role for role in Role if role in lost and is_allowed(frozenset({role}), rule.allowed)
        ]
        names = ", ".join(translate_name(user.language, "role", role) for role in needed)
        return UserError("doors.duty_removed", duties=names) if needed else None

    def _is_waiting(self, rule: AccessRule) -> bool:
        site = self._site
        return site.pages.waits_after_restore(rule) and restores.is_waiting(site.auth.engine)

    def _ask_to_wait(self, user: User, connection: HTTPConnection) -> Response:
        """Lead an administrator to the accounts of a restored record, and tell others to wait."""
        if Role.ADMINISTRATOR in user.roles and connection.scope["method"] == "GET":
            return with_cookies(self._site, user, RedirectResponse(restores.REVIEW_PATH, 303))
        screens = SCREENS["desk"] | SCREENS["tablet"]
        has_meetings = any(roles & screens for roles in user.roles_by_session().values())
        return render_page(self._site, user, "restored.html", 503, has_meetings=has_meetings)

    def _has_no_page(self, user: User, person: str) -> bool:
        """Return whether somebody has no role and no post, however they sign in."""
        has_role = user.roles or any(user.roles_by_session().values())
        return not (has_role or roles_expected(self._site, person) or self._site.posts_of(person))

    def _must_change_password(self, rule: AccessRule, user: User) -> bool:
        """Judge the password's age as at sign-in, so that it never interrupts work."""
        auth, session = self._site.auth, user.session
        policy = policy_of(auth.settings)
        if session is None or not (policy.password_days or policy.admin_password_days):
            return False
        if rule.allowed is ANYBODY or rule.path.startswith(OPEN_WITH_OLD_PASSWORD):
            return False
        return (
            rights.grants_posts(session)
            and not session.by_sso
            and accounts.has_expired_password(auth, session.person, session.created_at)
            and not is_needed_today(self._site, session.person, on_screen=session.on_screen)
        )

    def _is_administrator_outside(self, user: User) -> bool:
        auth = self._site.auth
        return (
            user.session is not None
            and not networks.may_administer(auth.settings, user.address)
            and Role.ADMINISTRATOR in accounts.standing_roles(auth, user.session.person)
        )

    def _answer_form_check(self, user: User, connection: HTTPConnection) -> Response | None:
        """Tell a script that its form may be sent here, with which token and up to what size."""
        if connection.scope["method"] != "HEAD" or "x-form-check" not in connection.headers:
            return None
        headers = {
            "x-form-token": csrf_token(self._site, user),
            "x-form-bytes": str(connection.scope["body_limit"]),
        }
        return with_cookies(self._site, user, Response(status_code=204, headers=headers))

    def _leader_with_pin(
        self, rule: AccessRule, connection: HTTPConnection, session: int
    ) -> User | None:
        """Return who leads the requested body's meeting, though signed in only as a delegate."""
        if rule.path == "/desk":
            session = session_number(connection.query_params.get("session", ""))
        user = authenticate(self._site, connection, (Door.DESK, Door.SEAT), ANYBODY)
        return user if opens_for_leader(self._site, user, rule, session) else None

    def _own_page(self, rule: AccessRule, user: User, connection: HTTPConnection) -> str | None:
        """Return the user's own page for a refused address, as one in a notice or a mail."""
        if user.session is None and rule.doors == STAFF_DOOR and opens_page(connection):
            user = authenticate(self._site, connection, (Door.SEAT,), ANYBODY)
        is_read = connection.scope["method"] in ("GET", "HEAD")
        return find_own_page(self._site, user) if is_read else None

    def _redirect_to_sign_in(
        self, rule: AccessRule, user: User, connection: HTTPConnection
    ) -> Response:
        headers = Headers(scope=connection.scope)
        if headers.get("sec-fetch-site") == "cross-site" and connection.scope["method"] == "GET":
            # Cross-site links omit our SameSite cookies, so reload from our own origin.
            user.cookies.clear()  # a new device cookie would replace the one that was not sent
            return render_page(self._site, user, "again.html", 200)
        door = next(door for door in _SIGN_IN_PATHS if door in rule.doors)
        if rule.path == "/desk" and user.visit.device in desks.list_desks(self._site.auth):
            door = Door.SEAT  # the page for card and PIN
        if connection.scope["method"] == "GET":
            remember_next_path(self._site, user)
        return with_cookies(self._site, user, RedirectResponse(_SIGN_IN_PATHS[door], 303))


def _bearer_token(scope: Scope) -> str | None:
    """Return the request's bearer token, if any."""
    scheme, _, token = Headers(scope=scope).get("authorization", "").partition(" ")
    return token if scheme.lower() == "bearer" else None


def token_matches(given: str, expected: str) -> bool:
    """Compare tokens in constant time. An empty expected token matches nothing."""
    digests = (sha256(token.encode()).digest() for token in (given, expected))
    return compare_digest(*digests) and expected != ""
