"""Identify a request's user from its cookies: device, sign-in session, roles and language."""

import re
from collections.abc import Callable, Collection
from datetime import date
from functools import cache

from msgspec import Struct, field, structs
from sqlalchemy import Engine
from starlette.requests import HTTPConnection

from hub.auth import accounts, exemptions, forms, idle, networks, offline_keys, rights, sessions
from hub.auth.devices import new_cookie
from hub.auth.keys import token_digest
from hub.auth.lockout import Lock
from hub.auth.policy import policy_of
from hub.auth.posts import DELEGATION_POSTS, POST_HOLDERS, Post, PostRole
from hub.auth.service import DAY, AuthService, ClientInfo, Door
from hub.auth.sessions import NewSession, Session
from hub.catalogue import LANGUAGES
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.kinds import Mark
from hub.meeting.people import Role
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.suspensions import WITHHELD
from hub.meeting.state.host_state import sign_in_roles_in
from hub.meeting.state.meeting import Meeting
from hub.web.access import (
    OFFICE_PATHS,
    SITTING_PATHS,
    AccessRule,
    AccessTable,
    Allowed,
    Everyone,
    InAnySession,
    WithPin,
    is_allowed,
)
from hub.web.sessions import NoSessions, Sessions

_ALL_ROLES = frozenset(Role)
THEMES = ("light", "dark")
DEVICE_DAYS = 400  # the longest a browser keeps a cookie
# Paths to return to after sign-in: the delegates' own pages, which e-mails link to, a display's
# other start page, and a body's meeting.
NEXT_PATHS = re.compile(
    r"/my(?:/[a-z0-9.]{1,20}){0,5}|/display/centre|/(?:office/meetings|meetings|call)/[0-9]{1,9}"
)
NEXT_PATH_SECONDS = 15 * 60
# Here an administrator stays one on any network, so that they can sign in and out.
OWN_ACCOUNT_PATHS = re.compile(r"/|/set-up|/sign-out|/(sign-in|account)(/.*)?")
ACTIVITY_HEADER = "x-user-active"
UNATTENDED_PATHS = (*SITTING_PATHS, "/watch")  # watched for hours without a click
OPEN_SECONDS = 10.0  # for a session that is not in memory
SEAT_FIRST = (Door.SEAT, Door.DESK)
SCREEN_DOORS = {
    "desk": (Door.DESK,),
    "tablet": SEAT_FIRST,
    "hall": (Door.WALL, Door.DESK),
    "call": (Door.DESK, Door.SEAT),
}


class HubFaults(Struct, frozen=True, kw_only=True):
    """What a running hub's monitors have found. A port is 0 unless another program has it."""

    disk: bool = False
    damaged: bool = False
    media_port: int = 0
    portal_port: int = 0


class Site(Struct, frozen=True, kw_only=True):
    """The application's services, as pages see them."""

    auth: AuthService
    office: Engine
    roles_of: rights.RolesOf
    posts_of: Callable[[str], tuple[Post, ...]] = lambda _: ()
    now: Callable[[], int]
    pages: AccessTable = field(default_factory=AccessTable)
    council: Callable[[], str] = str
    sessions: Sessions = NoSessions()
    faults: Callable[[], HubFaults] = HubFaults
    roles_by_roster: rights.RolesOf | None = None  # `roles_of`, corrected by mandates and posts
    is_suspended: Callable[[str], bool] = lambda _: False  # by today's roster
    mandate_ended: Callable[[str], date | None] = lambda _: None  # a former delegate's last day

    def leaver_refusal(self, person: str) -> UserError | None:
        """Return the error that tells a former delegate when their mandate ended."""
        last_day = self.mandate_ended(person)
        return UserError("doors.mandate_ended", day=f"{last_day:%d/%m/%Y}") if last_day else None

    def roles_today(self, person: str) -> frozenset[Role]:
        """Return a person's roles on the council outside its sittings."""
        return (self.roles_by_roster or self.roles_of)(person)

    def at_hand(self) -> Meeting:
        """Return the session that the hall shows, or an empty meeting."""
        current = self.sessions.current()
        return Meeting() if current is None else self.sessions.meetings()[current]

    def council_session(self) -> Meeting:
        """Return the session that lists the council's members, or an empty meeting."""
        number = self.sessions.schedule().council
        if number is None:
            return Meeting()
        try:
            return self.sessions.meetings().get(number) or self.sessions.meeting(
                number, OPEN_SECONDS
            )
        except UserError:  # a damaged past session must not stop sign-in for another meeting
            return Meeting()

    def mark(self) -> Mark | None:
        """Return the demonstration or rehearsal mark that every page must show, if any."""
        return self.at_hand().mark


