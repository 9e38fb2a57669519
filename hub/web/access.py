"""The access table: which roles may open which path. An unlisted path is a 404.

`FILES` skip authentication, and `ANYBODY` may be signed in or not. Otherwise the user needs one of
the listed roles through one of the listed doors (kinds of sign-in); the first door whose session
qualifies is used. `PAGES` lists the hub's own pages, and the application adds the rest.
"""

from collections.abc import Callable, Container, Iterable
from enum import Enum
from functools import lru_cache
from re import Pattern

from msgspec import Struct
from sqlalchemy import Engine
from starlette.responses import Response
from starlette.routing import compile_path

from hub.auth.posts import DELEGATION_POSTS, POST_HOLDERS, PostRole
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.meeting.state.host_state import Host

R = Role
MAX_SESSION_DIGITS = 9  # of a session's number
MATCHES_KEPT, LONGEST_KEPT = 1024, 200  # paths, and characters of one


class Everyone(Enum):
    """Access levels that need no role."""

    FILES = "files"
    ANYBODY = "anybody"


class InAnySession(frozenset[Role | PostRole]):
    """Roles that open a page even if they are held in only one session.

    The page itself must show nothing but what belongs to that session or to the visitor.
    """


class WithPin(InAnySession):
    """Roles for a person's own pages, which a National Assembly deputy also opens with a PIN.

    Such a sign-in still carries no posts, so no policy gives it the office's rows.
    """


FILES = Everyone.FILES
ANYBODY = Everyone.ANYBODY
Allowed = frozenset[Role | PostRole] | Everyone
# Takes the office's engine, a person, a path that is refused to them and the time.
# Returns their own page about the same thing, if they have one.
OwnPage = Callable[[Engine, str, str, int], str | None]

HUMANS = frozenset(Role) - {R.DISPLAY, R.HUB}
DESK = frozenset({R.PRESIDING, R.PRESIDIUM, R.SECRETARY, R.CLERK, R.TECHNICIAN})
TABLET = frozenset({R.DELEGATE, R.BEHALF, R.INVITEE, R.OBSERVER, R.ROOM_OPERATOR})
CARD_READERS = frozenset({R.SECRETARY, R.CLERK, R.ROOM_OPERATOR})
TECHNICAL = frozenset({R.ADMINISTRATOR, R.TECHNICIAN})
SCREENS = {
    "desk": DESK | {R.GROUP_SECRETARY},
    "tablet": TABLET,
    "hall": frozenset({R.DISPLAY, R.TECHNICIAN}),
}
ACCOUNT_HOLDERS = WithPin(HUMANS | POST_HOLDERS)
DEPUTIES = WithPin(DELEGATION_POSTS)

STAFF_DOOR = (Door.DESK,)
SEAT_DOOR = (Door.SEAT, Door.DESK)
OWN_DOOR = (Door.DESK, Door.SEAT)
ANY_DOOR = (Door.DESK, Door.SEAT, Door.WALL)

PAGES: dict[str, tuple[Allowed, tuple[Door, ...]]] = {
    # health checks and static files
    "/healthz": (FILES, ()),
    "/readyz": (FILES, ()),
    "/static/{path:path}": (FILES, ()),
    # the tablet as an installable app; no personal or session data
    "/tablet-offline": (FILES, ()),
    "/tablet-worker.js": (FILES, ()),
    "/tablet.webmanifest": (FILES, ()),
    # sign-in
    "/": (ANYBODY, ANY_DOOR),
    "/sign-in": (ANYBODY, OWN_DOOR),
    "/sign-in/number": (ANYBODY, OWN_DOOR),
    "/sign-in/pin": (ANYBODY, OWN_DOOR),
    "/sign-in/seat": (ANYBODY, OWN_DOOR),
    "/sign-in/staff": (ANYBODY, OWN_DOOR),
    "/sign-in/change": (ANYBODY, OWN_DOOR),
    "/sign-in/desk": (ANYBODY, SEAT_DOOR),
    "/in": (ANYBODY, OWN_DOOR),
    "/in/{token}": (ANYBODY, OWN_DOOR),
    "/set-up": (ANYBODY, OWN_DOOR),
    "/set-up/{token}": (ANYBODY, OWN_DOOR),
    "/pair": (ANYBODY, (Door.WALL,)),
    "/pair/ready": (ANYBODY, (Door.WALL,)),
    "/signed-in": (ANYBODY, OWN_DOOR),
    "/preferences": (ANYBODY, OWN_DOOR),
    "/certificate": (ANYBODY, OWN_DOOR),
    "/certificate/authority.crt": (ANYBODY, ()),
    # the manual, which holds no council's data
    "/help": (ANYBODY, ()),
    "/help/{page}": (ANYBODY, ()),
    # the live screens
    "/desk": (InAnySession(SCREENS["desk"]), STAFF_DOOR),
    "/desk/enrol": (InAnySession(SCREENS["desk"]), OWN_DOOR),
    "/card": (InAnySession(CARD_READERS), STAFF_DOOR),
    "/tablet": (InAnySession(TABLET), SEAT_DOOR),
    "/meetings": (InAnySession(SCREENS["desk"] | TABLET), OWN_DOOR),
    "/meetings/{session}": (InAnySession(SCREENS["desk"] | TABLET), OWN_DOOR),
    "/display": (SCREENS["hall"], (Door.WALL, Door.DESK)),
    # online meetings; each handler checks the roles in that meeting, or the link
    "/call/{meeting}": (InAnySession(SCREENS["desk"] | TABLET), OWN_DOOR),
    "/call/{meeting}/link": (InAnySession(SCREENS["desk"] | TABLET), OWN_DOOR),
    "/join/{meeting}/{link}": (ANYBODY, OWN_DOOR),
    # verifiable votes; each handler also checks access to the vote
    "/box/{session}/record/{election}": (ANYBODY, OWN_DOOR),
    "/box/{session}/ballots/{election}": (frozenset({R.DELEGATE}), SEAT_DOOR),
    "/box/{session}/envelopes/{sealing}": (frozenset({R.DELEGATE}), SEAT_DOOR),
    # the verifier, which holds nothing of any vote
    "/verify": (ANYBODY, ()),
    "/verify.mjs": (ANYBODY, ()),
    "/check": (ANYBODY, ()),
    # the user's account
    "/account": (ACCOUNT_HOLDERS, OWN_DOOR),
    "/account/session": (ACCOUNT_HOLDERS, OWN_DOOR),
    "/account/others": (ACCOUNT_HOLDERS, OWN_DOOR),
    "/account/password": (ACCOUNT_HOLDERS, STAFF_DOOR),
    "/account/phone": (ACCOUNT_HOLDERS, STAFF_DOOR),
    "/sign-out": (ACCOUNT_HOLDERS, OWN_DOOR),
    # monitoring
    "/metrics": (TECHNICAL, STAFF_DOOR),
    "/watch": (TECHNICAL, STAFF_DOOR),
    "/watch/now": (TECHNICAL, STAFF_DOOR),
}

