"""Carries staff and settings into an imported session, and limits the roles that it may grant."""

from collections.abc import Iterable

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL
from hub.meeting.people import Person, Role
from hub.meeting.sitting.membership import STAFF
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Meeting, Room, SeatPlan

STANDING = frozenset({Role.ADMINISTRATOR, Role.TECHNICIAN})


def carry_over(plan: Plan, before: Meeting | None) -> Plan:
    """Return the plan with the settings, rules and staff of the session `before`.

    The earlier seat plan stays if it has the seat of everybody on the new list.
    """
    if before is None:
        return plan
    people = (*plan.people, *retained_staff(plan, before))
    seats = before.plan if fits(before.plan, plan.people) else plan.seats
    rooms = {room.id for room in plan.rooms}
    people = tuple(
        person if person.room in rooms else replace(person, room=HALL) for person in people
    )
    return replace(plan, people=people, seats=seats, settings=before.settings, rules=before.rules)


def with_leaders(plan: Plan, before: Meeting) -> Plan:
    """Return the plan with the stored leader and secretary of each unchanged discussion group.

    No file names them.
    """
    listed = {person.id: person.id for person in plan.people}

    def led(room: Room) -> Room:
        was = before.rooms.get(room.id)
        if was is None or room.id == HALL or set(was.groups) != set(room.groups):
            return room
        leader, secretary = listed.get(was.presiding or ""), listed.get(was.secretary or "")
        return replace(room, presiding=leader, secretary=secretary)

    return replace(plan, rooms=tuple(map(led, plan.rooms)))


def as_convened(plan: Plan, before: Meeting) -> Plan:
    """Return a plan with the stored details of the session and of the sittings it still has."""
    sittings = tuple(before.sittings.get(sitting.id, sitting) for sitting in plan.sittings)
    return replace(plan, session=before.session, sittings=sittings)


def retained_staff(plan: Plan, before: Meeting) -> tuple[Person, ...]:
    """Return the earlier session's staff whom the plan lacks. The session needs them to run."""
    named = {person.id for person in plan.people}
    taken = {person.seat for person in plan.people}
    return tuple(
        replace(person, group=None, seat=None if person.seat in taken else person.seat)
        for person in before.people.values()
        if person.id not in named and not person.mandate and STAFF & set(person.roles)
    )


def fits(seats: SeatPlan, people: Iterable[Person]) -> bool:
    known = {seat.id for seat in seats.seats}
    return bool(known) and all(person.seat in known for person in people if person.seat)


def refuse_more_rights(
    plan: Plan, asker: str, roles: frozenset[Role], before: Meeting | None
) -> None:
    """Refuse a plan in which somebody other than an administrator grants roles.

    They may make nobody an administrator or a technician, nor give themselves a new staff role.
    """
    if Role.ADMINISTRATOR in roles:
        return
    for person in plan.people:
        known = before.people.get(person.id) if before else None
        had = set(known.roles) if known else set()
        restricted = STAFF if person.id == asker else STANDING
        held_by_asker = roles if person.id == asker else frozenset()
        gained = set(person.roles) - had - held_by_asker
        if restricted & gained:
            raise UserError("office.import_rights", name=person.name)