class Cookie(Struct, frozen=True, kw_only=True):
    """A cookie to set on the response."""

    name: str
    value: str
    seconds: int
    http_only: bool = True


class User(Struct, kw_only=True):
    """The user of one request. `session` is None if they are anonymous."""

    path: str
    device: str
    address: str
    agent: str
    language: str
    theme: str
    session: Session | None = None
    roles: frozenset[Role] = frozenset()  # on the council, and the account's standing roles
    unlisted_roles: frozenset[Role] = frozenset()  # those of `roles` that no session gives yet
    roles_by_session: Callable[[], dict[int, frozenset[Role]]] = dict  # the next session first
    hidden_meetings: Callable[[], frozenset[int]] = frozenset  # private, and not the user's
    posts: Callable[[], tuple[Post, ...]] = tuple
    own_posts: Callable[[], tuple[Post, ...]] = tuple  # with a PIN too, for the user's own work
    name: str = ""
    host: str = ""  # the Host header
    encodings: str = ""  # the Accept-Encoding header
    copies: str = ""  # the cookie with the key to offline documents
    next_path: str = ""  # the path to return to after sign-in; untrusted
    workspace: str = ""  # the body for which this browser last worked in the office; untrusted
    menu_workspace: str = ""  # the body that it last chose with the switch; untrusted
    workspaces: tuple[str, ...] = ()  # the page's own, then those that the user may switch to
    has_delegation: bool | None = None  # whether the installation has one, once the office asks
    cookies: list[Cookie] = []

    def delegation_roles(self) -> frozenset[PostRole]:
        """Return the posts in the National Assembly delegation, however the user signed in."""
        return DELEGATION_POSTS & {post.role for post in self.own_posts()}

    def roles_in(self, session: int | None) -> frozenset[Role]:
        """Return the roles in force in one session."""
        return self.roles_by_session().get(session or 0, frozenset())

    def knows_of(self, session: int) -> bool:
        """Say whether the user may learn that a meeting exists. A body's takes a role in it."""
        return session in self.roles_by_session()

    def first_session(self, roles: frozenset[Role]) -> int | None:
        """Return the running, next or last session in which the user has one of these roles."""
        return next(
            (
                key
                for key, session_roles in self.roles_by_session().items()
                if session_roles & roles
            ),
            None,
        )

    def may(self, allowed: Allowed, session: int = 0) -> bool:
        """Return whether one of the user's roles or posts is allowed. Posts are loaded lazily.

        Roles in one `session` count for pages whose path names it.
        """
        if is_allowed(self.roles, allowed) or (
            session and is_allowed(self.roles_in(session), allowed)
        ):
            return True
        if isinstance(allowed, InAnySession) and self.first_session(_ALL_ROLES & allowed):
            return True
        if isinstance(allowed, WithPin) and is_allowed(self.delegation_roles(), allowed):
            return True
        return is_allowed(POST_HOLDERS, allowed) and is_allowed(
            frozenset(post.role for post in self.posts()), allowed
        )

    @property
    def visit(self) -> ClientInfo:
        """The client, with its device identified by the digest of its cookie."""
        return ClientInfo(device=device_id(self.device), address=self.address, agent=self.agent)

    @property
    def csrf_subject(self) -> str:
        """The id that CSRF tokens are bound to: the session's, or else the device's."""
        return self.session.id if self.session else device_id(self.device)


def known_outlines(site: Site, user: User) -> dict[int, Outline]:
    """Return the council's sessions, and the bodies' meetings in which the user has a role."""
    sessions = site.sessions.outlines()
    outlines = site.sessions.schedule().outlines.items()
    own = {number: entry for number, entry in outlines if entry.host and user.knows_of(number)}
    return sessions | own


def page_exists(site: Site, user: User, rule: AccessRule, session: int) -> bool:
    """Say whether a session has a page, as far as the user may know.

    A body's meeting has none for outsiders. A page that needs no sign-in must check for itself.
    """
    if not session or isinstance(rule.allowed, Everyone):
        return True
    schedule = site.sessions.schedule()
    if session not in schedule.private:
        return True
    outline = schedule.outlines.get(session)
    host = outline.host if outline and user.knows_of(session) else None
    return host is not None and site.pages.for_meeting(rule.path, host)


