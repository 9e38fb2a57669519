"""The types with which a slice declares itself, as `SLICE` in its `slice.py`.

A slice is a feature package of the office. Its `templates/`, `words/` and `migrations/` are found
in its folder.

A subject is the key of a row, such as `document:12`. A paper is an official document in a register.
A change is a logged transaction. A catalogue key names a translated text. A package that is "above
the kit" cannot be imported from here.
"""

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from datetime import date
from enum import StrEnum, auto
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, Engine, Select
from starlette.responses import Response
from starlette.websockets import WebSocket

from hub.auth.service import Door
from hub.errors import UserError
from hub.meeting.state.host_state import Body
from hub.meeting.state.meeting import Meeting
from hub.settings import Settings
from hub.web.access import SESSION_PAGES, STAFF_DOOR, Allowed, OwnPage
from hub.web.requests import MAX_FIELDS, Endpoint, PageRequest
from hub.web.users import Site
from office.kit.calendar_entries import CalendarEntry, CalendarQuery
from office.kit.changes import Change
from office.kit.connections import ServiceConnection
from office.kit.holdings import Holding
from office.kit.hooks import (
    ChecklistItem,
    DeliveryChannel,
    Dependent,
    HookImplementation,
    Passage,
    PromiseResults,
    Section,
    SupervisionWork,
    Tab,
)
from office.kit.jobs import JobKind
from office.kit.notices.tables import Notice
from office.kit.rights.rules import Actor
from office.kit.rights.tables import Unit
from office.kit.search.sources import Source
from office.kit.today import Panel, Todo

SESSIONS = "/office/prepare"
MEETINGS = "/office/meetings"
SESSION = SESSION_PAGES
MY = "/my"  # a delegate's own pages

Handler = Callable[[PageRequest], Response]
TaskSource = Callable[[Connection, str, Actor | None], list[Passage]]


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


class SigningNote(Struct, frozen=True):
    """What a signer must know about a paper, with a link to the details."""

    text: str
    path: str
    label: str


