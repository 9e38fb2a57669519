"""The rooms, who presides over them, and the seats of the hall."""

from collections.abc import Container, Iterable, Mapping
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    has_begun,
    refuse_closed_session,
    refuse_joined_room,
    refuse_outside_hall,
    require_text,
)
from hub.meeting.people import Role
from hub.meeting.shapes import PlanPart, SeatShape
from hub.meeting.sitting.discussion import refuse_leading_elsewhere
from hub.meeting.sitting.presidium import entitled_to_chair, presidium_changes
from hub.meeting.state.meeting import Meeting, Room, SeatPlan

OFFICE = frozenset({Role.ADMINISTRATOR, Role.CLERK, Role.SECRETARY})
KINDS = ("hall", "group", "remote")
LONGEST_ID = 40
MOST_SEATS = 1000


class HandOverPresiding(Command, frozen=True):
    """Let another member of the presidium preside; in a group's room another delegate.

    The leaders whom this session has elected join the presidium by it, and an outgoing chair
    leaves. A chair whose election is annulled may hand back to whoever opened the session.
    """

    allowed: ClassVar = frozenset({Role.PRESIDING})
    to: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if self.room == HALL and self.to in entitled_to_chair(meeting):
            refuse_closed_session(meeting)
        else:
            _check_may_preside(meeting, self.room, self.to)
        return _passing_to(meeting, self.room, self.to)


class TakePresiding(Command, frozen=True):
    """A member of the presidium takes the chair when whoever presides can't hand it over."""

    allowed: ClassVar = frozenset({Role.PRESIDIUM})
    reason: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        reason = require_text(self.reason, "reason_needed")
        return _passing_to(meeting, HALL, context.actor, reason)


class AppointPresiding(Command, frozen=True):
    """Say who presides over a group's room, or over the hall until the council's session opens."""

    allowed: ClassVar = OFFICE
    to: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if self.room == HALL and (has_begun(meeting) or meeting.host):
            raise UserError("not_in_hall")
        refuse_joined_room(meeting, self.room)
        _check_may_preside(meeting, self.room, self.to)
        return _passing_to(meeting, self.room, self.to)


def _passing_to(meeting: Meeting, room: str, person: str, reason: str = "") -> list[Event]:
    if meeting.rooms[room].presiding == person:
        raise UserError("nothing_changed")
    changes = presidium_changes(meeting, person) if room == HALL else []
    return [*changes, PresidingHandedOver(room=room, to=person, reason=reason)]


def _check_may_preside(meeting: Meeting, room: str, person: str) -> None:
    refuse_closed_session(meeting)
    known = meeting.people.get(person)
    if known is None:
        raise UserError("unknown_person")
    if room == HALL and Role.PRESIDIUM not in known.roles:
        raise UserError("not_in_presidium")
    if room != HALL and not known.mandate:
        raise UserError("not_a_delegate")
    if room != HALL:
        refuse_leading_elsewhere(meeting, room, person)


class PresidingHandedOver(Event, frozen=True):
    """Somebody else presides from now on; a reason stands here when the chair was taken over."""

    to: str
    room: str = HALL
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return meeting.with_room(self.room, presiding=self.to)


