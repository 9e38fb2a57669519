"""The copies of the record: on two machines' disks, or on one alone because somebody decided so."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session, require_text
from hub.meeting.people import Role
from hub.meeting.shapes import CopiesShape
from hub.meeting.state.copy_state import Copies
from hub.meeting.state.meeting import Meeting


class GoOnWithOneCopy(Command, frozen=True):
    """Go on though the second copy is missing: what is recorded now is on one disk alone."""

    allowed: ClassVar = frozenset({Role.PRESIDING, Role.TECHNICIAN})
    frees_record: ClassVar = True
    reason: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        reason = require_text(self.reason, "reason_needed")
        if not meeting.copies.two:
            raise UserError("no_second_copy")
        return [WentOnWithOneCopy(by=context.actor, reason=reason, reign=meeting.copies.reign)]


class RecordCopies(Command, frozen=True):
    """Record how many copies there are, as the database says; `by` and `reason` where known."""

    allowed: ClassVar = frozenset({Role.HUB})
    two: bool
    reign: int = 0
    by: str = ""
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        copies = meeting.copies
        # A hub may have noticed before whoever decided it could say so: the name still counts.
        named = bool(self.by and not copies.by and not self.two)
        if (copies.two, copies.reign) == (self.two, self.reign) and not named:
            raise UserError("nothing_changed")
        if self.two:
            return [TwoCopiesKept(reign=self.reign)]
        return [WentOnWithOneCopy(by=self.by, reason=self.reason, reign=self.reign)]


class WentOnWithOneCopy(Event, frozen=True):
    """From here on the record is on one disk alone; `reign` counts the machines that kept it."""

    by: str = ""
    reason: str = ""
    reign: int = 0

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        copies = Copies(two=False, since=stamp.at, by=self.by, reason=self.reason, reign=self.reign)
        return replace(meeting, copies=copies)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class TwoCopiesKept(Event, frozen=True):
    """From here on whatever is recorded is on two disks before anybody is told."""

    reign: int = 0

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, copies=Copies(two=True, since=stamp.at, reign=self.reign))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


def copies_shape(meeting: Meeting) -> CopiesShape | None:
    """Return how many copies there are; nothing where nobody ever spoke of two."""
    copies = meeting.copies
    if copies.two is None:
        return None
    return CopiesShape(
        two=copies.two, since=copies.since, by=copies.by or None, reason=copies.reason or None
    )


COMMANDS = (GoOnWithOneCopy, RecordCopies)
EVENTS = (WentOnWithOneCopy, TwoCopiesKept)
