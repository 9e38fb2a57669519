"""Attendance of a sitting: who came, how and when, and whether that makes the quorum."""

from collections.abc import Iterable, Mapping
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, SECOND, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session, require_sitting, require_text
from hub.meeting.kinds import AttendanceKind, Stage
from hub.meeting.memo import memoize_last
from hub.meeting.people import Person, Role
from hub.meeting.rules import thresholds
from hub.meeting.sitting.check_in_day import refuse_before_day
from hub.meeting.sitting.membership import known_person, refuse_suspended
from hub.meeting.state.host_state import Threshold
from hub.meeting.state.meeting import Attendance, Meeting, Sitting

HERE = frozenset({AttendanceKind.PRESENT, AttendanceKind.LATE, AttendanceKind.ONLINE})
HERE_IN_PRIVATE = HERE - {AttendanceKind.ONLINE}
ATTENDING = HERE | {AttendanceKind.BEHALF}
ABSENT = frozenset({AttendanceKind.ABSENT_EXCUSED, AttendanceKind.ABSENT_UNEXCUSED})
COMING = frozenset({Role.DELEGATE, Role.PRESIDIUM, Role.INVITEE, Role.BEHALF})
ROLL = frozenset({Role.SECRETARY, Role.CLERK})
REMOTE = "remote"


def quorum_needed(total: int) -> int:
    """Return how many of `total` delegates make two thirds."""
    return thresholds.needed(thresholds.QUORUM, total)


def is_quorate(present: int, total: int) -> bool:
    """Say whether at least two thirds of all delegates are present."""
    return total > 0 and present >= quorum_needed(total)


def quorum_of(meeting: Meeting, total: int) -> int:
    """Return the quorum of `total` members. Of several bodies' shares, the lowest applies."""
    if meeting.host is None:
        return quorum_needed(total)
    return min((body.rules.quorum.of(total) for body in meeting.host.bodies), default=1)


def quorum_now(meeting: Meeting) -> int:
    """Return how many must be present, given who is. Each joint body needs its own quorum."""
    needed = quorum_of(meeting, total_delegates(meeting))
    if meeting.host is None:
        return needed
    present = set(present_delegates(meeting))
    for body in meeting.host.bodies:
        members = {*body.members, *body.suspended}.intersection(counted_delegates(meeting))
        missing = body.rules.quorum.of(len(members)) - len(members & present)
        if members and missing > 0 and body.rules.quorum is not Threshold.NONE:
            needed = max(needed, len(present) + missing)
    return needed


def total_delegates(meeting: Meeting) -> int:
    """Return N: the delegates in office, or as many as were elected where the council counts so."""
    serving = len(counted_delegates(meeting))
    if meeting.settings.total_counts == "elected":
        left_out = len(suspended_delegates(meeting)) - suspended_in_total(meeting)
        return max(serving, meeting.settings.elected_total - left_out)
    return serving


def counted_delegates(meeting: Meeting) -> tuple[str, ...]:
    """Return the delegates in office, with the suspended ones where the council counts them."""
    serving = _in_office(meeting.people)
    return serving + suspended_delegates(meeting) if suspended_in_total(meeting) else serving


def suspended_delegates(meeting: Meeting) -> tuple[str, ...]:
    """Return those who would have a vote if they were not suspended."""
    return _suspended(meeting.people)


def suspended_in_total(meeting: Meeting) -> int:
    """Return how many of N are suspended."""
    bodies = meeting.host.bodies if meeting.host else ()
    counts = bodies[0].suspended_in_total if bodies else meeting.settings.suspended_in_total
    return len(suspended_delegates(meeting)) if counts else 0


def sitting_at_hand(meeting: Meeting) -> str | None:
    """Return the sitting under way, else the next planned one, else the last one."""
    if meeting.sitting and meeting.sittings[meeting.sitting].stage is not Stage.CLOSED:
        return meeting.sitting
    planned = (key for key, sitting in meeting.sittings.items() if sitting.stage is Stage.PLANNED)
    return next(planned, meeting.sitting)