class AddRoom(Command, frozen=True):
    """Add a room: a group's, or a remote one that joins the business of another."""

    allowed: ClassVar = OFFICE
    id: str
    name: str
    kind: str
    joins: str | None = None
    presiding: str | None = None
    secretary: str | None = None
    groups: tuple[str, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        if self.id in meeting.rooms and not meeting.rooms[self.id].aside:
            raise UserError("room_exists")
        room = self._made()
        refuse_wrong_room(room, meeting.rooms)
        refuse_wrong_groups(room, meeting.rooms.values(), meeting.groups)
        if self.secretary is not None:
            if self.secretary not in meeting.people:
                raise UserError("unknown_person")
            refuse_leading_elsewhere(meeting, self.id, self.secretary)
        if self.presiding is not None:
            _check_may_preside(meeting, self.id, self.presiding)
        return [
            RoomAdded(
                room=room.id,
                title=room.name,
                kind=room.kind,
                joins=room.joins,
                presiding=room.presiding,
                secretary=room.secretary,
                groups=room.groups,
            )
        ]

    def _made(self) -> Room:
        return Room(
            id=self.id,
            name=require_text(self.name, "name_needed"),
            kind=self.kind,
            joins=self.joins,
            presiding=self.presiding,
            secretary=self.secretary,
            groups=self.groups,
        )


def refuse_wrong_room(room: Room, rooms: Mapping[str, Room]) -> None:
    """Raise UserError when a room can't be so, or holds what only a meeting may put there."""
    plain = Room(
        id=room.id,
        name=room.name,
        kind=room.kind,
        joins=room.joins,
        presiding=room.presiding,
        secretary=room.secretary,
        groups=room.groups,
        members=room.members,
    )
    short = 0 < len(room.id) <= LONGEST_ID and room.id.replace("-", "").replace("_", "").isalnum()
    if plain != room or room.kind not in KINDS or not short:
        raise UserError("wrong_room")
    if (room.kind == "remote") is not (room.joins is not None):
        raise UserError("remote_room_joins")
    if room.joins is not None and (room.joins not in rooms or rooms[room.joins].joins):
        raise UserError("remote_room_joins")


def refuse_wrong_groups(room: Room, rooms: Iterable[Room], groups: Container[str]) -> None:
    """Raise UserError where groups meet elsewhere than in one room of their own kind."""
    if (room.groups or room.members or room.secretary) and room.kind != "group":
        raise UserError("not_a_group_room")
    if any(group not in groups for group in room.groups):
        raise UserError("unknown_group")
    taken = {group for other in rooms if other.id != room.id for group in other.groups}
    if taken & set(room.groups) or len(set(room.groups)) < len(room.groups):
        raise UserError("group_meets_elsewhere")


class RoomAdded(Event, frozen=True):
    """There is another room."""

    room: str
    title: str
    kind: str
    joins: str | None = None
    presiding: str | None = None
    secretary: str | None = None
    groups: tuple[str, ...] = ()

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        added = Room(
            id=self.room,
            name=self.title,
            kind=self.kind,
            joins=self.joins,
            presiding=self.presiding,
            secretary=self.secretary,
            groups=self.groups,
        )
        return replace(meeting, rooms={**meeting.rooms, self.room: added})

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return tuple(who for who in (self.presiding, self.secretary) if who)


class ChangeSeats(Command, frozen=True):
    """Replace the plan of the hall's seats; who sits where is said of the people."""

    allowed: ClassVar = OFFICE | {Role.TECHNICIAN}
    seats: SeatPlan

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_wrong_seats(self.seats)
        return [SeatsChanged(seats=self.seats)]


def refuse_wrong_seats(plan: SeatPlan) -> None:
    """Raise UserError when a plan has a seat twice, outside itself, or too many of them."""
    ids = {seat.id for seat in plan.seats}
    if len(ids) < len(plan.seats) or len(ids) > MOST_SEATS:
        raise UserError("seat_twice")
    inside = (0 <= seat.x <= plan.width and 0 <= seat.y <= plan.height for seat in plan.seats)
    if not all(inside):
        raise UserError("seat_outside_plan")


class SeatsChanged(Event, frozen=True):
    """The hall has this plan of seats."""

    seats: SeatPlan

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, plan=self.seats)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


def plan_part(meeting: Meeting) -> PlanPart:
    """Return the hall's seats and who sits where."""
    sits = {person.seat: person.id for person in meeting.people.values() if person.seat}
    return PlanPart(
        width=meeting.plan.width,
        height=meeting.plan.height,
        seats={
            seat.id: SeatShape(
                id=seat.id,
                label=seat.label,
                x=seat.x,
                y=seat.y,
                section=seat.section,
                person=sits.get(seat.id),
            )
            for seat in meeting.plan.seats
        },
    )


COMMANDS = (HandOverPresiding, TakePresiding, AppointPresiding, AddRoom, ChangeSeats)
EVENTS = (PresidingHandedOver, RoomAdded, SeatsChanged)
