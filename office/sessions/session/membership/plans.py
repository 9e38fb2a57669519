"""Put the roster's delegates into the plan of a session."""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from itertools import count

from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.people import Group, Person, Role, Sex
from hub.meeting.sitting.lapses import JOBS
from hub.meeting.sitting.session import Plan
from hub.meeting.sitting.suspensions import reinstate, suspend
from hub.meeting.state.meeting import Meeting, Session, Sitting
from hub.meeting.state.question_state import OfficeHolder
from office.council.roster.rules import (
    LEADER_TITLES,
    Delegate,
    Officer,
    Roster,
    find_group,
    parse_group,
)
from office.council.roster.titles import shown_title, with_offices
from office.kit.derived_columns import text_key
from office.sessions.session.membership.respondents import with_respondents, without_former_guests
from office.sessions.session.membership.seating import with_seats


def session_day(session: Session, sittings: Iterable[Sitting], today: date) -> date:
    """Return the day whose roster a session takes: its first, or today if it has none."""
    days = (sitting.starts[:10] for sitting in sittings if sitting.starts)
    try:
        return date.fromisoformat(min(days, default=session.starts))
    except ValueError:
        return today


def with_roster(
    plan: Plan,
    roster: Roster,
    *,
    keep_duties: bool = False,
    questioned: Collection[str] = (),
    earlier: Iterable[OfficeHolder] = (),
) -> Plan:
    """Replace a plan's delegates and groups, and let titles, respondents and seats follow posts.

    `keep_duties` is for a stored session: the guests, secretaries, presiding member and seats that
    were chosen for it stay. `questioned` and `earlier` are for `with_respondents`.
    """
    before, is_new = plan, not keep_duties
    was_suspended = {person.id for person in plan.people if person.suspended}
    plan = replace(plan, people=tuple(map(reinstate, plan.people)))
    listed = {person.id: person for person in plan.people}
    groups = groups_of(roster.delegates, plan.groups)
    own_roles = _own_roles(plan, roster, keep_duties=keep_duties)
    people = {
        delegate.person: _merge(as_person(delegate, groups, roster.officers), listed, own_roles)
        for delegate in roster.delegates
    }
    group_ids = {group.id for group in groups.values()}
    for person in plan.people:
        if person.id not in people and (other := _without_vote(person, people)):
            group = other.group if other.group in group_ids else None
            title = with_offices(other.title, other.id, roster.officers)
            people[other.id] = replace(other, group=group, title=title)
    presiding = None if plan.presiding in roster.suspended else people.get(plan.presiding or "")
    chair = presiding.id if presiding else None
    if roster.chair and roster.chair.person in was_suspended:
        keep_duties = False  # whoever presided only stood in
    if roster.chair and not (keep_duties and _was_chosen(presiding, roster.chair, listed)):
        chair = roster.chair.person
    plan = replace(
        plan,
        session=replace(plan.session, term=plan.session.term or roster.term.label),
        people=tuple(people.values()),
        groups=tuple(groups.values()),
        presiding=chair,
    )
    plan = with_respondents(plan, roster, questioned=questioned, earlier=earlier)
    if is_new:
        plan = without_former_guests(plan, before, roster)
    plan = with_seats(_without_leavers(plan), before, is_new=is_new)
    seated = (
        suspend(member) if member.id in roster.suspended else member for member in plan.people
    )
    return _without_leavers(replace(plan, people=tuple(seated)))


def off_roster(plan: Plan, roster: Roster) -> list[str]:
    listed = {person.id: person.name for person in map(reinstate, plan.people) if person.mandate}
    serving = {delegate.person: delegate.name for delegate in roster.delegates}
    return [name for key, name in (listed | serving).items() if (key in listed) != (key in serving)]


def groups_of(delegates: Iterable[Delegate], known: Iterable[Group]) -> dict[str, Group]:
    """Return the delegates' groups by name. One that is `known` keeps its id."""
    names = sorted({delegate.group for delegate in delegates} - {""}, key=text_key)
    unused = {group.name: group.id for group in known}
    taken = set(unused.values())
    ids = {name: unused.pop(name) for name in names if name in unused}
    for name in (name for name in names if name not in ids):
        free = (id for no in count(parse_group(name)[0] or 1) if (id := f"T{no}") not in taken)
        ids[name] = unused.pop(find_group(name, unused), "") or next(free)
        taken.add(ids[name])
    return {name: Group(id=ids[name], name=name) for name in names}


