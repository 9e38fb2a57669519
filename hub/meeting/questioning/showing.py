"""The chair lets the room see a promise, or hides it again."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.people import Role
from hub.meeting.public_record import has_closed_wording
from hub.meeting.questioning.promises import (
    closings,
    is_on_wall,
    is_shown,
    standing_promise,
    with_promise,
)
from hub.meeting.sitting.closed import sits_in_private
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import Showing


class ShowPromise(Command, frozen=True):
    """Show a promise on the tablets, and on the wall until the next speaker is called.

    With `shown` false it leaves both. Closing or opening the doors hides all promises, and a
    wording from a closed sitting is never shown in public.
    """

    allowed: ClassVar = frozenset({Role.PRESIDING})
    promise: str
    shown: bool = True

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        promise = standing_promise(meeting, self.promise)
        if promise.room != self.room:
            raise UserError("unknown_promise")
        if is_on_wall(meeting, promise) if self.shown else not is_shown(meeting, promise):
            raise UserError("nothing_changed")
        if has_closed_wording(meeting, promise) and not sits_in_private(meeting):
            raise UserError("promise_made_in_private")
        return [PromiseShown(promise=promise.id, shown=self.shown)]


class PromiseShown(Event, frozen=True, kw_only=True):
    """The room sees a promise, or no longer does."""

    promise: str
    shown: bool

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        promise = meeting.questioning.promises[self.promise]
        if not self.shown:
            return with_promise(meeting, replace(promise, showing=None))
        room = meeting.rooms[promise.room]
        showing = Showing(
            at=stamp.at,
            sitting=meeting.sitting,
            item=room.item,
            closings=closings(meeting),
            private=sits_in_private(meeting),
        )
        shown = with_promise(meeting, replace(promise, showing=showing))
        return shown.with_room(room.id, promises=(*room.promises, promise.id))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (ShowPromise,)
EVENTS = (PromiseShown,)
