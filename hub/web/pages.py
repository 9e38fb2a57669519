"""Which page is for whom: what is not in this table does not exist for anybody.

The guard reads it before any page runs. `FILES` are answered without looking at who asks; `ANYBODY`
may be signed in or not; otherwise one of the named roles must be in force through one of the named
doors. The first door with a session that may see the page is taken. `PAGES` are the hub's own;
the application adds those of whatever else it serves.
"""

from collections.abc import Iterable
from enum import Enum
from re import Pattern

from msgspec import Struct
from starlette.routing import compile_path

from hub.auth.doors import Door
from hub.auth.posts import POST_HOLDERS, PostRole
from hub.meeting.people import Role

R = Role


class Everyone(Enum):
    """Those who need no role."""

    FILES = "files"
    ANYBODY = "anybody"


FILES, ANYBODY = Everyone.FILES, Everyone.ANYBODY
Allowed = frozenset[Role | PostRole] | Everyone

HUMANS = frozenset(Role) - {R.DISPLAY, R.HUB}
DESK = frozenset({R.PRESIDING, R.PRESIDIUM, R.SECRETARY, R.CLERK, R.TECHNICIAN})
TABLET = frozenset({R.DELEGATE, R.BEHALF, R.INVITEE, R.OBSERVER, R.ROOM_OPERATOR})
CARD_READERS = frozenset({R.SECRETARY, R.CLERK, R.ROOM_OPERATOR})
TECHNICAL = frozenset({R.ADMINISTRATOR, R.TECHNICIAN})

STAFF_DOOR = (Door.DESK,)
SEAT_DOOR = (Door.SEAT, Door.DESK)
OWN_DOOR = (Door.DESK, Door.SEAT)
ANY_DOOR = (Door.DESK, Door.SEAT, Door.WALL)

PAGES: dict[str, tuple[Allowed, tuple[Door, ...]]] = {
    # signs of health, files, the live socket (which asks for itself)
    "/healthz": (FILES, ()),
    "/readyz": (FILES, ()),
    "/static/{path:path}": (FILES, ()),
    # the tablet as an installable app; none of it says anything of a person or a session
    "/tablet-offline": (FILES, ()),
    "/tablet-worker.js": (FILES, ()),
    "/tablet.webmanifest": (FILES, ()),
    # the doors
    "/": (ANYBODY, ANY_DOOR),
    "/sign-in": (ANYBODY, OWN_DOOR),
    "/sign-in/number": (ANYBODY, OWN_DOOR),
    "/sign-in/pin": (ANYBODY, OWN_DOOR),
    "/sign-in/seat": (ANYBODY, OWN_DOOR),
    "/sign-in/staff": (ANYBODY, OWN_DOOR),
    "/sign-in/desk": (ANYBODY, SEAT_DOOR),
    "/in": (ANYBODY, OWN_DOOR),
    "/in/{token}": (ANYBODY, OWN_DOOR),
    "/set-up": (ANYBODY, OWN_DOOR),
    "/set-up/{token}": (ANYBODY, OWN_DOOR),
    "/pair": (ANYBODY, (Door.WALL,)),
    "/pair/ready": (ANYBODY, (Door.WALL,)),
    "/preferences": (ANYBODY, OWN_DOOR),
    "/certificate": (ANYBODY, OWN_DOOR),
    "/certificate/authority.crt": (ANYBODY, ()),
    # the manual, which says nothing of any council
    "/help": (ANYBODY, ()),
    "/help/{page}": (ANYBODY, ()),
    # the live screens
    "/desk": (DESK | {R.GROUP_SECRETARY}, STAFF_DOOR),
    "/card": (CARD_READERS, STAFF_DOOR),
    "/tablet": (TABLET, SEAT_DOOR),
    "/display": (frozenset({R.DISPLAY, R.TECHNICIAN}), (Door.WALL, Door.DESK)),
    # verifiable votes; each page also asks whose vote it is
    "/box/{session}/record/{election}": (ANYBODY, OWN_DOOR),
    "/box/{session}/ballots/{election}": (frozenset({R.DELEGATE}), SEAT_DOOR),
    "/box/{session}/envelopes/{sealing}": (frozenset({R.DELEGATE}), SEAT_DOOR),
    # the verifier, which holds nothing of any vote
    "/verify": (ANYBODY, ()),
    "/verify.mjs": (ANYBODY, ()),
    "/check": (ANYBODY, ()),
    # one's own account
    "/account": (HUMANS | POST_HOLDERS, OWN_DOOR),
    "/account/session": (HUMANS | POST_HOLDERS, OWN_DOOR),
    "/account/others": (HUMANS | POST_HOLDERS, OWN_DOOR),
    "/sign-out": (HUMANS | POST_HOLDERS, OWN_DOOR),
    # how the hubs and the screens fare
    "/metrics": (TECHNICAL, STAFF_DOOR),
    "/watch": (TECHNICAL, STAFF_DOOR),
    "/watch/now": (TECHNICAL, STAFF_DOOR),
}

# Also for a machine that brings the token of the settings, and for nobody while there is none.
BY_TOKEN = frozenset({"/metrics"})


class Rule(Struct, frozen=True):
    """One row of the table, ready to be compared with a path."""

    path: str
    pattern: Pattern[str]
    allowed: Allowed
    doors: tuple[Door, ...]


def may(roles: frozenset[Role | PostRole], allowed: Allowed) -> bool:
    """Say whether somebody with these roles in force may see a page."""
    return isinstance(allowed, Everyone) or bool(roles & allowed)


def precedence(path: str) -> tuple[bool, ...]:
    """Return the sort key of paths: of two that fit an address, a word beats a placeholder."""
    return tuple("{" in segment for segment in path.split("/"))


class PageTable:
    """The hub's own pages and `more`, each with its roles and doors."""

    def __init__(self, more: Iterable[tuple[str, Allowed, tuple[Door, ...]]] = ()) -> None:
        rows = [*((path, *row) for path, row in PAGES.items()), *more]
        self.rules: dict[str, Rule] = {}
        for path, allowed, doors in sorted(rows, key=lambda row: precedence(row[0])):
            if path in self.rules:
                raise ValueError(f"the page {path} is registered twice")
            self.rules[path] = Rule(path, compile_path(path)[0], allowed, doors)

    def rule_for(self, path: str) -> Rule | None:
        """Return the row a path falls under; without one the page does not exist."""
        return next((rule for rule in self.rules.values() if rule.pattern.match(path)), None)