def present_delegates(meeting: Meeting, sitting: str | None = None) -> tuple[str, ...]:
    """Return the delegates in office who are present at the sitting at hand, remote ones included.

    Whom a closed sitting shuts out is not present at it. A lost connection changes nothing here.
    """
    sitting = sitting or sitting_at_hand(meeting)
    if sitting is None:
        return ()
    private = meeting.sittings[sitting].closed and meeting.settings.closed_stops_remote
    counted = HERE_IN_PRIVATE if private else HERE
    return _attending(meeting.people, meeting.attendance.get(sitting), counted)


@memoize_last
def _in_office(people: Mapping[str, Person]) -> tuple[str, ...]:
    return tuple(key for key, person in people.items() if person.mandate)


@memoize_last
def _suspended(people: Mapping[str, Person]) -> tuple[str, ...]:
    return tuple(key for key, person in people.items() if Role.DELEGATE in (person.suspended or ()))


@memoize_last
def _attending(
    people: Mapping[str, Person],
    roll: Mapping[str, Attendance] | None,
    counted: frozenset[AttendanceKind],
) -> tuple[str, ...]:
    known = roll or {}
    return tuple(key for key in _in_office(people) if key in known and known[key].kind in counted)


class CheckIn(Command, frozen=True):
    """Check in oneself on the tablet, on the sitting's day or while it lasts."""

    allowed: ClassVar = COMING
    sitting: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        person = known_person(meeting, context.actor)
        return [
            _arrival(meeting, self.sitting, person, context.now, how="tablet", room=person.room)
        ]


class CheckInCard(Command, frozen=True):
    """Check in whoever shows a card; a remote room's operator only that room's people."""

    allowed: ClassVar = ROLL | {Role.ROOM_OPERATOR}
    sitting: str
    person: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        person = known_person(meeting, self.person)
        if not context.roles(meeting) & ROLL:
            own = known_person(meeting, context.actor).room
            if not own == self.room == person.room:
                raise UserError("person_of_other_room")
        return [_arrival(meeting, self.sitting, person, context.now, how="card", room=self.room)]


class RecordAttendance(Command, frozen=True):
    """Enter how people attend a sitting: at the roll call, from a letter, or as a correction.

    Leave may be entered for any sitting ahead; a sitting that is over is corrected with a reason.
    The roll may be called for a sitting that is held early. It expires unless that opens that day.
    """

    allowed: ClassVar = ROLL
    sitting: str
    people: tuple[str, ...]
    kind: AttendanceKind
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        sitting = require_sitting(meeting, self.sitting)
        if self.kind not in ABSENT and sitting.stage is not Stage.CLOSED:
            _refuse_not_at_hand(meeting, self.sitting)
        if not self.people or len(set(self.people)) < len(self.people):
            raise UserError("people_needed")
        rooms: dict[str, list[str]] = {}
        for key in self.people:
            rooms.setdefault(self._room_of(meeting, known_person(meeting, key)), []).append(key)
        reason = self._checked_reason(sitting)
        return [
            AttendanceRecorded(
                sitting=self.sitting, people=tuple(keys), kind=self.kind, room=room, reason=reason
            )
            for room, keys in rooms.items()
        ]

    def _checked_reason(self, sitting: Sitting) -> str:
        needed = sitting.stage is Stage.CLOSED or self.kind is AttendanceKind.ABSENT_EXCUSED
        return require_text(self.reason, "reason_needed") if needed or self.reason.strip() else ""

    def _room_of(self, meeting: Meeting, person: Person) -> str:
        """Return where the person is when attending so, or raise UserError when it can't be."""
        if meeting.sittings[self.sitting].stage is not Stage.CLOSED:
            refuse_suspended(person)
        if self.kind in ATTENDING and _on_behalf(person) is not (
            self.kind is AttendanceKind.BEHALF
        ):
            raise UserError("attends_on_behalf" if _on_behalf(person) else "not_on_behalf")
        earlier = meeting.attendance.get(self.sitting, {}).get(person.id)
        if self.kind is AttendanceKind.LEFT_EARLY:
            if earlier is None or earlier.kind not in ATTENDING:
                raise UserError("not_attending")
            return earlier.room
        room = person.room if self.room == HALL else self.room
        remote = meeting.rooms[room].kind == REMOTE
        if self.kind is AttendanceKind.ONLINE and not remote:
            raise UserError("room_not_remote")
        if self.kind in (AttendanceKind.PRESENT, AttendanceKind.LATE):
            return HALL
        return room


