"""The sessions of the house as its pages use them: read at once, changed only by asking."""

from typing import Protocol

from hub.meeting.base import Asked, Command, Refused
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.session import PlanSession
from hub.meeting.state.meeting import Item, Meeting

Wishes = list[tuple[str, Command]]  # each with the id it is asked under


class StillOpening(Refused):
    """A session that is over is being read from the journal; `percent` of it is."""

    def __init__(self, number: int, percent: int) -> None:
        super().__init__("doors.session_opening", number=number, percent=percent)
        self.number = number
        self.percent = percent


class Sessions(Protocol):
    """What a page may do with sessions; it is called from a page's own thread."""

    def outlines(self) -> dict[int, Outline]:
        """Return every session there is in a few lines, by its number; none is opened for it."""
        ...

    def items(self, number: int) -> list[Item]:
        """Return a session's agenda items without opening it: their words, not stage or order."""
        ...

    def meeting(self, number: int, patience: float = 1.0) -> Meeting:
        """Return a session as it stands just now, opened if nobody has looked at it for long.

        Raises Refused when there is none, StillOpening when it takes longer than `patience`.
        """
        ...

    def meetings(self) -> dict[int, Meeting]:
        """Return the sessions that are open just now, the current one among them."""
        ...

    def current(self) -> int | None:
        """Return the number of the session that rights are read from."""
        ...

    def head(self, number: int) -> str:
        """Return the head digest of a session's journal, in hexadecimal."""
        ...

    def hour(self, number: int) -> int:
        """Return what o'clock it is by a session's screens, in microseconds since 1970."""
        ...

    def ask(self, number: int, asked: Asked, wishes: Wishes) -> None:
        """Ask for changes, in order and together, and wait until they are recorded.

        Raises the first refusal; what came after it was asked all the same.
        """
        ...

    def make(self, asked: Asked, command: PlanSession, wish: str = "") -> int:
        """Store a new session, serve it at once, and return its number.

        The same `wish`, sent again here or to another hub, makes no second one.
        """
        ...


class NoSessions:
    """A house in which no session is served."""

    def outlines(self) -> dict[int, Outline]:
        """Return nothing."""
        return {}

    def items(self, number: int) -> list[Item]:
        """Return nothing."""
        return []

    def meeting(self, number: int, patience: float = 0.0) -> Meeting:
        """Refuse."""
        raise Refused("doors.no_page")

    def meetings(self) -> dict[int, Meeting]:
        """Return nothing."""
        return {}

    def current(self) -> int | None:
        """Return nothing."""
        return None

    def head(self, number: int) -> str:
        """Return the digest of a journal nobody keeps."""
        return ""

    def hour(self, number: int) -> int:
        """Return an hour nobody reads."""
        return 0

    def ask(self, number: int, asked: Asked, wishes: Wishes) -> None:
        """Refuse."""
        raise Refused("record_unreachable")

    def make(self, asked: Asked, command: PlanSession, wish: str = "") -> int:
        """Refuse."""
        raise Refused("record_unreachable")
