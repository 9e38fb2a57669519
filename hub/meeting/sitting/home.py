"""Somebody falls ill or is kept away and attends from home, or comes back into the hall."""

from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event
from hub.meeting.conditions import refuse_closed_session, refuse_open_vote, refuse_outside_hall
from hub.meeting.kinds import AttendanceKind, Stage
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import (
    ATTENDING,
    COMING,
    REMOTE,
    ROLL,
    AttendanceRecorded,
    sitting_at_hand,
)
from hub.meeting.sitting.membership import PersonChanged, known_person
from hub.meeting.sitting.roll import whereabouts
from hub.meeting.sitting.rooms import RoomAdded
from hub.meeting.state.meeting import Meeting

HOME = "home"  # a remote room without an operator: each there sends from a device of their own
HOME_NAME = "Tại nhà"


class AttendFromHome(Command, frozen=True):
    """Let somebody attend from home, or in the hall again; it checks in nobody who has not come."""

    allowed: ClassVar = ROLL | {Role.PRESIDING}
    person: str
    home: bool = True

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        refuse_open_vote(meeting)
        person = known_person(meeting, self.person)
        room = HOME if self.home else HALL
        if not COMING & set(person.roles):
            raise UserError("does_not_attend")
        if person.room == room == whereabouts(meeting, person.id):
            raise UserError("nothing_changed")
        if self.home and meeting.rooms[HALL].presiding == person.id:
            raise UserError("presides_now")
        moved = PersonChanged(person=replace(person, room=room))
        return [*(_home(meeting) if self.home else ()), moved, *self._roll(meeting, room)]

    def _roll(self, meeting: Meeting, room: str) -> list[Event]:
        """Return that whoever attends a sitting goes on attending it, from there."""
        sitting = sitting_at_hand(meeting) or ""
        was = meeting.attendance.get(sitting, {}).get(self.person)
        if not was or was.kind not in ATTENDING or meeting.sittings[sitting].stage is Stage.CLOSED:
            return []
        attendance_kind = AttendanceKind.ONLINE if self.home else AttendanceKind.PRESENT
        kind = was.kind if was.kind is AttendanceKind.BEHALF else attendance_kind
        return [AttendanceRecorded(sitting=sitting, people=(self.person,), kind=kind, room=room)]


def _home(meeting: Meeting) -> list[Event]:
    """Return that there is a room for those at home, unless there is one."""
    if HOME not in meeting.rooms:
        return [RoomAdded(room=HOME, title=HOME_NAME, kind=REMOTE, joins=HALL)]
    if meeting.rooms[HOME].joins != HALL:
        raise UserError("room_not_remote")
    return []


COMMANDS = (AttendFromHome,)
EVENTS = ()