class LeaveEarly(Command, frozen=True):
    """Tell that one leaves before the end."""

    allowed: ClassVar = COMING
    sitting: str
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _refuse_not_at_hand(meeting, self.sitting)
        earlier = meeting.attendance.get(self.sitting, {}).get(context.actor)
        if earlier is None or earlier.kind not in ATTENDING:
            raise UserError("not_attending")
        reason = require_text(self.reason, "reason_needed") if self.reason.strip() else ""
        return [
            AttendanceRecorded(
                sitting=self.sitting,
                people=(context.actor,),
                kind=AttendanceKind.LEFT_EARLY,
                how="tablet",
                room=earlier.room,
                reason=reason,
            )
        ]


def _on_behalf(person: Person) -> bool:
    return Role.BEHALF in person.roles


def _refuse_not_at_hand(meeting: Meeting, sitting: str) -> None:
    stage = require_sitting(meeting, sitting).stage
    if stage is Stage.CLOSED:
        raise UserError("sitting_closed")
    if sitting != sitting_at_hand(meeting):
        raise UserError("sitting_not_at_hand")


def _arrival(
    meeting: Meeting, sitting: str, person: Person, now: int, *, how: str, room: str
) -> Event:
    """Return that somebody has come, or raise UserError: one rule for tablet and card."""
    refuse_suspended(person)
    _refuse_not_at_hand(meeting, sitting)
    refuse_before_day(meeting, meeting.sittings[sitting], now)
    earlier = meeting.attendance.get(sitting, {}).get(person.id)
    if earlier is not None and earlier.kind in ATTENDING:
        raise UserError("already_checked_in")
    if not COMING & set(person.roles):
        raise UserError("does_not_attend")
    kind = _kind_of_arrival(meeting, meeting.sittings[sitting], person, now, room)
    if earlier is not None and earlier.came and kind is AttendanceKind.LATE:
        kind = earlier.came  # whoever left and returns is as late as the first time
    return CheckedIn(sitting=sitting, person=person.id, kind=kind, how=how, room=room)


def _kind_of_arrival(
    meeting: Meeting, sitting: Sitting, person: Person, now: int, room: str
) -> AttendanceKind:
    if _on_behalf(person):
        return AttendanceKind.BEHALF
    if meeting.rooms[room].kind == REMOTE:
        return AttendanceKind.ONLINE
    grace = meeting.settings.late_after_minutes * 60 * SECOND
    if sitting.opened_at is not None and now > sitting.opened_at + grace:
        return AttendanceKind.LATE
    return AttendanceKind.PRESENT


class CheckedIn(Event, frozen=True):
    """Somebody has come to a sitting; attending on a delegate's behalf never counts."""

    sitting: str
    person: str
    kind: AttendanceKind
    how: str = "tablet"
    room: str = HALL

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        came = Attendance(kind=self.kind, at=stamp.at, how=self.how, room=self.room)
        return _with_attendance(meeting, self.sitting, {self.person: came})

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return (self.person,)


class AttendanceRecorded(Event, frozen=True):
    """It is on record how these people attend a sitting."""

    sitting: str
    people: tuple[str, ...]
    kind: AttendanceKind
    how: str = "clerk"
    room: str = HALL
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        roll = meeting.attendance.get(self.sitting, {})
        left = self.kind is AttendanceKind.LEFT_EARLY
        recorded = Attendance(
            kind=self.kind, at=stamp.at, how=self.how, room=self.room, reason=self.reason
        )
        return _with_attendance(
            meeting,
            self.sitting,
            {key: replace(recorded, came=roll[key].kind if left else None) for key in self.people},
        )

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return self.people


def _with_attendance(meeting: Meeting, sitting: str, recorded: dict[str, Attendance]) -> Meeting:
    roll = {**meeting.attendance.get(sitting, {}), **recorded}
    return replace(meeting, attendance={**meeting.attendance, sitting: roll})


COMMANDS = (CheckIn, CheckInCard, RecordAttendance, LeaveEarly)
EVENTS = (CheckedIn, AttendanceRecorded)
