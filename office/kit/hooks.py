"""Hooks, by which a package calls packages that it may not import, and the values they pass."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from enum import Enum, StrEnum, auto
from typing import TYPE_CHECKING, Any, NamedTuple

from hub.web.access import OwnPage
from hub.web.requests import PageRequest
from hub.web.users import Site

if TYPE_CHECKING:
    from office.kit.changes import Change


class Reach(Enum):
    """Which slices a hook asks."""

    LISTED = auto()  # data must stay consistent while a module is off
    ACTIVE = auto()  # only those whose module is on
    SECRECY = auto()  # also those in `SECRECY_SLICES` that are no longer listed


class Hook[T]:
    """A point at which other packages add a function, a query or a value of the type `T`.

    The declaring package gets them from `office.kit.registry.implementations_of`.
    """

    def __init__(self, reach: Reach = Reach.LISTED) -> None:
        self.reach = reach

    def implement(self, value: T) -> HookImplementation:
        return HookImplementation(self, value)


class HookImplementation(NamedTuple):
    hook: Hook[Any]
    value: Any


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


SECTIONS: Hook[Sequence[Section]] = Hook(Reach.ACTIVE)
# Values that a slice's macros need. Every template gets them.
MACRO_VALUES: Hook[Mapping[str, object]] = Hook()
# Called with subjects by a form that is about to change them.
DEPENDENTS: Hook[Callable[[PageRequest, Collection[str]], Iterable[Dependent]]] = Hook()
# Called with subjects inside the change that erases their text.
SUBJECTS_ERASED: Hook[Callable[[Change, Collection[str]], None]] = Hook(Reach.SECRECY)
# Adds made-up data to a new demonstration.
DEMO_DATA: Hook[Callable[[Site], None]] = Hook()
# Names a page that the user may open, in place of one that is refused.
OWN_PAGE: Hook[OwnPage] = Hook()
