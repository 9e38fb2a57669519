"""The roll of a sitting as screens show it, and from which room everybody takes part."""

from functools import partial

from hub.meeting.kinds import AttendanceKind
from hub.meeting.memo import MemoizedMap
from hub.meeting.people import Party, Role
from hub.meeting.shape import Shape
from hub.meeting.shapes import AttendanceShape
from hub.meeting.sitting.attendance import (
    ATTENDING,
    REMOTE,
    present_delegates,
    quorum_now,
    sitting_at_hand,
    suspended_in_total,
    total_delegates,
)
from hub.meeting.sitting.closed import hidden_from
from hub.meeting.state.meeting import Attendance, Meeting


class AttendancePart(Shape, frozen=True):
    """Part `attendance` of the sitting at hand: `needed` of `total` make the quorum.

    The sitting at hand is the one under way, else the next planned one (check-in before it opens),
    else the last one. `shut_out` are all who have come and whom a closed sitting shuts out; the
    delegates among them are neither `present` nor `absent`. Nor are the `suspended` of `total`.
    """

    total: int
    present: int
    online: int
    absent: int
    needed: int
    quorate: bool
    people: dict[str, AttendanceShape]
    sitting: str | None = None
    shut_out: tuple[str, ...] | None = None
    suspended: int | None = None


def whereabouts(meeting: Meeting, person: str) -> str:
    """Return the room somebody attends in: where they checked in, else where they belong."""
    attendance = meeting.attendance.get(sitting_at_hand(meeting) or "", {}).get(person)
    if attendance is not None and attendance.kind in ATTENDING:
        return attendance.room
    return meeting.people[person].room


def is_remote(meeting: Meeting, person: str) -> bool:
    """Say whether somebody takes part from a remote room just now."""
    return meeting.rooms[whereabouts(meeting, person)].kind == REMOTE


def attendance_part(meeting: Meeting, *, reasons: bool = False) -> AttendancePart:
    """Return the attendance of the sitting at hand; why somebody is absent only with `reasons`."""
    sitting = sitting_at_hand(meeting)
    roll = meeting.attendance.get(sitting or "", {})
    total, here = total_delegates(meeting), present_delegates(meeting)
    needed = quorum_now(meeting)
    return AttendancePart(
        sitting=sitting,
        total=total,
        present=len(here),
        online=sum(roll[key].kind is AttendanceKind.ONLINE for key in here),
        absent=total - len(here) - delegates_shut_out(meeting) - suspended_in_total(meeting),
        needed=needed,
        quorate=total > 0 and len(here) >= needed,
        people=(_WITH_REASONS if reasons else _WITHOUT).of(roll),
        shut_out=_shut_out(meeting) or None,
        suspended=suspended_in_total(meeting) or None,
    )


def delegates_shut_out(meeting: Meeting) -> int:
    """Return how many delegates have come to the sitting at hand and are shut out of it."""
    return sum(meeting.people[key].mandate for key in _shut_out(meeting))


def _shut_out(meeting: Meeting) -> tuple[str, ...]:
    """Return who has come to a closed sitting in vain: delegates who don't count, and guests."""
    sitting = sitting_at_hand(meeting)
    if sitting is None or not meeting.sittings[sitting].closed:
        return ()
    roll, here = meeting.attendance.get(sitting, {}), set(present_delegates(meeting))
    come = (
        meeting.people[key]
        for key, attendance in roll.items()
        if attendance.kind in ATTENDING and key not in here
    )
    return tuple(
        person.id
        for person in come
        if person.mandate
        or hidden_from(meeting, set(person.roles), remote=is_remote(meeting, person.id))
    )


def own_attendance(meeting: Meeting, person: str) -> AttendanceShape | None:
    """Return how somebody attends the sitting at hand, for their own eyes."""
    attendance = meeting.attendance.get(sitting_at_hand(meeting) or "", {}).get(person)
    return _shape(attendance, reasons=True) if attendance else None


def _shape(attendance: Attendance, *, reasons: bool) -> AttendanceShape:
    return AttendanceShape(
        kind=attendance.kind,
        at=attendance.at,
        room=attendance.room,
        how=attendance.how,
        reason=attendance.reason or None if reasons else None,
    )


_WITH_REASONS = MemoizedMap(partial(_shape, reasons=True))
_WITHOUT = MemoizedMap(partial(_shape, reasons=False))


def party_of(meeting: Meeting, person: str) -> Party:
    """Return whose devices carry somebody's voice: their own, or those of the room they sit in.

    A remote room with an operator has devices of its own; a person there opens no second one.
    """
    room = whereabouts(meeting, person)
    shared = meeting.rooms[room].kind == REMOTE and _has_operator(meeting, room)
    return Party(room=room) if shared else Party(person=person)


def _has_operator(meeting: Meeting, room: str) -> bool:
    return any(
        Role.ROOM_OPERATOR in person.roles and person.room == room
        for person in meeting.people.values()
    )