def opens_for_leader(site: Site, user: User, rule: AccessRule, session: int) -> bool:
    """Say whether a seat's sign-in opens a staff page. It leads only in a body's meeting."""
    if rule.path != "/desk" and not site.pages.opens_by_pin(rule.path):
        return False
    if rule.path == "/desk" or "{session}" in rule.path:
        return bool(user.roles_in(session) & rights.LEADING)
    return user.first_session(rights.LEADING) is not None


def cookie_name(site: Site, name: str) -> str:
    """Return a cookie's full name on this site."""
    return prefixed_cookie_name(name, secure=site.auth.settings.secure)


def prefixed_cookie_name(name: str, *, secure: bool) -> str:
    """Prefix a cookie's name. Over HTTPS, `__Host-` stops other hosts from setting it."""
    return f"__Host-nt-{name}" if secure else f"nt-{name}"


def authenticate(
    site: Site,
    connection: HTTPConnection,
    doors: Collection[Door],
    allowed: Allowed,
    number: int = 0,
) -> User:
    """Return the user of the first door whose session is allowed, else of any, else anonymous."""
    user = anonymous_user(site, connection)
    candidates: list[User] = []
    ended: list[str] = []
    for door in doors:
        name = cookie_name(site, door)
        token = connection.cookies.get(name, "")
        session = sessions.find(site.auth, token, site.now()) if token else None
        if session and session.door is door and _stays_signed_in(site, connection, user, session):
            candidates.append(structs.replace(user))
            _attach_session(site, candidates[-1], session)
            if session.is_display and opens_page(connection):
                _keep_paired(site, user, session, token)
        elif token:
            ended.append(name)
    # An ended session's cookie must not shadow another. Otherwise it stays: this answer may
    # arrive after a new sign-in in another tab or frame, and would delete that one's cookie.
    if candidates and opens_page(connection):
        user.cookies.extend(Cookie(name=name, value="", seconds=0) for name in ended)
    if user.copies and not candidates and Door.SEAT in doors:
        # An expired session leaves no cookie. Only lock the copies: their owner will be back.
        set_copies_cookie(site, user, "" if ended else offline_keys.locked(user.copies))
    return next(
        (candidate for candidate in candidates if candidate.may(allowed, number)),
        candidates[0] if candidates else user,
    )


def _stays_signed_in(site: Site, connection: HTTPConnection, user: User, session: Session) -> bool:
    """Apply the idle limit to a staff sign-in, and return whether it goes on."""
    if not rights.grants_posts(session):
        return True
    auth, now = site.auth, site.now()
    minutes = policy_of(auth.settings).idle_minutes
    if idle.is_idle(session, minutes, now) and not (
        session.on_screen and is_needed_today(site, session.person, on_screen=True)
    ):
        idle.end(auth, session, user.address, now)
        return False
    if user.path.startswith(UNATTENDED_PATHS):
        idle.record_screen(auth, session)  # at any level, as one may be chosen during a sitting
    if minutes:
        idle.record_request(auth, session, now, by_user=_is_by_user(connection))
    return True


