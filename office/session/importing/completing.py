"""What the files don't say is taken from a stored session: people, programme, name, seats."""

from __future__ import annotations

from itertools import count
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.sitting.convening import OF_SESSION
from office.session.importing.by_hand import with_people_of
from office.session.importing.differences import paired
from office.session.importing.rules import carried_over, fits, with_leaders

if TYPE_CHECKING:
    from hub.meeting.people import Person
    from hub.meeting.sitting.session import Plan
    from hub.meeting.state.meeting import Meeting
    from office.session.importing.placing import Placed


def completed(plan: Plan, placed: Placed, before: Meeting | None, lender: Meeting | None) -> Plan:
    """Return the whole plan; `plan` has the house's ids, `before` is the target if there is one."""
    if lender:
        plan = _with_people(plan, lender)
    if before is None or not placed.target:
        return carried_over(plan, before)
    plan = with_item_ids(plan, before)
    if not lender and not any(one.seat for one in placed.reading.plan.delegates):
        plan = _seated_as_before(plan, before)
    if "agenda" in placed.supplied:
        plan = _with_programme(_with_rooms(_with_guests(plan, before), before), before)
    elif placed.supplied:
        lacking = (key for key in OF_SESSION if not getattr(plan.session, key))
        stored = {key: getattr(before.session, key) for key in lacking}
        plan = replace(plan, session=replace(plan.session, **stored))
    return replace(with_leaders(carried_over(plan, before), before), mark=before.mark)


def with_item_ids(plan: Plan, before: Meeting) -> Plan:
    """Let items keep their ids: what was entered for one must not pass to the next in its place."""
    titles = [before.items[key].title for key in before.agenda]
    stayed, moved = paired(titles, [one.title for one in plan.items])
    kept = {plan.items[now].id: before.agenda[was] for now, was in (stayed | moved).items()}
    free = (id for number in count(1) if (id := f"i{number}") not in before.items)
    ids = {one.id: kept.get(one.id) or next(free) for one in plan.items}
    items = (replace(one, id=ids[one.id], parent=ids.get(one.parent or "")) for one in plan.items)
    issues = (replace(one, item=ids.get(one.item or "")) for one in plan.issue_groups)
    return replace(plan, items=tuple(items), issue_groups=tuple(issues))


def _with_people(plan: Plan, lender: Meeting) -> Plan:
    """Guests of the file come in addition; being named as one takes no delegate's vote."""
    lent = with_people_of(plan, lender)
    people = {one.id: one for one in (*lent.people, *plan.people)}
    people |= {one.id: one for one in lent.people if one.mandate}
    holders = {one.person: one for one in (*lent.office_holders, *plan.office_holders)}
    rooms = (one for one in plan.rooms if one.id not in lender.rooms)
    return replace(
        lent,
        people=tuple(people.values()),
        office_holders=tuple(holders.values()),
        rooms=(*lent.rooms, *rooms),
    )


def _with_guests(plan: Plan, before: Meeting) -> Plan:
    """A list of delegates alone uninvites nobody."""
    if not all(one.mandate for one in plan.people):
        return plan
    ids, taken = {one.id for one in plan.people}, {one.seat for one in plan.people}
    guests = (
        replace(one, group=None, seat=None if one.seat in taken else one.seat)
        for one in with_people_of(plan, before).people
        if not one.mandate and one.id not in ids and one.represents in (None, *ids)
    )
    return replace(plan, people=(*plan.people, *guests))


def _with_rooms(plan: Plan, before: Meeting) -> Plan:
    """A list that names no room but the hall dissolves no discussion group."""
    if len(plan.rooms) > 1:
        return plan
    groups, ids = {one.id for one in plan.groups}, {one.id for one in plan.people if one.mandate}
    rooms = (
        replace(
            room,
            groups=tuple(one for one in room.groups if one in groups),
            members=tuple(one for one in room.members if one in ids),
        )
        for room in with_people_of(plan, before).rooms
    )
    return replace(plan, rooms=tuple(rooms))


def _with_programme(plan: Plan, before: Meeting) -> Plan:
    ids, questioning = {one.id for one in plan.people}, before.questioning
    holders = {key: one for key, one in questioning.office_holders.items() if key in ids}
    holders |= {one.person: one for one in plan.office_holders}
    issues = (
        replace(one, respondents=tuple(who for who in one.respondents if who in holders))
        for key, one in questioning.groups.items()
        if not key.isdecimal()  # those entered by hand outlast any plan
    )
    return replace(
        plan,
        session=before.session,
        sittings=tuple(before.sittings.values()),
        items=tuple(before.items[key] for key in before.agenda),
        office_holders=tuple(holders.values()),
        issue_groups=plan.issue_groups or tuple(issues),
    )


def _seated_as_before(plan: Plan, before: Meeting) -> Plan:
    """Where a list gives no seats, a name put into it moves nobody; it gets a free seat, if any."""
    staying = [before.people[one.id] for one in plan.people if one.id in before.people]
    had = {one.id: one.seat for one in staying}
    if not any(one.seat for one in staying if one.mandate):
        return plan
    seats = plan.seats if fits(plan.seats, staying) else before.plan
    stated = {one.seat for one in plan.people if not one.mandate}
    taken = {*had.values(), *stated}
    free = (seat.id for seat in seats.seats if seat.id not in taken)

    def seat(one: Person) -> str | None:
        if not one.mandate:
            return one.seat or had.get(one.id)
        return had[one.id] if one.id in had else next(free, None)

    people = tuple(replace(one, seat=seat(one)) for one in plan.people)
    return replace(plan, people=people, seats=seats)
