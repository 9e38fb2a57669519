"""Who sits where: seats given, exchanged, and a plan made for everybody."""

import msgspec
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL
from hub.meeting.people import Person, Role
from hub.meeting.sitting.membership import ChangePerson
from hub.meeting.sitting.rooms import refuse_wrong_seats
from hub.meeting.state.meeting import Meeting, SeatPlan
from office.kit.tabular.formats import parse_json
from office.sessions.session.reading.plan import DelegateRole, PlannedDelegate, RemoteRoom
from office.sessions.session.reading.seat_plan import HallPlan, assign_seats, generate_plan

LONGEST = 40


def seating(meeting: Meeting, seat: str, person: str) -> list[ChangePerson]:
    """Return the commands that put a person on a seat, or clear it if `person` is empty.

    Its occupant gets the person's former seat. They leave first, as no seat may have two people.
    """
    if seat not in {entry.id for entry in meeting.plan.seats}:
        raise UserError("office.no_seat")
    occupant = next((entry for entry in meeting.people.values() if entry.seat == seat), None)
    newcomer = meeting.people.get(person)
    if person and newcomer is None:
        raise UserError("unknown_person")
    if occupant == newcomer:
        raise UserError("nothing_changed")
    changes: list[ChangePerson] = []
    if occupant:
        changes.append(_seat(occupant, None))
    if newcomer:
        changes.append(_seat(newcomer, seat))
    if occupant and newcomer and newcomer.seat:
        changes.append(_seat(replace(occupant, seat=None), newcomer.seat))
    return changes


def _seat(person: Person, seat: str | None) -> ChangePerson:
    return ChangePerson(was=person, person=replace(person, seat=seat))


def generated(meeting: Meeting) -> tuple[SeatPlan, list[ChangePerson]]:
    delegates = assign_seats(
        [_planned(person, meeting) for person in meeting.people.values() if person.mandate]
    )
    rooms = [
        RemoteRoom(id=room.id, name=room.name)
        for room in meeting.rooms.values()
        if room.kind == "remote"
    ]
    changes = [
        _seat(meeting.people[delegate.id], delegate.seat)
        for delegate in delegates
        if meeting.people[delegate.id].seat is None
    ]
    return generate_plan(delegates, rooms).for_meeting(), changes


def _planned(person: Person, meeting: Meeting) -> PlannedDelegate:
    room = meeting.rooms.get(person.room)
    return PlannedDelegate(
        id=person.id,
        name=person.name,
        role=_role(person, meeting),
        seat=person.seat or "",
        room=person.room if room and room.kind == "remote" else "",
    )


def _role(person: Person, meeting: Meeting) -> DelegateRole:
    """Return the role that decides where a person is seated. The presidium count as vice-chairs."""
    if meeting.rooms[HALL].presiding == person.id:
        return DelegateRole.CHAIR
    if Role.PRESIDIUM in person.roles:
        return DelegateRole.VICE_CHAIR
    return DelegateRole.SECRETARY if Role.SECRETARY in person.roles else DelegateRole.DELEGATE


def read_plan(data: bytes) -> SeatPlan:
    try:
        plan = msgspec.convert(parse_json(data), SeatPlan)
    except (ValueError, msgspec.ValidationError, RecursionError) as wrong:
        raise UserError("office.plan_unreadable") from wrong
    if not plan.seats or any(not 0 < len(seat.id) <= LONGEST for seat in plan.seats):
        raise UserError("office.plan_unreadable")
    refuse_wrong_seats(plan)
    return plan


def plan_file(plan: SeatPlan | HallPlan) -> bytes:
    return msgspec.json.format(msgspec.json.encode(plan), indent=2)
