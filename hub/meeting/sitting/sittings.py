"""Sittings suspended, resumed and closed, the session closed at its end, another sitting added."""

from collections.abc import Iterable
from datetime import datetime
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.agenda import end_business, go_on_all, halt_all
from hub.meeting.base import HALL, SECOND, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    refuse_closed_session,
    refuse_open_vote,
    refuse_outside_hall,
    refuse_undeclared_vote,
    require_open_sitting,
    require_sitting,
    require_text,
)
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.closed import UNDER_WAY, public_from
from hub.meeting.speaking.floor import clocks_stopped
from hub.meeting.speaking.speakers import floor_people
from hub.meeting.state.meeting import Meeting, Room, Scene, Sitting
from hub.meeting.votes.vote_end import closed_for_break

CHAIR = frozenset({Role.PRESIDING})
OFFICE = frozenset({Role.ADMINISTRATOR, Role.CLERK, Role.SECRETARY})
LONGEST_BREAK = 7 * 24 * 3600 * SECOND
OVER = ("declared", "annulled")


class SuspendSitting(Command, frozen=True):
    """Suspend the sitting, until a given moment if it is known; every clock stands still."""

    allowed: ClassVar = CHAIR
    sitting: str
    resumes_at: int | None = None
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        require_sitting(meeting, self.sitting)
        if require_open_sitting(meeting).id != self.sitting:
            raise UserError("sitting_not_open")
        closing = closed_for_break(meeting)
        _check_resumption(self.resumes_at, context.now)
        reason = require_text(self.reason, "reason_needed") if self.reason.strip() else ""
        pause = SittingSuspended(sitting=self.sitting, resumes_at=self.resumes_at, reason=reason)
        return [*closing, pause]


class ChangeResumption(Command, frozen=True):
    """Say anew when the suspended sitting goes on."""

    allowed: ClassVar = CHAIR | {Role.SECRETARY}
    sitting: str
    resumes_at: int | None = None

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        sitting = require_sitting(meeting, self.sitting)
        if sitting.stage is not Stage.SUSPENDED:
            raise UserError("sitting_not_suspended")
        if sitting.resumes_at == self.resumes_at:
            raise UserError("nothing_changed")
        _check_resumption(self.resumes_at, context.now)
        return [ResumptionChanged(sitting=self.sitting, resumes_at=self.resumes_at)]


class ResumeSitting(Command, frozen=True):
    """Go on with the suspended sitting."""

    allowed: ClassVar = CHAIR
    sitting: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        if require_sitting(meeting, self.sitting).stage is not Stage.SUSPENDED:
            raise UserError("sitting_not_suspended")
        return [SittingResumed(sitting=self.sitting)]


class CloseSitting(Command, frozen=True):
    """Close the sitting; speakers are thanked and items finished in every room.

    With `leave_waiting` the hall's item is not finished: it waits for a later sitting, with its
    queue.
    """

    allowed: ClassVar = CHAIR
    sitting: str
    leave_waiting: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        if require_sitting(meeting, self.sitting).stage not in UNDER_WAY:
            raise UserError("sitting_not_open")
        refuse_open_vote(meeting)
        refuse_undeclared_vote(meeting)
        ends = [
            end
            for room in meeting.rooms
            for end in end_business(meeting, room, waits=self.leave_waiting and room == HALL)
        ]
        return [*ends, SittingClosed(sitting=self.sitting)]


class CloseSession(Command, frozen=True):
    """Close the session; sittings that were planned and never opened will not be held."""

    allowed: ClassVar = CHAIR

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        if meeting.session.stage is not Stage.OPEN:
            raise UserError("session_not_open")
        if any(sitting.stage in UNDER_WAY for sitting in meeting.sittings.values()):
            raise UserError("sitting_still_open")
        return [SessionClosed()]


class AddSitting(Command, frozen=True):
    """Plan another sitting: the session takes longer than convened."""

    allowed: ClassVar = CHAIR | OFFICE
    title: str
    starts: str
    ends: str
    reason: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        if _local(self.ends) <= _local(self.starts):
            raise UserError("sitting_ends_before_it_starts")
        return [
            SittingAdded(
                title=require_text(self.title, "title_needed"),
                starts=self.starts,
                ends=self.ends,
                reason=require_text(self.reason, "reason_needed"),
            )
        ]


def _check_resumption(resumes_at: int | None, now: int) -> None:
    if resumes_at is not None and not now < resumes_at <= now + LONGEST_BREAK:
        raise UserError("resumption_out_of_range")


def _local(text: str) -> datetime:
    try:
        time = datetime.fromisoformat(text)
    except ValueError:
        raise UserError("wrong_time") from None
    return time.replace(tzinfo=None)


class SittingSuspended(Event, frozen=True):
    """The sitting is suspended; the clocks of items and speakers stand still.

    Whoever had the floor keeps it; the desk lets their clock run again after the break.
    """

    sitting: str
    resumes_at: int | None = None
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        sitting = replace(
            meeting.sittings[self.sitting], stage=Stage.SUSPENDED, resumes_at=self.resumes_at
        )
        still = replace(_with(meeting, sitting), items=halt_all(meeting, stamp.at))
        return clocks_stopped(still, stamp.at)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return {person for room in meeting.rooms for person in floor_people(meeting, room)}


class ResumptionChanged(Event, frozen=True):
    """The suspended sitting goes on at another time than said before."""

    sitting: str
    resumes_at: int | None = None

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return _with(meeting, replace(meeting.sittings[self.sitting], resumes_at=self.resumes_at))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class SittingResumed(Event, frozen=True):
    """The sitting goes on where it stood."""

    sitting: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        sitting = replace(meeting.sittings[self.sitting], stage=Stage.OPEN, resumes_at=None)
        return replace(_with(meeting, sitting), items=go_on_all(meeting, stamp.at))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class SittingClosed(Event, frozen=True):
    """The sitting is over: registration, microphones and decided votes go with it."""

    sitting: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        was = meeting.sittings[self.sitting]
        closed = replace(
            public_from(was, stamp.at),
            closed=was.closed,
            stage=Stage.CLOSED,
            closed_at=stamp.at,
            resumes_at=None,
        )
        rooms = {key: _cleared(meeting, room) for key, room in meeting.rooms.items()}
        return replace(_with(meeting, closed), rooms=rooms)


class SessionClosed(Event, frozen=True):
    """The session is over; its record stands."""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, session=replace(meeting.session, stage=Stage.CLOSED))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class SittingAdded(Event, frozen=True):
    """Another sitting is planned, named after this event."""

    title: str
    starts: str
    ends: str
    reason: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        added = Sitting(
            id=f"new-{stamp.number}", title=self.title, starts=self.starts, ends=self.ends
        )
        return _with(meeting, added)


def _with(meeting: Meeting, sitting: Sitting) -> Meeting:
    return replace(meeting, sittings={**meeting.sittings, sitting.id: sitting})


def _cleared(meeting: Meeting, room: Room) -> Room:
    vote = meeting.votes.get(room.vote or "")
    return replace(
        room,
        registration=False,
        debate=False,
        microphones=replace(room.microphones, open=(), asking=(), cut=()),
        scene=Scene(style=room.scene.style),
        vote=room.vote if vote is not None and vote.stage not in OVER else None,
        undoable=None,
    )


COMMANDS = (
    SuspendSitting,
    ChangeResumption,
    ResumeSitting,
    CloseSitting,
    CloseSession,
    AddSitting,
)
EVENTS = (
    SittingSuspended,
    ResumptionChanged,
    SittingResumed,
    SittingClosed,
    SessionClosed,
    SittingAdded,
)