def as_person(
    delegate: Delegate, groups: Mapping[str, Group], officers: Collection[Officer] = ()
) -> Person:
    roles = [Role.DELEGATE]
    if delegate.role != "delegate":
        roles.append(Role.PRESIDIUM if delegate.role in LEADER_TITLES else Role.SECRETARY)
    return Person(
        id=delegate.person,
        name=delegate.name,
        roles=tuple(roles),
        mandate=True,
        title=shown_title(delegate, officers),
        group=groups[delegate.group].id if delegate.group else None,
        sex=Sex(delegate.sex) if delegate.sex else None,
        constituency=delegate.constituency or None,
        born=delegate.birthday or None,
    )


def plan_of_meeting(meeting: Meeting) -> Plan:
    questioning = meeting.questioning
    return Plan(
        session=meeting.session,
        sittings=tuple(meeting.sittings.values()),
        items=tuple(meeting.items[key] for key in meeting.agenda),
        people=tuple(meeting.people.values()),
        groups=tuple(meeting.groups.values()),
        rooms=tuple(meeting.rooms.values()),
        seats=meeting.plan,
        settings=meeting.settings,
        rules=meeting.rules,
        office_holders=tuple(questioning.office_holders.values()),
        # Those entered by hand have numeric ids, and outlast any plan.
        issue_groups=tuple(
            group for key, group in questioning.groups.items() if not key.isdecimal()
        ),
        presiding=meeting.rooms[HALL].presiding,
        mark=meeting.mark,
    )


def _own_roles(plan: Plan, roster: Roster, *, keep_duties: bool) -> set[Role]:
    roles = {*JOBS, Role.ROOM_OPERATOR}
    serving = {delegate.person for delegate in roster.delegates}
    chosen = any(
        Role.SECRETARY in person.roles and (person.id in serving or not person.mandate)
        for person in plan.people
    )
    if (keep_duties and chosen) or not any(delegate.secretary for delegate in roster.delegates):
        roles.add(Role.SECRETARY)
    if roster.chair is None:
        roles.add(Role.PRESIDIUM)
    return roles


def _merge(person: Person, listed: Mapping[str, Person], own_roles: set[Role]) -> Person:
    before = listed.get(person.id, Person(id=person.id, name=person.name))
    roles = (
        *(role for role in person.roles if role not in own_roles),
        *(role for role in before.roles if role in own_roles),
    )
    return replace(person, roles=roles, seat=before.seat, room=before.room)


def _was_chosen(person: Person | None, chair: Delegate, listed: Mapping[str, Person]) -> bool:
    """Return whether `person` was deliberately chosen to preside instead of the roster's `chair`.

    It is False if they preside only because the session's list is older than the chair's
    appointment.
    """
    known = listed.get(chair.person)
    if person and not person.mandate and Role.PRESIDIUM in person.roles:  # the outgoing chair
        return True
    if person is None or known is None or Role.PRESIDIUM not in known.roles:
        return False
    return Role.PRESIDIUM in person.roles or Role.PRESIDIUM not in listed[person.id].roles


def _without_vote(person: Person, people: Mapping[str, Person]) -> Person | None:
    """Return a person who is not on the roster as they stay on the list, or None if they go.

    A former delegate stays only if they have a job in the Office.
    """
    if not person.mandate:
        return person if person.represents in (None, *people) else None
    jobs = tuple(role for role in person.roles if role in JOBS)
    return replace(person, mandate=False, roles=jobs, seat=None) if jobs else None


def _without_leavers(plan: Plan) -> Plan:
    ids = {person.id for person in plan.people}
    delegates = {person.id for person in plan.people if person.mandate}
    acting = {person.id for person in plan.people if not person.suspended}
    groups = {group.id for group in plan.groups}
    rooms = (
        replace(
            room,
            presiding=room.presiding if room.presiding in acting else None,
            secretary=room.secretary if room.secretary in acting else None,
            groups=tuple(group for group in room.groups if group in groups),
            members=tuple(member for member in room.members if member in delegates),
        )
        for room in plan.rooms
    )
    issues = (
        replace(group, respondents=tuple(who for who in group.respondents if who in ids))
        for group in plan.issue_groups
    )
    return replace(
        plan,
        rooms=tuple(rooms),
        office_holders=tuple(holder for holder in plan.office_holders if holder.person in ids),
        issue_groups=tuple(group for group in issues if group.respondents),
    )
