"""Hooks, by which a package calls packages that it may not import, and the values they pass.

A slice is a feature package of the office. A subject is the key of the row that a page or a task is
about, such as `petition:12`. A paper is an official document in the incoming or outgoing register.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from enum import Enum, IntEnum, StrEnum, auto
from typing import TYPE_CHECKING, Any, NamedTuple

from msgspec import Struct
from sqlalchemy import Connection, Select

from hub.settings import Settings
from hub.web.requests import PageRequest

if TYPE_CHECKING:
    from office.kit.changes import Change
    from office.kit.register.history import HistoryEvent


class Hook[FunctionT]:
    """A point at which other packages add functions. The type argument is the function's type.

    The declaring package gets the functions from `office.kit.registry.implementations_of`.
    """

    def implement(self, function: FunctionT) -> HookImplementation:
        """Return the entry for a slice's `hooks`."""
        return HookImplementation(self, function)


class HookImplementation(NamedTuple):
    hook: Hook[Any]
    function: Any


class Slot(Enum):
    """A place on a page that other slices can fill. The comments show the subject that they get."""

    INCOMING = auto()  # document:12
    INCOMING_ARRIVAL = auto()  # document:12; the macro also gets the paper
    PREPARATION = auto()  # session:3; on the session's own page and its questioning page
    PEOPLE = auto()  # session:3; above the session's list of people
    GROUPS = auto()  # session:3; below the session's discussion groups
    ROSTER = auto()  # no subject; above the roster and the import of a session
    TERM_END = auto()  # the ISO day from which the new list counts; below the term's hand-over
    UNITS = auto()  # no subject; below the list of bodies
    UNIT_ROWS = auto()  # no subject; the macro is called for each body of that list, and gets it
    UNIT = auto()  # unit:12
    DISPLAYS = auto()  # no subject; the macro is called for each paired display, and gets it
    MEETING = auto()  # session:3; on the page of a body's meeting, for all who know of it
    INVITATION = auto()  # session:3; on a member's or guest's own page of such a meeting
    PETITION = auto()  # petition:12
    SUBMISSION = auto()  # submission:12, in the citizens' inbox
    LETTER = auto()  # letter:12
    CASE = auto()  # case:12, a report of the on-site feedback
    ERASURE = auto()  # submission:12 or reporter:12; on a waiting request about its personal data
    VERSION = auto()  # version:12; above the pages of a session's document
    RESOLUTION = auto()  # resolution:SESSION:ITEM
    ACT = auto()  # act:n12; above the text of an issued act in the library
    PAPER = auto()  # the subject of an issued outgoing paper, such as minutes:3
    QUESTIONING = auto()  # session:3; the macro also gets the page's block, "main" or "next"
    PROMISES = auto()  # promise:SESSION; the macro is called for each promise, and also gets it
    WORK = auto()  # the task's subject; on the page or link where a body reports on it
    TASK_ORIGIN = auto()  # the task's subject; the macro also gets a macro that draws one row


class Section(NamedTuple):
    """A part of another slice's page.

    `load` gets the request and the page's subject, and must check the user's rights. Its result
    is passed to `macro` of `template`. If it is None, the section is left out.
    """

    slot: Slot
    template: str
    macro: str
    load: Callable[[PageRequest, str], object]


class Phase(IntEnum):
    """The parts of a session's checklist, in order."""

    PLAN = auto()
    NOTICE = auto()
    PAPERS = auto()
    HALL = auto()
    SITTING = auto()
    RECORD = auto()
    SIGNING = auto()
    PUBLISHING = auto()
    ARCHIVE = auto()  # once this is done, the list proposes nothing more


class ChecklistItem(Struct, frozen=True, kw_only=True):
    """A line of a session's checklist. Its texts are in the user's language."""

    phase: Phase
    title: str
    detail: str
    act: str  # the label of its button
    path: str
    done: bool
    optional: bool = False  # never proposed as the next step
    progress: tuple[int, int] = (0, 0)  # so many of so many


class Tab(NamedTuple):
    """A tab above the registers of papers."""

    label: str  # a catalogue key
    path: str
    papers: int


class Origin(Struct, frozen=True, kw_only=True):
    """Where a task comes from. The fields are columns of the task."""

    source: str
    subject: str
    source_title: str
    source_path: str = ""
    quote: str = ""
    session: int | None = None


