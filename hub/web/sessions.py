"""The interface through which pages read council sessions and submit commands to them."""

from typing import Protocol

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.meeting.base import Command, CommandContext
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import PlanSession
from hub.meeting.state.meeting import Item, Meeting

CommandList = list[tuple[str, Command]]  # (command id, command)


class SessionLoading(UserError):
    """A past session is still being loaded from the journal; `percent` is the progress."""

    def __init__(self, number: int, percent: int) -> None:
        super().__init__("doors.session_opening", number=number, percent=percent)
        self.number = number
        self.percent = percent


class Sessions(Protocol):
    """Access to council sessions from a page handler's thread."""

    def outlines(self) -> dict[int, Outline]:
        """Return the sessions' outlines by number, without loading any.

        The bodies' meetings are private and left out; `known_outlines` adds a user's own.
        """
        ...

    def items(self, number: int) -> list[Item]:
        """Return a session's items without loading it. Order and progress may be missing."""
        ...

    def meeting(self, number: int, patience: float = 1.0) -> Meeting:
        """Return a session's current state, loading it if necessary.

        Raise UserError if it does not exist, or SessionLoading after `patience` seconds.
        """
        ...

    def meetings(self) -> dict[int, Meeting]:
        """Return the loaded sessions, which include the current one."""
        ...

    def schedule(self) -> Schedule:
        """Return the order of the sessions and people's roles in them."""
        ...

    def current(self) -> int | None:
        """Return the number of the session that the hall shows."""
        ...

    def head(self, number: int) -> str:
        """Return the head digest of a session's journal, in hexadecimal."""
        ...

    def hour(self, number: int) -> int:
        """Return the wall-clock time on a session's screens, in microseconds since 1970."""
        ...

    def ask(self, number: int, context: CommandContext, commands: CommandList) -> None:
        """Submit commands together, in order, and wait until they are recorded.

        Raise the first refusal. The commands after it have still been submitted.
        """
        ...

    def make(self, context: CommandContext, command: PlanSession, wish: str = "") -> int:
        """Create a session, start serving it and return its number.

        `wish` is an idempotency key, which also holds across hubs.
        """
        ...


class NoSessions:
    """The `Sessions` of an application that serves none."""

    def outlines(self) -> dict[int, Outline]:
        return {}

    def items(self, number: int) -> list[Item]:
        return []

    def meeting(self, number: int, patience: float = 0.0) -> Meeting:
        raise NotFound

    def meetings(self) -> dict[int, Meeting]:
        return {}

    def schedule(self) -> Schedule:
        return Schedule({}, localtime(0))

    def current(self) -> int | None:
        return None

    def head(self, number: int) -> str:
        return ""

    def hour(self, number: int) -> int:
        return 0

    def ask(self, number: int, context: CommandContext, commands: CommandList) -> None:
        raise UserError("record_unreachable")

    def make(self, context: CommandContext, command: PlanSession, wish: str = "") -> int:
        raise UserError("record_unreachable")
