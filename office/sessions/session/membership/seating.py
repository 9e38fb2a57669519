"""Seats a session's newcomers, and gives the presidium's seats to the presidium.

The presidium, here also the leaders, are those who may chair; they sit on the stage. A seat's label
is its id.
"""

from collections.abc import Collection, Mapping

from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.people import Person, Role
from hub.meeting.sitting.session import Plan
from hub.meeting.sitting.suspensions import reinstate
from hub.meeting.state.meeting import Meeting, SeatPlan
from office.sessions.session.reading.plan import PlannedDelegate, RemoteRoom
from office.sessions.session.reading.seat_plan import FLOOR, PRESIDIUM, SECRETARIES, generate_plan
from office.sessions.session.seats.rules import generated


def with_seats(plan: Plan, before: Plan, *, is_new: bool) -> Plan:
    """Move those who have joined or left the presidium since `before`, and seat the newcomers.

    In a new session, no other delegate keeps a presidium seat. A hall without a plan gets one.
    """
    leaders = _leaders(plan)
    moved = {person.id for person in plan.people} if is_new else leaders ^ _leaders(before)
    if plan.presiding and plan.presiding != before.presiding:
        moved.add(plan.presiding)
    in_use = any(person.seat for person in plan.people if person.mandate)
    sitting = sum(bool(person.mandate or person.seat) for person in plan.people)
    if not in_use and len(plan.seats.seats) < sitting:
        seats, drawn = _usual_seats(plan, leaders & moved)
        return replace(_placed(plan, seats), seats=drawn)
    sections = {seat.id: seat.section for seat in plan.seats.seats}
    can_grow = _drawn(plan, sections) == plan.seats
    plan = _placed(plan, _on_stage(plan, before, moved, can_grow=can_grow))
    seats, drawn = _usual_seats(plan, leaders & moved)
    if not can_grow:
        return _placed(plan, _existing_seats(plan, seats))
    added = {seat.id: seat.section for seat in drawn.seats if seat.id in seats.values()}
    return replace(_placed(plan, seats), seats=_drawn(plan, added | sections))


def _leaders(plan: Plan) -> set[str]:
    people = map(reinstate, plan.people)
    return {
        person.id
        for person in people
        if Role.PRESIDIUM in person.roles or person.id == plan.presiding
    }


def _chair_first(plan: Plan) -> list[Person]:
    return sorted(plan.people, key=lambda person: person.id != plan.presiding)


def _placed(plan: Plan, seats: Mapping[str, str | None]) -> Plan:
    people = (replace(person, seat=seats.get(person.id, person.seat)) for person in plan.people)
    return replace(plan, people=tuple(people))


def _on_stage(
    plan: Plan, before: Plan, moved: Collection[str], *, can_grow: bool
) -> dict[str, str | None]:
    """Return the seats that change with the presidium. None asks for the next free one."""
    stage = [seat.id for seat in plan.seats.seats if seat.section == PRESIDIUM]
    leaders = _leaders(plan)
    seats = {person.id: person.seat for person in plan.people}
    people = [
        delegate
        for delegate in _chair_first(plan)
        if delegate.id in moved and delegate.room == HALL
    ]
    for person in people:
        stays = person.id in leaders or not person.mandate or Role.SECRETARY in person.roles
        if person.seat in stage and not stays:
            seats[person.id] = None
    # The chair's seat is the predecessor's, or else the first if somebody has just left it.
    had = {person.id: person.seat for person in before.people}
    chair_seats = [seat for seat in (had.get(before.presiding or ""), *stage[:1]) if seat in stage]
    if before.presiding == plan.presiding:
        chair_seats.reverse()
    vacated = [seat for seat in chair_seats if seat in had.values() and seat not in seats.values()]
    for person in (delegate for delegate in people if delegate.id in leaders):
        free = (seat for seat in stage if seat not in seats.values())
        if person.id == plan.presiding and vacated:
            seats[person.id] = vacated[0]
        elif person.seat not in stage:
            seats[person.id] = next(free, None if can_grow else person.seat)
    return seats


def _usual_seats(plan: Plan, guests: Collection[str]) -> tuple[dict[str, str | None], SeatPlan]:
    rooms = {room.id: room for room in plan.rooms}
    rooms[HALL] = replace(rooms[HALL], presiding=plan.presiding)
    # Guests count as delegates here, so that their seats are drawn and not given away.
    sitting = {
        person.id: replace(person, mandate=True)
        for person in _chair_first(plan)
        if person.mandate or person.seat or person.id in guests
    }
    drawn, changes = generated(Meeting(people=sitting, rooms=rooms))
    return {change.person.id: change.person.seat for change in changes}, drawn


def _existing_seats(plan: Plan, wanted: Mapping[str, str | None]) -> dict[str, str | None]:
    """Replace the labels that the hall lacks with free seats outside the presidium."""
    existing = {seat.id for seat in plan.seats.seats}
    taken = {*wanted.values(), *(person.seat for person in plan.people)}
    free = (
        seat.id
        for seat in reversed(plan.seats.seats)
        if seat.id not in taken and seat.section != PRESIDIUM
    )
    return {id: seat if seat in existing else next(free, None) for id, seat in wanted.items()}


def _drawn(plan: Plan, sections: Mapping[str, str]) -> SeatPlan:
    """Return the generated seat plan for these seats, given as their sections by id.

    A seat plan that the office uploaded differs from it, which is how one is recognised.
    """
    in_hall = (FLOOR, PRESIDIUM, SECRETARIES)
    seats = [
        PlannedDelegate(id=id, name=id, seat=id, room="" if section in in_hall else section)
        for id, section in sections.items()
    ]
    rooms = [RemoteRoom(id=room.id, name=room.name) for room in plan.rooms if room.kind == "remote"]
    return generate_plan(seats, rooms).for_meeting()
