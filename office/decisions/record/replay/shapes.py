"""What a page asks about the past, and the answer."""

from enum import StrEnum, auto

from msgspec import Struct

from hub.meeting.base import HALL
from hub.meeting.people import Role
from office.kit.roles import RECORD_READERS


class Screen(StrEnum):
    HALL = auto()
    DESK = auto()
    TABLET = auto()


class Visitor(Struct, frozen=True):
    """The user of the replay page, with their roles in that session today."""

    person: str
    roles: frozenset[Role]

    @property
    def at_desk(self) -> bool:
        """Whether they may see what the desk saw. Anybody else sees only the open hall."""
        return bool(self.roles & RECORD_READERS)


class ReplayQuery(Struct, frozen=True, kw_only=True):
    """The wanted screen and moment: an event, or a typed time whose day defaults to `day`."""

    visitor: Visitor
    secret: frozenset[str] = frozenset()
    screen: Screen = Screen.HALL
    room: str = HALL
    person: str = ""
    event: int | None = None
    typed: str = ""
    day: str = ""
    today: int = 0  # the hour just now


class EventRow(Struct, frozen=True):
    """A row of the event list. It stands for `count` like events, and names the last."""

    number: int
    hour: int
    kind: str
    about: str
    count: int


class Block(Struct, frozen=True):
    """Something on the scrubber, and the event that a press on it leads to."""

    number: int
    since: int
    until: int
    title: str = ""
    mark: str = ""


class Scrubber(Struct, frozen=True, kw_only=True):
    """All sittings, and what happened in the one that is `shown`."""

    sittings: tuple[Block, ...]
    shown: Block
    items: tuple[Block, ...]
    speeches: tuple[Block, ...]
    votes: tuple[Block, ...]


class ScreenSnapshot(Struct, frozen=True, kw_only=True):
    """A screen's frames as JSON, or why it is `withheld`; `omitted` names what they lack."""

    frames: str = ""
    withheld: str = ""
    omitted: tuple[str, ...] = ()
    presented: int = 0  # a document's version
    page: int = 0
    sitting: str = ""
    clips: tuple[str, ...] = ()  # that may hold this moment


class Moment(Struct, frozen=True, kw_only=True):
    """One past moment as the page shows it.

    `at` is the journal's time. `by_hour` says that its wall-clock second identifies it.
    """

    number: int
    last: int
    at: int
    hour: int
    by_hour: bool
    room: str
    picture: ScreenSnapshot
    rows: tuple[EventRow, ...]
    steps: dict[str, int]  # where each key leads; 0 is nowhere
    scrubber: Scrubber
