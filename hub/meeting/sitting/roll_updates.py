"""What the hub itself does to a roll: it enters excuses, and clears entries that no longer hold."""

from collections.abc import Iterable, Iterator
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.kinds import AttendanceKind, Stage
from hub.meeting.people import Person, Role
from hub.meeting.sitting.attendance import ABSENT, AttendanceRecorded
from hub.meeting.sitting.check_in_day import expiry, is_bound_to_day
from hub.meeting.state.meeting import Meeting, Sitting

BY_REPLY = "reply"


class RecordExcuses(Command, frozen=True):
    """Enter all who have replied that they cannot come. A reply's reason stays private.

    Earlier replies are withdrawn. Check-ins, the clerk's entries and past sittings stay.
    """

    allowed: ClassVar = frozenset({Role.HUB})
    people: tuple[str, ...]

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        events = [
            event
            for sitting in _unfinished(meeting)
            for event in _excuses(meeting, sitting.id, self.people)
        ]
        if not events:
            raise UserError("nothing_changed")
        return events


class ExpireCheckIns(Command, frozen=True):
    """Clear the check-ins for a sitting that was postponed, or did not open on their day."""

    allowed: ClassVar = frozenset({Role.HUB})

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        events = _cleared(key for key, at in expiries(meeting).items() if at <= context.now)
        if not events:
            raise UserError("nothing_changed")
        return events


def expiries(meeting: Meeting) -> dict[tuple[str, str], int]:
    """Return when the check-ins for unopened sittings expire, by sitting and person."""
    return {
        (sitting.id, person): expiry(meeting, sitting, entry)
        for sitting in _unfinished(meeting)
        if is_bound_to_day(meeting, sitting)
        for person, entry in meeting.attendance.get(sitting.id, {}).items()
        if entry.kind not in ABSENT
    }


def cleared_by_plan(
    meeting: Meeting, people: Iterable[Person], sittings: Iterable[Sitting]
) -> list[Event]:
    """Clear the entries that a new plan voids.

    They are of those whom it drops or lists in another capacity, and the absences that it moves.
    """
    before = set(map(_capacity, meeting.people.values()))
    unchanged = {person.id for person in people if _capacity(person) in before}
    changed = (
        (sitting, person)
        for sitting, roll in meeting.attendance.items()
        for person in roll
        if person not in unchanged
    )
    return _cleared(dict.fromkeys((*changed, *_moved_absences(meeting, sittings))))


def cleared_by_move(meeting: Meeting, sitting: Sitting) -> list[Event]:
    """Clear a sitting's absences if it gets another start. They were for the old one."""
    return _cleared(_moved_absences(meeting, [sitting]))


def _moved_absences(meeting: Meeting, sittings: Iterable[Sitting]) -> Iterator[tuple[str, str]]:
    """Yield the sitting and the person of each absence whose sitting now starts at another time."""
    return (
        (sitting.id, person)
        for sitting in sittings
        for person, entry in meeting.attendance.get(sitting.id, {}).items()
        if entry.kind in ABSENT
        and meeting.sittings.get(sitting.id, sitting).starts not in ("", sitting.starts)
    )


def _capacity(person: Person) -> tuple[str, bool, bool]:
    return person.id, person.mandate, Role.BEHALF in person.roles


def _unfinished(meeting: Meeting) -> list[Sitting]:
    sittings = meeting.sittings.values()
    return [it for it in sittings if Stage.CLOSED not in (it.stage, meeting.session.stage)]


def _excuses(meeting: Meeting, sitting: str, people: tuple[str, ...]) -> Iterator[Event]:
    roll = meeting.attendance.get(sitting, {})
    replied = (person for person, entry in roll.items() if entry.how == BY_REPLY)
    yield from _cleared((sitting, person) for person in replied if person not in people)
    for person in people:
        if person in meeting.people and person not in roll:
            yield AttendanceRecorded(
                sitting=sitting,
                people=(person,),
                kind=AttendanceKind.ABSENT_EXCUSED,
                how=BY_REPLY,
                room=meeting.people[person].room,
            )


def _cleared(entries: Iterable[tuple[str, str]]) -> list[Event]:
    people: dict[str, list[str]] = {}
    for sitting, person in entries:
        people.setdefault(sitting, []).append(person)
    return [AttendanceCleared(sitting=key, people=tuple(own)) for key, own in people.items()]


class AttendanceCleared(Event, frozen=True):
    """The roll of a sitting no longer has an entry for these people."""

    sitting: str
    people: tuple[str, ...]

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        entries = meeting.attendance[self.sitting].items()
        roll = {person: entry for person, entry in entries if person not in self.people}
        return replace(meeting, attendance={**meeting.attendance, self.sitting: roll})


COMMANDS = (RecordExcuses, ExpireCheckIns)
EVENTS = (AttendanceCleared,)