def _keep_paired(site: Site, user: User, session: Session, token: str) -> None:
    """Start a display's time anew, so that one in use does not lose its pairing."""
    if lifetime := sessions.extend(site.auth, session, user.address, site.now()):
        name = cookie_name(site, session.door)
        user.cookies.append(Cookie(name=name, value=token, seconds=lifetime // SECOND))


def _is_by_user(connection: HTTPConnection) -> bool:
    """Tell a user's action from a page that polls or reloads by itself."""
    headers = connection.headers
    is_upload = connection.scope.get("method") == "PATCH"
    if is_upload or ACTIVITY_HEADER in headers or "sec-fetch-user" in headers:
        return True
    # Over plain HTTP a browser does not say who asked.
    return "sec-fetch-mode" not in headers and "text/html" in headers.get("accept", "")


def is_needed_today(site: Site, person: str, *, on_screen: bool = False) -> bool:
    """Return whether a meeting suspends the security level's rules for a person."""
    schedule = site.sessions.schedule()
    return exemptions.is_needed_today(site.auth, schedule, person, site.now(), on_screen=on_screen)


def is_exempt(site: Site, person: str, lock: Lock) -> bool:
    """Return whether a person may sign in despite a lock."""
    return exemptions.is_exempt(site.auth, site.sessions.schedule(), site.now(), person, lock)


def user_of_session(site: Site, anonymous: User, person: str, session_id: str) -> User | None:
    """Return the user for whom a program without cookies acts, while they are signed in."""
    for session in sessions.of_person(site.auth, person, site.now()):
        if session.id == session_id:
            user = structs.replace(anonymous)
            _attach_session(site, user, session)
            return user
    return None


def opens_page(connection: HTTPConnection) -> bool:
    """Tell navigation from a script's request."""
    mode = connection.headers.get("sec-fetch-mode", "navigate")
    return connection.scope.get("method") == "GET" and mode == "navigate"


def _attach_posts(site: Site, user: User, session: Session) -> None:
    """Load posts lazily, so that live pages never query the office's database."""
    held = cache(lambda: () if session.room_only else site.posts_of(session.person))
    user.posts = held if rights.grants_posts(session) else tuple
    user.own_posts = held


def _permitted_roles(site: Site, user: User, session: Session) -> frozenset[Role]:
    """Return the roles that this kind of sign-in can carry from the user's network."""
    permitted = rights.permitted_roles(session)
    if networks.may_administer(site.auth.settings, user.address):
        return permitted
    return permitted if OWN_ACCOUNT_PATHS.fullmatch(user.path) else permitted - {Role.ADMINISTRATOR}


def _attach_roles(site: Site, user: User, session: Session, standing: frozenset[Role]) -> None:
    """Set the roles that count outside any one session. Off a sitting, the roster decides."""
    listed = held = site.roles_of(session.person)
    may_be_unlisted = Role.DELEGATE not in listed and not user.path.startswith(SITTING_PATHS)
    if not session.is_display and (user.path.startswith(OFFICE_PATHS) or may_be_unlisted):
        held = site.roles_today(session.person)
    user.roles = (held | standing) & _permitted_roles(site, user, session)
    user.unlisted_roles = held - listed


def _is_suspended(site: Site, user: User, session: Session) -> bool:
    """Ask the roster about a listed delegate. For live pages, a meeting of today decides."""
    is_office = user.path.startswith(OFFICE_PATHS)
    if session.is_display or (is_office and Role.DELEGATE in user.roles):
        return False
    schedule = site.sessions.schedule()
    listing = [
        number
        for number, outline in schedule.outlines.items()
        if Role.DELEGATE in outline.roles.get(session.person, ())
    ]
    if not listing or (not is_office and any(map(schedule.is_today, listing))):
        return False
    return site.is_suspended(session.person)


def _attach_session(site: Site, user: User, session: Session) -> None:
    """Give the user the roles and posts that their kind of sign-in allows."""
    person = session.person
    permitted = _permitted_roles(site, user, session)
    roles = permitted if session.is_display else accounts.standing_roles(site.auth, person)
    _attach_roles(site, user, session, roles)
    suspended = cache(lambda: _is_suspended(site, user, session))

    def permitted_in(schedule: Schedule, number: int) -> frozenset[Role]:
        host = schedule.outlines[number].host
        carried = sign_in_roles_in(host, permitted)
        return carried - WITHHELD if (host is None or host.is_councils) and suspended() else carried

    def by_session() -> dict[int, frozenset[Role]]:
        schedule = site.sessions.schedule()
        return {
            number: held
            for number in schedule.order_for(person)
            if (held := schedule.roles_in(person, number, roles) & permitted_in(schedule, number))
            or number not in schedule.private
        }

    def hidden() -> frozenset[int]:
        private = site.sessions.schedule().private
        return private and private.difference(roles_by_session())

    roles_by_session = cache(by_session)
    if user.roles & WITHHELD and suspended():
        user.roles -= WITHHELD
    user.session = session
    _attach_posts(site, user, session)
    user.roles_by_session = roles_by_session
    user.hidden_meetings = cache(hidden)


def roles_held(site: Site, person: str) -> frozenset[Role]:
    """Return a person's council and standing roles, however they signed in."""
    return site.roles_of(person) | accounts.standing_roles(site.auth, person)


def roles_expected(site: Site, person: str) -> frozenset[Role]:
    """Return a person's roles in their next session, however they signed in."""
    schedule = site.sessions.schedule()
    numbers = schedule.sessions_of(person, frozenset(Role))
    number = next((number for number in numbers if number not in schedule.private), None)
    listed = site.roles_of(person) if number is None else schedule.roles_in(person, number)
    return listed | accounts.standing_roles(site.auth, person)


def set_session_cookie(site: Site, user: User, new_session: NewSession) -> None:
    """Attach a new session to the user and set its cookie."""
    _attach_session(site, user, new_session.session)
    seconds = (new_session.session.expires_at - new_session.session.created_at) // SECOND
    name = cookie_name(site, new_session.session.door)
    user.cookies.append(Cookie(name=name, value=new_session.token, seconds=seconds))
    if not offline_keys.belongs_to(user.copies, new_session.session.person):
        set_copies_cookie(site, user, "")


def replace_session_cookie(site: Site, user: User, session: Session) -> None:
    """Give the browser a new token, so that a copied cookie gains nothing from a confirmation."""
    token = sessions.replace_token(site.auth, session.id)
    seconds = (session.expires_at - site.now()) // SECOND
    user.cookies.append(Cookie(name=cookie_name(site, session.door), value=token, seconds=seconds))


def clear_session_cookie(site: Site, user: User, door: Door) -> None:
    """Delete a session's cookie and the key to offline copies."""
    user.cookies.append(Cookie(name=cookie_name(site, door), value="", seconds=0))
    set_copies_cookie(site, user, "")


def set_copies_cookie(site: Site, user: User, value: str) -> None:
    """Set, lock or delete the offline copies' cookie. Locking again does not extend it."""
    if value == user.copies == offline_keys.locked(value) or not (value or user.copies):
        return
    seconds = site.auth.settings.offline_hours * 3600 if value else 0
    name = cookie_name(site, offline_keys.COOKIE)
    user.cookies.append(Cookie(name=name, value=value, seconds=seconds, http_only=False))


def remember_next_path(site: Site, user: User) -> None:
    """Store the requested path in a cookie, to return to after sign-in."""
    if NEXT_PATHS.fullmatch(user.path):
        name = cookie_name(site, "wanted")
        user.cookies.append(Cookie(name=name, value=user.path, seconds=NEXT_PATH_SECONDS))


def pop_next_path(site: Site, user: User) -> str:
    """Clear the stored path, and return it if the user may open it."""
    if not NEXT_PATHS.fullmatch(user.next_path):
        return ""
    user.cookies.append(Cookie(name=cookie_name(site, "wanted"), value="", seconds=0))
    rule = site.pages.rule_for(user.next_path)
    return (
        user.next_path if rule and user.may(rule.allowed, rule.session_in(user.next_path)) else ""
    )


def set_preference_cookies(user: User, language: str | None, theme: str | None) -> None:
    """Store language and theme in cookies that scripts can read."""
    for name, value in (("language", language), ("theme", theme)):
        if value:
            year = 365 * DAY // SECOND
            user.cookies.append(
                Cookie(name=f"nt-{name}", value=value, seconds=year, http_only=False)
            )


def csrf_token(site: Site, user: User) -> str:
    """Return the token for the user's forms: their tag if they are signed in, and a CSRF token."""
    tag = forms.owner_tag(site.auth.key, user.session.person) if user.session else ""
    return tag + forms.token(site.auth.key, user.csrf_subject)


def screen_token(connection: HTTPConnection, site: Site) -> str:
    """Return the session token for the kind of live screen that is connecting."""
    kind = connection.query_params.get("screen", "")
    doors = SCREEN_DOORS.get(kind, ())
    if kind == "desk" and "session" in connection.query_params:
        doors = (*doors, Door.SEAT)  # which has a desk's roles only in a body's meeting
    names = (cookie_name(site, door) for door in doors)
    return next((connection.cookies[name] for name in names if name in connection.cookies), "")


def device_id(cookie: str) -> str:
    """Return a device's stored id, from which its cookie cannot be recovered."""
    return token_digest(cookie).hex()


def anonymous_user(site: Site, connection: HTTPConnection) -> User:
    """Return an anonymous user from the cookies. A new device gets a device cookie."""
    cookies = connection.cookies
    language = cookies.get("nt-language", "")
    theme = cookies.get("nt-theme", "")
    user = User(
        path=connection.url.path,
        host=connection.headers.get("host", ""),
        encodings=connection.headers.get("accept-encoding", ""),
        device=cookies.get(cookie_name(site, "device"), ""),
        address=connection.client.host if connection.client else "",
        agent=connection.headers.get("user-agent", ""),
        language=language if language in LANGUAGES else site.auth.settings.language,
        theme=theme if theme in THEMES else "",
        copies=cookies.get(cookie_name(site, offline_keys.COOKIE), ""),
        next_path=cookies.get(cookie_name(site, "wanted"), ""),
        workspace=cookies.get(cookie_name(site, "workspace"), ""),
        menu_workspace=cookies.get(cookie_name(site, "menu-workspace"), ""),
        cookies=[],
    )
    if not user.device:
        user.device = new_cookie()
        name = cookie_name(site, "device")
        seconds = DEVICE_DAYS * DAY // SECOND
        user.cookies.append(Cookie(name=name, value=user.device, seconds=seconds))
    return user
