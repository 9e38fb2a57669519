"""The types with which a slice declares itself, as `SLICE` in its `slice.py`.

Its `templates/`, `words/` and `migrations/` are found in its folder.
"""

from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from enum import StrEnum, auto

from msgspec import Struct
from starlette.responses import Response
from starlette.websockets import WebSocket

from hub.auth.service import Door
from hub.errors import UserError
from hub.web.access import SESSION_PAGES, STAFF_DOOR, Allowed
from hub.web.requests import MAX_FIELDS, Endpoint, PageRequest
from office.kit.hooks import HookImplementation
from office.kit.jobs import JobKind
from office.kit.search.sources import Source
from office.kit.today import Panel, Todo

SESSIONS = "/office/prepare"
MEETINGS = "/office/meetings"
SESSION = SESSION_PAGES
MY = "/my"  # a delegate's own pages

Handler = Callable[[PageRequest], Response]


class Area(StrEnum):
    """The main entries of the menu, in the order in which they are shown."""

    TODAY = "today"
    MEETINGS = "meetings"
    DOCUMENTS = "documents"
    VOTERS = "voters"
    FOLLOW_UP = "follow_up"
    PORTAL = "portal"
    REPORTS = "reports"
    SETTINGS = "settings"


class Period(StrEnum):
    """The groups of a meeting's own pages."""

    BEFORE = auto()
    DURING = auto()
    AFTER = auto()


class Page(Struct, frozen=True):
    """A route: its path, the roles that may request it, and its handlers."""

    path: str
    allowed: Allowed
    get: Handler | None = None
    post: Handler | None = None  # runs only if the form's CSRF token is valid
    fields: int = MAX_FIELDS  # the maximum number of form fields
    file: bool = False  # the form may contain files, up to the upload limit
    doors: tuple[Door, ...] = STAFF_DOOR
    raw: Mapping[str, Endpoint] = {}  # endpoints by HTTP method; guarded, but no form is parsed
    socket: Callable[[WebSocket], Awaitable[None]] | None = None  # see `office/kit/live/`
    # For a script's form: how to answer when the virus scan refuses its file.
    refusing: Callable[[PageRequest, UserError], Response] | None = None
    citizen_files: bool = False  # taken while the scanner is down; see `viruses.scan_uploads`


class Entry(Struct, frozen=True):
    """A link in the navigation, shown to users who may open its page."""

    area: Area
    label: str  # a catalogue key
    path: str  # `{session}` becomes the session shown, or else the user's next one
    count: Callable[[PageRequest], int] | None = None  # the number of items waiting for the user
    also: str = ""  # the pages below this path belong to the entry too
    pages: Sequence[str] = ()  # routes that belong to it though they lie below another entry
    outside: int = 0  # its position in a department's or commune's navigation; 0 for none
    last: bool = False  # rarely used, so listed at the end of its area
    after_opening: bool = False  # `{session}` is one that has opened, by default the user's last
    shown: Callable[[PageRequest], bool] | None = None  # a further condition
    order: int = 100  # its position among its neighbours
    keywords: str = ""  # a catalogue key: other words by which the search box finds it
    tab: str = ""  # a catalogue key: its label among its own tabs, if that differs
    # Each of these takes the link out of the menu.
    parent: str = ""  # it is a tab of the entry with this path
    period: Period | None = None  # it is one of a meeting's own pages
    action: bool = False  # a button on some page leads there, and the search box finds it


class Slice(Struct, frozen=True, kw_only=True):
    """What a package adds to the office. Hooks: see `docs/contribute/office/use-a-hook.md`."""

    pages: Sequence[Page] = ()
    entries: Sequence[Entry] = ()
    jobs: Sequence[JobKind] = ()
    search: Sequence[Source] = ()
    today: Callable[[PageRequest], Iterable[Todo | Panel]] | None = None
    manual: str = "office"  # the page of the manual that the "?" on its pages opens
    hooks: Sequence[HookImplementation] = ()
