"""The rehearsal: a tablet tells which message it has shown, and how long its way to the hub is."""

from collections.abc import Iterable
from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.kinds import Mark
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting

LONGEST_TRIP = 600_000  # milliseconds: whatever took longer was no way but a sleep


class TellShown(Command, frozen=True):
    """Report that this tablet displays a message; `trip` is its shortest round-trip time (ms)."""

    allowed: ClassVar = frozenset({Role.DELEGATE, Role.INVITEE, Role.BEHALF})
    notice: str
    trip: int

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if meeting.mark is not Mark.REHEARSAL:
            raise UserError("no_rehearsal")
        if self.notice not in meeting.notices:
            raise UserError("unknown_notice")
        if not 0 <= self.trip <= LONGEST_TRIP:
            raise UserError("wrong_trip")
        return [NoticeShown(notice=self.notice, person=context.actor, trip=self.trip)]


class NoticeShown(Event, frozen=True):
    """A message stood on somebody's tablet; nothing follows from it but the rehearsal's report."""

    paced: ClassVar = True
    notice: str
    person: str
    trip: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return meeting

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (TellShown,)
EVENTS = (NoticeShown,)