class Slice(Struct, frozen=True, kw_only=True):
    """What a package adds to the office. Hooks: see `docs/contribute/office/use-a-hook.md`."""

    pages: Sequence[Page] = ()
    entries: Sequence[Entry] = ()
    jobs: Sequence[JobKind] = ()
    search: Sequence[Source] = ()
    connections: Sequence[ServiceConnection] = ()
    hooks: Sequence[HookImplementation] = ()  # a new hook goes here, and gets no field below
    today: Callable[[PageRequest], Iterable[Todo | Panel]] | None = None
    assignment: object = None  # an `AssignmentKind` of `office.assignments`, which is above the kit
    submission_tracks: Sequence[object] = ()  # `Track`s of `office.submissions`, also above the kit
    papers: Mapping[str, object] = {}  # `DraftLoader`s of `office.paperwork`, by a subject's prefix
    manual: str = "office"  # the page of the manual that the "?" on its pages opens
    for_macros: Mapping[str, object] = {}  # values that its macros need, passed to every template
    demo: Callable[[Site], None] | None = None  # adds made-up data to a new demonstration
    # Called with the id of an outgoing paper before it is signed or numbered; it may refuse.
    before_signing: Callable[[Engine, Settings, int], None] | None = None
    # Called with the same id by the pages on which it is signed.
    signing_notes: Callable[[PageRequest, int], Iterable[SigningNote]] | None = None
    # The next four get an `OutgoingPaper` of `office.outgoing.tables`, which is above the kit.
    # Called with a paper on its way or issued. Returns the slice's page that shows it to this user.
    paper_page: Callable[[PageRequest, Any], str | None] | None = None
    # Called with an outgoing paper, inside the change that issues it.
    issued: Callable[[Change, Any], None] | None = None
    # The same, inside the change that annuls its number.
    annulled: Callable[[Change, Any], None] | None = None
    # The same, inside the change that withdraws or returns it before it has a number.
    withdrawn: Callable[[Change, Any], None] | None = None
    # Called with a unit and its successor, inside the change that merges them, which may be undone.
    # Transfers the unit's open work, and returns the counts by catalogue key.
    merged: Callable[[Change, Unit, Unit], Mapping[str, int]] | None = None
    holdings: Sequence[Holding] = ()  # what a person can hold, and hands over on leaving
    # Yields the bodies of a day that can meet although they are no unit.
    teams: Callable[[Connection, date], Iterable[Body]] | None = None
    # Called with the keys of bodies. Yields the `Matter`s that start their next agenda, or titles.
    agenda_start: Callable[[PageRequest, Sequence[str]], Iterable[Any]] | None = None
    sections: Sequence[Section] = ()
    # Called with a `SessionContext` of `office.session.access`, which is above the kit.
    checklist: Callable[[PageRequest, Any], Iterable[ChecklistItem]] | None = None
    # Called with a year by the pages of the registers of papers.
    register_tabs: Callable[[Connection, PageRequest, int], Iterable[Tab]] | None = None
    delivery_channel: DeliveryChannel | None = None  # only the first slice's is used
    # By the prefix of a subject; see `office/tasks/giving/sources.py`.
    task_sources: Mapping[str, TaskSource] = {}
    # By the same prefix: the tables after whose change those tasks are compared with their sources.
    source_tables: Mapping[str, Collection[str]] = {}
    # Called with subjects by a form that is about to change them.
    dependents: Callable[[PageRequest, Collection[str]], Iterable[Dependent]] | None = None
    # Called at the end of every change, whose `touched` says what it wrote.
    changed: Callable[[Change], None] | None = None
    # Called with a session by its questioning page and report. Only the first slice's is used.
    promise_results: Callable[[PageRequest, int], PromiseResults] | None = None
    # Called with a meeting, a vote and the secret items, if a resolution was adopted without a
    # draft. Returns its `Official` text, or None. Only the first slice's is used.
    compose_resolution: Callable[[Meeting, str, Collection[str]], Any] | None = None
    # Called with the first and the last day of a report on supervision.
    supervision_work: Callable[[Connection, date, date], Iterable[SupervisionWork]] | None = None
    # Selects one column: the subjects, such as `document:12`, on which the slice has open work.
    open_subjects: Select[Any] | None = None
    # Selects the ids of issued papers that a later edition replaces.
    corrected_papers: Select[Any] | None = None
    # Selects `notation` and `day` of the council's papers whose number was typed into the slice.
    typed_numbers: Select[*tuple[Any, ...]] | None = None
    # Called with a notice and the time before it is mailed. True keeps it out of the mail.
    notice_outdated: Callable[[Connection, Notice, int], bool] | None = None
    # Called with a notice whose reader has no password, whether they have a PIN, and the time.
    # True keeps it out of the mail: the slice sends it with a link that needs no account.
    mail_with_link: Callable[[Connection, Notice, bool, int], bool] | None = None
    # Yields the slice's events on some days, for the calendars and the weekly schedule.
    calendar: Callable[[Connection, CalendarQuery], Iterable[CalendarEntry]] | None = None
    own_page: OwnPage | None = None
    # Called with a body's meeting after the hub has given it the members of its day.
    members_changed: Callable[[Site, int], None] | None = None

    # The hooks below protect state secrets; see `SECRECY_SLICES` in `office/slices.py`.
    # Called inside the change that erases a file as a state secret, whether or not its item is one.
    erased: Callable[[Change], None] | None = None
    # Called with a session, an item and its parts, inside the change that marks it a state secret.
    made_secret: Callable[[Change, int, Collection[str]], None] | None = None
    # Called with subjects, such as `document:12`, inside the change that erases their text.
    subjects_erased: Callable[[Change, Collection[str]], None] | None = None
    # Selects the ids of outgoing papers whose PDF nobody may see.
    withheld_papers: Select[Any] | None = None
    appraised_items: Select[*tuple[Any, ...]] | None = None
    # Selects `unit`, `plenary` and `draft`: a committee, and the item that it is to appraise.
    assigned_items: Select[*tuple[Any, ...]] | None = None
    # Selects the `subject` of each task whose lead may send corrected files once it is done.
    correctable_subjects: Select[*tuple[Any, ...]] | None = None

    # The hooks below keep a citizen's matter together as it moves between registers.
    # Called with a petition that is about to become a letter. Returns the id of its sealed writer.
    petition_writer: Callable[[Change, Settings, int], int | None] | None = None
    # Called with a letter that is new, or whose writer has become protected.
    letter_entered: Callable[[Change, Settings, int], None] | None = None
    # Called with `submission` or `reporter` and its id, before that is erased on request. Returns
    # the keys that explain what stays.
    erasing_sender: Callable[[Change, Settings, str, int], Sequence[str]] | None = None
    # Called with a reporter who is erased on request. Returns the keys that explain what stays.
    reporter_erased: Callable[[Change, Settings, int], Sequence[str]] | None = None
