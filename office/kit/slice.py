"""What a slice tells the office about itself, as `SLICE` in its `slice.py`.

Its `templates/`, `words/` and `migrations/` are found in its folder.
"""

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from enum import StrEnum, auto
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, Row
from starlette.responses import Response
from starlette.websockets import WebSocket

from hub.auth.doors import Door
from hub.web.asking import FIELDS, Ask, Endpoint
from hub.web.pages import STAFF_DOOR, Allowed
from hub.web.visit import Site
from office.kit.changes import Change
from office.kit.jobs import JobKind
from office.kit.search.sources import Source
from office.kit.today import Panel, Todo

SESSION = "/office/sessions/{session}"

Handler = Callable[[Ask], Response]


class Area(StrEnum):
    """The areas of the office, in the order in which they are shown."""

    TODAY = auto()
    PREPARE = auto()
    DOCUMENTS = auto()
    MINUTES = auto()
    ARCHIVE = auto()
    PETITIONS = auto()
    LETTERS = auto()
    FEEDBACK = auto()
    TASKS = auto()
    SUPERVISION = auto()
    PROMISES = auto()
    REGISTERS = auto()
    PORTAL = auto()
    CENTRE = auto()
    REPORTS = auto()
    SETTINGS = auto()


class Page(Struct, frozen=True):
    """An address, who gets past the guard to it, and what answers there."""

    path: str
    allowed: Allowed
    get: Handler | None = None
    post: Handler | None = None  # runs only for a form that this hub showed to this browser
    fields: int = FIELDS  # how many the form may have
    file: bool = False  # the form may bring files, up to the upload limit
    doors: tuple[Door, ...] = STAFF_DOOR
    raw: Mapping[str, Endpoint] = {}  # by method, for what is no form; behind the guard as well
    socket: Callable[[WebSocket], Awaitable[None]] | None = None  # see `office/kit/live/`


class Entry(Struct, frozen=True):
    """A link in an area, shown to whoever may see the page it leads to."""

    area: Area
    label: str  # a key of the words
    path: str  # `{session}` becomes the session being looked at, or else the current one
    count: Callable[[Ask], int] | None = None  # what waits there for the visitor
    also: str = ""  # the pages below this path belong to the entry too
    pages: Sequence[str] = ()  # routes that belong to it though they lie below another entry
    outside: int = 0  # its place among the only areas that a department or commune has
    last: bool = False  # seldom needed, so it stands below the daily work of its area


class Slice(Struct, frozen=True, kw_only=True):
    """One subject of the office."""

    pages: Sequence[Page] = ()
    entries: Sequence[Entry] = ()
    jobs: Sequence[JobKind] = ()
    search: Sequence[Source] = ()
    today: Callable[[Ask], Iterable[Todo | Panel]] | None = None
    manual: str = "office"  # the page of docs/manual that the "?" on its pages opens
    for_macros: Mapping[str, object] = {}  # what its macros need, on every page that may call them
    demo: Callable[[Site], None] | None = None  # adds made-up data to a new demonstration
    seldom: Callable[[Connection], Iterable[Area]] | None = None  # areas that the menu folds away
    # Called with the row of an outgoing paper, inside the change that issues it.
    issued: Callable[[Change, Row[Any]], None] | None = None
    # The same, inside the change that annuls its number.
    annulled: Callable[[Change, Row[Any]], None] | None = None
    # Called inside the change that erases a file as a state secret, whether or not its item is one.
    erased: Callable[[Change], None] | None = None
    # Called with a session, an item and its parts, inside the change that marks it a state secret.
    made_secret: Callable[[Change, int, Collection[str]], None] | None = None
    # Called with a unit and its heir, inside the change that merges them, which may be undone.
    # Hands over what is still owed, and returns how many by the key of the words for them.
    merged: Callable[[Change, Row[Any], Row[Any]], Mapping[str, int]] | None = None