# These screens know only the sessions' own lists, and never wait for the office's database.
SITTING_PATHS = ("/desk", "/card", "/tablet", "/meetings", "/display", "/call", "/join", "/box")
# Here a mandate that has ended counts no longer, even if a session still lists it.
OFFICE_PATHS = ("/office", "/my")
SESSION_PAGES = "/office/sessions/{session}"

# These also accept `metrics_token` as a bearer token, if it is set.
BEARER_PATHS = frozenset({"/metrics"})


class AccessRule(Struct, frozen=True):
    """One row of the access table, with its compiled path."""

    path: str
    pattern: Pattern[str]
    allowed: Allowed
    doors: tuple[Door, ...]

    def session_in(self, path: str) -> int:
        """Return the session number in a path, or 0."""
        match = self.pattern.match(path)
        return session_number(match.groupdict().get("session", "")) if match else 0


def session_number(text: str) -> int:
    """Parse a session number from a URL. Return 0 if it is invalid."""
    return int(text) if text.isdecimal() and len(text) <= MAX_SESSION_DIGITS else 0


def is_allowed(roles: frozenset[Role | PostRole], allowed: Allowed) -> bool:
    """Return whether any of `roles` is allowed."""
    return isinstance(allowed, Everyone) or not roles.isdisjoint(allowed)


def precedence(path: str) -> tuple[bool, ...]:
    """Sort key that puts literal path segments before parameters."""
    return tuple("{" in segment for segment in path.split("/"))


class AccessTable:
    """The hub's own pages and `more`, each with its roles and doors."""

    def __init__(
        self,
        more: Iterable[tuple[str, Allowed, tuple[Door, ...]]] = (),
        own_pages: Iterable[OwnPage] = (),
        routes_off: Callable[[], Container[str]] = tuple,
        for_meeting: Callable[[str, Host], bool] = lambda _route, _host: True,
        opens_by_pin: Callable[[str], bool] = lambda _route: False,
        serve: Callable[..., Response] | None = None,
        never_waiting: tuple[str, ...] = (),
    ) -> None:
        self._never_waiting = never_waiting
        self.serve = serve  # answers a page's request with the page at another URL
        self.opens_by_pin = opens_by_pin  # whether a staff route opens to a meeting's leader
        self.for_meeting = for_meeting  # whether a body's meeting has a route with `{session}`
        self.routes_off = routes_off  # of modules that are switched off; no page links to them
        self.own_pages = tuple(own_pages)
        rows = [*((path, *row) for path, row in PAGES.items()), *more]
        self.rules: dict[str, AccessRule] = {}
        for path, allowed, doors in sorted(rows, key=lambda row: precedence(row[0])):
            if path in self.rules:
                raise ValueError(f"the page {path} is registered twice")
            self.rules[path] = AccessRule(path, compile_path(path)[0], allowed, doors)
        # Trying hundreds of patterns is slow, and a page asks for its own rule several times.
        self._match = lru_cache(MATCHES_KEPT)(self._first_match)

    def rule_for(self, path: str) -> AccessRule | None:
        """Return the rule that matches a path, if any."""
        if "{" not in path and path in self.rules:
            return self.rules[path]
        return self._match(path) if len(path) <= LONGEST_KEPT else self._first_match(path)

    def waits_after_restore(self, rule: AccessRule) -> bool:
        """Return whether a page is closed until the accounts of a restored record are confirmed."""
        return rule.path.startswith(OFFICE_PATHS) and not rule.path.startswith(self._never_waiting)

    def _first_match(self, path: str) -> AccessRule | None:
        return next((rule for rule in self.rules.values() if rule.pattern.match(path)), None)
