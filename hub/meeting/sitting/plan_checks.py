"""What is wrong with a prepared session: everything in it is checked before anything is stored."""

from collections.abc import Container, Iterable
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.agenda_tree import NEW, tree_order
from hub.meeting.base import HALL
from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.questioning.question_plan import refuse_wrong_questioning
from hub.meeting.rules.rule_book import refuse_wrong_rules
from hub.meeting.rules.setting_table import refuse_wrong_settings
from hub.meeting.sitting.discussion import refuse_in_two_groups
from hub.meeting.sitting.membership import refuse_wrong_person
from hub.meeting.sitting.rooms import refuse_wrong_groups, refuse_wrong_room, refuse_wrong_seats
from hub.meeting.state.meeting import Item, Meeting, Room, Sitting

if TYPE_CHECKING:
    from hub.meeting.sitting.session import Plan

_NO_MEETING = Meeting()


def refuse_wrong_plan(plan: Plan, meeting: Meeting = _NO_MEETING) -> None:
    """Raise UserError when the plan contradicts itself or pretends that something has happened.

    Items that were inserted into the `meeting` may keep their ids.
    """
    for listed in (plan.people, plan.sittings, plan.items, plan.groups, plan.rooms):
        ids = [entry.id for entry in listed]
        if len(set(ids)) < len(ids) or "" in ids:
            raise UserError("plan_same_id_twice")
    refuse_wrong_list(plan, meeting)
    _check_items(plan, meeting.items)
    _check_not_begun(plan)
    refuse_wrong_questioning(plan)
    refuse_wrong_seats(plan.seats)
    refuse_wrong_settings(plan.settings)
    refuse_wrong_rules(plan.rules)


def refuse_wrong_list(plan: Plan, meeting: Meeting) -> None:
    """Raise UserError when a plan's people do not fit its rooms, groups and seats.

    While the people stay the same, the rooms may stay as they are, with a prepared vote or a scene.
    A room that was given up may always stay.
    """
    same_people = plan.people == tuple(meeting.people.values())
    stored = tuple(without_undo(meeting).values())
    unchanged = same_people and plan.rooms == stored
    _check_rooms(plan, kept=[room for room in stored if unchanged or room.aside])
    _check_people(plan)


def without_undo(meeting: Meeting) -> dict[str, Room]:
    """Return the rooms as a new plan may keep them."""
    return {key: replace(room, undoable=None) for key, room in meeting.rooms.items()}


def _check_rooms(plan: Plan, *, kept: Container[Room]) -> None:
    rooms = {room.id: room for room in plan.rooms}
    if HALL not in rooms:
        raise UserError("plan_without_hall")
    people = {person.id for person in plan.people}
    named = (who for room in plan.rooms for who in (room.presiding, room.secretary))
    presiding = [plan.presiding, *named]
    if any(who is not None and who not in people for who in presiding):
        raise UserError("unknown_person")
    _check_members(plan)
    for room in plan.rooms:
        if room not in kept:
            refuse_wrong_room(room, rooms)
        refuse_wrong_groups(room, plan.rooms, {group.id for group in plan.groups})


def _check_members(plan: Plan) -> None:
    """Refuse somebody put into two groups' rooms by hand, or into one without a mandate."""
    delegates = {person.id: person for person in plan.people if person.mandate}
    members = [who for room in plan.rooms for who in room.members]
    if set(members) - delegates.keys():
        raise UserError("not_a_delegate")
    refuse_in_two_groups(members, delegates)


def _check_people(plan: Plan) -> None:
    groups = {group.id for group in plan.groups}
    rooms = {room.id for room in plan.rooms}
    people = {person.id for person in plan.people}
    for person in plan.people:
        refuse_wrong_person(person, people, groups, rooms)
    seats = [person.seat for person in plan.people if person.seat]
    if len(set(seats)) < len(seats):
        raise UserError("seat_taken")


def _check_items(plan: Plan, known: Container[str]) -> None:
    sittings = {sitting.id for sitting in plan.sittings}
    items = {item.id for item in plan.items}
    if any(item.sitting and item.sitting not in sittings for item in plan.items):
        raise UserError("plan_unknown_sitting")
    if any(item.parent and item.parent not in items for item in plan.items):
        raise UserError("plan_unknown_item")
    if any(item.id.startswith(NEW) and item.id not in known for item in plan.items):
        raise UserError("plan_reserved_id")
    tree_order(plan.items)


def _check_not_begun(plan: Plan) -> None:
    if plan.session.stage is not Stage.PLANNED or _begun(plan.sittings, plan.items):
        raise UserError("plan_already_begun")


def _begun(sittings: Iterable[Sitting], items: Iterable[Item]) -> bool:
    """Say whether a sitting or an item carries anything that only a meeting's events may write."""
    fresh_sittings = (
        Sitting(
            id=sitting.id,
            title=sitting.title,
            starts=sitting.starts,
            ends=sitting.ends,
            closed=sitting.closed,
        )
        == sitting
        for sitting in sittings
    )
    fresh_items = (
        item.stage is ItemStage.PLANNED and not item.used and item.started_at is None
        for item in items
    )
    return not (all(fresh_sittings) and all(fresh_items))
