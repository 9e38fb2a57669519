"""Turns a session that was read from files into the `Plan` that the hub stores.

A `SessionPlan` is the session as its files state it.
"""

from collections.abc import Sequence
from datetime import date, time

from hub.catalogue import text
from hub.meeting.base import HALL
from hub.meeting.kinds import ItemKind, Mark
from hub.meeting.people import Group, Person, Role, Sex
from hub.meeting.rules.settings import USUAL_SETTINGS
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item, Room, SeatPlan, Session, Sitting
from hub.meeting.state.question_state import IssueGroup, OfficeHolder
from office.sessions.session.reading.plan import (
    DelegateRole,
    DiscussionGroup,
    PlannedDelegate,
    PlannedHolder,
    PlannedIssueGroup,
    PlannedItem,
    PlannedPerson,
    PlannedSession,
    PlannedSitting,
    SessionPlan,
)
from office.sessions.session.reading.seat_plan import assign_seats, generate_plan

_SEXES = {"Nam": Sex.MALE, "Nữ": Sex.FEMALE}
_ROLES = {
    DelegateRole.CHAIR: (Role.DELEGATE, Role.PRESIDIUM),
    DelegateRole.VICE_CHAIR: (Role.DELEGATE, Role.PRESIDIUM),
    DelegateRole.SECRETARY: (Role.DELEGATE, Role.SECRETARY),
    DelegateRole.DELEGATE: (Role.DELEGATE,),
}


def plan_of(plan: SessionPlan, *, seats: SeatPlan | None = None, mark: Mark | None = None) -> Plan:
    """Return a session that was read as a `Plan`. Without `seats`, a seat plan is generated.

    `mark` makes it a demonstration or a rehearsal.
    """
    delegates = assign_seats((*plan.delegates, *_with_seats(plan)))[: len(plan.delegates)]
    chair = next(
        (delegate.id for delegate in delegates if delegate.role is DelegateRole.CHAIR), None
    )
    numbers = {resolution.no: str(resolution.no) for resolution in plan.resolutions}
    return Plan(
        session=_session(plan.session),
        sittings=tuple(_sitting(sitting) for sitting in plan.sittings),
        items=tuple(_item(item, numbers) for item in plan.agenda),
        people=(*map(_delegate, delegates), *map(_person, plan.people)),
        groups=tuple(Group(id=_group(group.no), name=group.name) for group in plan.groups),
        rooms=_rooms(plan),
        seats=seats or generate_plan((*delegates, *_with_seats(plan)), plan.rooms).for_meeting(),
        settings=USUAL_SETTINGS,
        presiding=chair,
        mark=mark,
        office_holders=tuple(_holder(holder) for holder in plan.office_holders),
        issue_groups=tuple(_issue_group(group) for group in plan.issue_groups),
    )


def _with_seats(plan: SessionPlan) -> list[PlannedDelegate]:
    """Return the guests and staff who have a seat, as delegates, so that their seats are drawn."""
    others = (person for person in plan.people if person.seat)
    return [
        PlannedDelegate(id=person.id, name=person.name, seat=person.seat, room=person.room)
        for person in others
    ]


def _holder(holder: PlannedHolder) -> OfficeHolder:
    return OfficeHolder(person=holder.person, office=holder.office, body=holder.body)


def _issue_group(group: PlannedIssueGroup) -> IssueGroup:
    # Groups proposed later are named after their event's number; a letter keeps these apart.
    return IssueGroup(
        id=f"n{group.no}",
        title=group.title,
        respondents=group.respondents,
        item=None if group.item is None else _item_id(group.item),
    )


def _session(session: PlannedSession) -> Session:
    return Session(
        name=session.name,
        council=session.council,
        term=f"{session.term_no} ({session.term})" if session.term else session.term_no,
        number="" if session.number is None else str(session.number),
        kind=session.kind,
        venue=session.venue,
        starts=_day(session.start),
        ends=_day(session.end),
    )


def _day(day: date | None) -> str:
    return day.isoformat() if day else ""


def _sitting(sitting: PlannedSitting) -> Sitting:
    def at(hour: time | None) -> str:
        return f"{_day(sitting.date)}T{hour:%H:%M}" if hour and sitting.date else _day(sitting.date)

    day = f"{sitting.date:%d/%m/%Y}" if sitting.date else ""
    title = sitting.title or f"{sitting.part} {day}".strip()
    return Sitting(id=sitting.id, title=title, starts=at(sitting.start), ends=at(sitting.end))


def _item_id(order: int) -> str:
    # Items inserted later are named after their event's number; a letter keeps these apart.
    return f"i{order}"


def _item(item: PlannedItem, numbers: dict[int, str]) -> Item:
    named = None if item.resolution_no is None else numbers.get(item.resolution_no)
    return Item(
        id=_item_id(item.order),
        title=item.title,
        kind=item.kind,
        presenter=item.presenter,
        minutes=item.minutes,
        sitting=item.sitting,
        parent=None if item.parent is None else _item_id(item.parent),
        resolution=(named or "") if item.kind is ItemKind.VOTE else "",
    )


def _group(no: int | None) -> str:
    """Return the id of the delegate group with this number. It is empty for None."""
    return "" if no is None else f"T{no}"


def _delegate(delegate: PlannedDelegate) -> Person:
    return Person(
        id=delegate.id,
        name=delegate.name,
        roles=_ROLES[delegate.role],
        mandate=True,
        title=delegate.role_vi,
        group=_group(delegate.delegation_no) or None,
        seat=delegate.seat or None,
        room=delegate.room or HALL,
        sex=_SEXES.get(delegate.sex),
        constituency=delegate.district or None,
        born=delegate.born or None,
    )


def _person(person: PlannedPerson) -> Person:
    return Person(
        id=person.id,
        name=person.name,
        roles=(person.role,),
        title=person.title,
        seat=person.seat or None,
        room=person.room or HALL,
        represents=person.represents or None,
    )


def _rooms(plan: SessionPlan) -> tuple[Room, ...]:
    hall = Room(id=HALL, name=text("vi", "office.import.hall_named"))
    known = {group.no for group in plan.groups}
    groups: Sequence[Room] = [
        Room(
            id=f"to{group.no}",
            name=text("vi", "office.import.discussion_room_named", no=group.no),
            kind="group",
            groups=tuple(_group(no) for no in group.delegations if no in known),
            members=_apart(plan, group),
        )
        for group in plan.discussion_groups
    ]
    remote = [Room(id=room.id, name=room.name, kind="remote", joins=HALL) for room in plan.rooms]
    return (hall, *groups, *remote)


def _apart(plan: SessionPlan, group: DiscussionGroup) -> tuple[str, ...]:
    """Return the delegates who are in this discussion group although their own group is not."""
    return tuple(
        delegate.id
        for delegate in plan.delegates
        if delegate.discussion_group == group.no and delegate.delegation_no not in group.delegations
    )
