"""Fills in what the files lack from a stored session: people, programme, name and seats.

A `Placement` says which session the files update (`target`), and which tables they lack
(`supplied`).
"""

from itertools import count

from msgspec.structs import replace

from hub.meeting.people import Person
from hub.meeting.sitting.session import Plan
from hub.meeting.sitting.session_changes import OF_SESSION
from hub.meeting.state.meeting import Meeting
from office.council.roster.rules import Roster
from office.kit.council.profile import current_profile
from office.sessions.session.importing.by_hand import for_later_session, with_people_of
from office.sessions.session.importing.differences import pair_titles
from office.sessions.session.importing.placement import Placement
from office.sessions.session.importing.rules import carry_over, fits, with_leaders
from office.sessions.session.membership.plans import with_roster


def complete_plan(
    plan: Plan,
    placed: Placement,
    before: Meeting | None,
    lender: Meeting | None,
    roster: Roster | None = None,
) -> Plan:
    """Return the plan completed from the stored sessions and the roster.

    `plan` already has the people's stored ids. `before` is the session that is updated, or else the
    council's current one. `lender` is the session whose people are taken.
    """
    whole = _from_sessions(plan, placed, before, lender, by_roster=roster is not None)
    if roster is None:
        return whole
    # A former delegate whom the file invites comes as a guest.
    serving = {delegate.person for delegate in roster.delegates}
    guests = {person.id: person for person in plan.people if person.id not in serving}
    people = tuple(guests.get(person.id, person) for person in whole.people)
    same_session = bool(placed.target) and placed.lender == placed.target
    return with_roster(replace(whole, people=people), roster, keep_duties=same_session)


def _from_sessions(
    plan: Plan,
    placed: Placement,
    before: Meeting | None,
    lender: Meeting | None,
    *,
    by_roster: bool,
) -> Plan:
    if lender:
        plan = _with_people(plan, lender, by_roster=by_roster)
        if placed.lender != placed.target:
            plan = for_later_session(plan, by_roster=by_roster)
    if before is None or not placed.target:
        return carry_over(plan, before)
    plan = with_item_ids(plan, before)
    if not lender and not any(delegate.seat for delegate in placed.reading.plan.delegates):
        plan = _seated_as_before(plan, before)
    if "agenda" in placed.supplied:
        plan = _with_programme(_with_rooms(_with_guests(plan, before), before), before)
    elif placed.supplied:
        lacking = (key for key in OF_SESSION if not getattr(plan.session, key))
        stored = {key: getattr(before.session, key) for key in lacking}
        plan = replace(plan, session=replace(plan.session, **stored))
    return replace(with_leaders(carry_over(plan, before), before), mark=before.mark)


def with_profile(plan: Plan) -> Plan:
    profile = current_profile()
    if not profile.level:
        return plan
    council = plan.session.council or profile.name
    venue = plan.session.venue or profile.venue
    return replace(plan, session=replace(plan.session, council=council, venue=venue))


def with_item_ids(plan: Plan, before: Meeting) -> Plan:
    """Return the plan with the stored ids for the items that it shares with `before`.

    A file's ids are only positions, so what was entered for an item would otherwise pass to
    whichever item takes its position.
    """
    titles = [before.items[key].title for key in before.agenda]
    stayed, moved = pair_titles(titles, [item.title for item in plan.items])
    kept = {plan.items[now].id: before.agenda[was] for now, was in (stayed | moved).items()}
    # Links and documents may still name an item that is gone, so no id is used twice.
    free = (f"i{before.number}-{number}" for number in count(1))
    ids = {item.id: kept.get(item.id) or next(free) for item in plan.items}
    items = (
        replace(item, id=ids[item.id], parent=ids.get(item.parent or "")) for item in plan.items
    )
    issues = (replace(group, item=ids.get(group.item or "")) for group in plan.issue_groups)
    return replace(plan, items=tuple(items), issue_groups=tuple(issues))


def _with_people(plan: Plan, lender: Meeting, *, by_roster: bool) -> Plan:
    """Return the plan with the lender's people, and the file's guests in addition.

    A delegate whom the file names as a guest keeps their vote.
    """
    lent = with_people_of(plan, lender, by_roster=by_roster)
    people = {person.id: person for person in (*lent.people, *plan.people)}
    people |= {person.id: person for person in lent.people if person.mandate}
    holders = {
        office_holder.person: office_holder
        for office_holder in (*lent.office_holders, *plan.office_holders)
    }
    rooms = (room for room in plan.rooms if room.id not in lender.rooms)
    return replace(
        lent,
        people=tuple(people.values()),
        office_holders=tuple(holders.values()),
        rooms=(*lent.rooms, *rooms),
    )


def _with_guests(plan: Plan, before: Meeting) -> Plan:
    if not all(person.mandate for person in plan.people):
        return plan
    ids, taken = {person.id for person in plan.people}, {person.seat for person in plan.people}
    guests = (
        replace(person, group=None, seat=None if person.seat in taken else person.seat)
        for person in with_people_of(plan, before).people
        if not person.mandate and person.id not in ids and person.represents in (None, *ids)
    )
    return replace(plan, people=(*plan.people, *guests))


def _with_rooms(plan: Plan, before: Meeting) -> Plan:
    if len(plan.rooms) > 1:
        return plan
    groups, ids = (
        {group.id for group in plan.groups},
        {person.id for person in plan.people if person.mandate},
    )
    rooms = (
        replace(
            room,
            groups=tuple(group for group in room.groups if group in groups),
            members=tuple(member for member in room.members if member in ids),
        )
        for room in with_people_of(plan, before).rooms
    )
    return replace(plan, rooms=tuple(rooms))


def _with_programme(plan: Plan, before: Meeting) -> Plan:
    ids, questioning = {person.id for person in plan.people}, before.questioning
    holders = {key: holder for key, holder in questioning.office_holders.items() if key in ids}
    holders |= {holder.person: holder for holder in plan.office_holders}
    issues = (
        replace(group, respondents=tuple(who for who in group.respondents if who in holders))
        for key, group in questioning.groups.items()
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
    """Return the plan with everybody in their stored seat. A new delegate gets a free one."""
    staying = [before.people[person.id] for person in plan.people if person.id in before.people]
    had = {person.id: person.seat for person in staying}
    if not any(person.seat for person in staying if person.mandate):
        return plan
    seats = plan.seats if fits(plan.seats, staying) else before.plan
    stated = {person.seat for person in plan.people if not person.mandate}
    taken = {*had.values(), *stated}
    free = (seat.id for seat in seats.seats if seat.id not in taken)

    def seat(person: Person) -> str | None:
        """Return a person's seat. For a guest or staff, one that the file states prevails."""
        if not person.mandate:
            return person.seat or had.get(person.id)
        return had[person.id] if person.id in had else next(free, None)

    people = tuple(replace(person, seat=seat(person)) for person in plan.people)
    return replace(plan, people=people, seats=seats)