class Passage(Struct, frozen=True, kw_only=True):
    """A text from which tasks are proposed, with defaults for their fields."""

    origin: Origin  # each task gets its own `quote`
    text: str  # one paragraph per line
    day: date | None = None  # the text's date; deadlines without a year are relative to it
    whole: str = ""  # the name of the paper, if this is one of its articles
    single: bool = False  # propose one task instead of splitting the text
    lead: str = ""  # the responsible body, if the text names none
    helping: tuple[str, ...] = ()
    person: str = ""
    due: date | None = None
    place: str = ""
    paper: int | None = None  # the outgoing paper that carries the text, which may be recalled
    covered: tuple[str, ...] = ()  # paragraphs for which no task is proposed, because
    covered_by: str = ""  # this subject has their tasks


class Dependent(NamedTuple):
    """An open task or a public page that a change to its source would affect."""

    title: str
    path: str
    detail: str
    decidable: bool = False  # the user's `Choice` applies to it


class Choice(StrEnum):
    """The form field `dependents`: what becomes of the tasks that a change affects."""

    LATER = auto()  # they are marked, as they are without the field
    KEEP = auto()
    WITHDRAW = auto()
    ASK = auto()  # if there are any, save nothing and ask on a second page


class ConfirmationNeeded(Exception):
    """Rolls a change back, to ask first about what depends on these subjects."""

    def __init__(self, subjects: Collection[str]) -> None:
        super().__init__()
        self.subjects = sorted(subjects)


class PromiseResult(NamedTuple):
    """What has become of one promise: a verdict, and the tasks that it rests on."""

    shape: str  # a kind of the macro `state`
    verdict: str  # in the user's language, as are the tasks
    tasks: Sequence[str]


class PromiseResults(Struct, frozen=True):
    """What has become of the promises of a session."""

    by_id: dict[str, PromiseResult] = {}
    counts: dict[str, int] = {}  # by the catalogue key of a verdict


class SupervisionWork(NamedTuple):
    """A line of the reports on supervision. It is in Vietnamese, and quotes nothing secret."""

    day: date
    title: str
    by: str  # the name of the body or the delegate
    unit: int | None = None
    person: str = ""  # a delegate, who reports through their group


class RecipientStatus(Struct, frozen=True):
    """What a delivery channel reports about one recipient of a paper."""

    shape: str  # a kind of the macro `state`
    words: str
    remark: str = ""


class DeliveryStatus(Struct):
    """What a delivery channel knows about a sent paper beyond the register's own rows."""

    recalled: str = ""
    replaced: str = ""
    replaced_by: int | None = None
    needless: str = ""  # why it is not sent any more; the register sets it
    marks: dict[int, RecipientStatus] = {}  # by the id of a recipient in the register
    heirs: dict[int, str] = {}  # by the same id: the successor that got the paper instead
    called: dict[str, str] = {}  # display names, by a body's identifier

    @property
    def withdrawn(self) -> str:
        """The reasons why the paper is recalled, replaced or no longer sent, or ""."""
        return "; ".join(filter(None, (self.recalled, self.replaced, self.needless)))


class DeliveryChannel(NamedTuple):
    """Sends outgoing papers electronically, and reports on them to the register.

    A paper is an `OutgoingPaper` of `office.outgoing.tables`, which is above the kit.
    """

    template: str  # has the macros `on_paper`, `is_offered` and `send_strip`
    # Returns the value that these macros get for a paper.
    load: Callable[[Connection, PageRequest, Any], Mapping[str, object]]
    # Returns further entries for a paper's history, oldest first.
    history: Callable[[Connection, Any], list[HistoryEvent]]
    # Gets the `PaperRecipient`s by paper, and a language.
    statuses: Callable[[Connection, Mapping[int, Sequence[Any]], str], dict[int, DeliveryStatus]]
    withdrawn: Select[Any]  # the ids of recalled and replaced papers
    # Returns those of a paper's recipients to whom `send` would send it at the given time.
    reaches: Callable[[Connection, Settings, Any, Sequence[str], int], list[str]]
    send: Callable[[Change, Settings, Any], None]  # the signed file alone, on the usual terms
