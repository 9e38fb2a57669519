"""Assigns delegates to the rooms of the discussion groups, from a form or as a suggestion.

A `Share` lists the delegate groups and single delegates assigned to one room.
"""

from collections import Counter
from collections.abc import Iterable, Mapping

from msgspec import Struct

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import Command
from hub.meeting.kinds import ItemKind, ItemStage
from hub.meeting.people import Person
from hub.meeting.sitting.discussion import group_rooms, groups_places
from hub.meeting.sitting.group_rooms import RenameGroupRoom, Share, shares_of
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.sitting.rooms import AddRoom, AppointPresiding
from hub.meeting.sitting.summaries import AppointGroupSecretary
from hub.meeting.state.meeting import Meeting, Room

MOST_AT_ONCE = 20
GROUP, PERSON = "group-", "person-"  # prefixes of the form's field names


class GroupTotals(Struct, frozen=True, kw_only=True):
    """The sums over all groups. `shared` counts assigned delegates, `unled` leaderless rooms."""

    rooms: int
    delegates: int
    shared: int
    unled: int
    without_secretary: int

    @property
    def left(self) -> int:
        return self.delegates - self.shared


class GroupStatus(Struct, frozen=True, kw_only=True):
    room: Room
    members: tuple[Person, ...]
    discussed: tuple[str, ...]
    summaries: tuple[str, ...]

    @property
    def stage(self) -> str:
        if self.room.item is not None:
            return "under_way"
        if not self.discussed:
            return "planned"
        return "summed_up" if set(self.discussed) <= set(self.summaries) else "ended"


def figures(meeting: Meeting) -> GroupTotals:
    rooms = [meeting.rooms[key] for key in group_rooms(meeting)]
    return GroupTotals(
        rooms=len(rooms),
        delegates=sum(person.mandate for person in meeting.people.values()),
        shared=len(groups_places(meeting)),
        unled=sum(room.presiding is None for room in rooms),
        without_secretary=sum(room.secretary is None for room in rooms),
    )


def leads(meeting: Meeting) -> list[GroupStatus]:
    places, people = groups_places(meeting), told_apart(meeting)
    return [
        GroupStatus(
            room=meeting.rooms[key],
            members=tuple(
                sorted(
                    (people[who] for who, place in places.items() if place == key),
                    key=lambda person: sort_key(person.name),
                )
            ),
            discussed=tuple(
                item for item, rooms in meeting.procedure.discussed.items() if key in rooms
            ),
            summaries=tuple(
                summary.item
                for summary in meeting.procedure.summaries.values()
                if summary.room == key
            ),
        )
        for key in group_rooms(meeting)
    ]


def wanted(meeting: Meeting) -> int:
    kind, gone = ItemKind.GROUP_DISCUSSION, ItemStage.DROPPED
    items = [
        item for item in meeting.items.values() if item.kind is kind and item.stage is not gone
    ]
    return min(len(items), MOST_AT_ONCE) if len(items) > 1 else 4


def new_rooms(meeting: Meeting, raw_value: str) -> list[Command]:
    """Return the commands that add the typed number of rooms, under the lowest free numbers."""
    count = (
        int(raw_value)
        if raw_value.isascii() and raw_value.isdecimal() and len(raw_value) < 4
        else 0
    )
    if not 1 <= count <= MOST_AT_ONCE:
        raise UserError("office.groups_count", most=MOST_AT_ONCE)
    known = {room.name for room in meeting.rooms.values() if not room.aside}
    taken = {room.id for room in meeting.rooms.values() if not room.aside}
    numbers = (no for no in range(1, 1000) if f"to{no}" not in taken and name_of(no) not in known)
    return [
        AddRoom(id=f"to{no}", name=name_of(no), kind="group")
        for no, _ in zip(numbers, range(count), strict=False)
    ]


def name_of(no: int) -> str:
    return text("vi", "office.import.discussion_room_named", no=no)


def changed(room: Room, form: Mapping[str, str]) -> list[Command]:
    """Return the commands for what the form changes of a group's name, leader and secretary."""
    name = " ".join(form.get("name", "").split())
    to, secretary = form.get("presiding", ""), form.get("secretary", "")
    commands: list[Command] = []
    if name != room.name:
        commands.append(RenameGroupRoom(room=room.id, name=name))
    if to and to != room.presiding:
        commands.append(AppointPresiding(room=room.id, to=to))
    if secretary and secretary != room.secretary:
        commands.append(AppointGroupSecretary(room=room.id, to=secretary))
    if not commands:
        raise UserError("nothing_changed")
    return commands


def filled_in(meeting: Meeting, form: Mapping[str, str]) -> tuple[Share, ...]:
    """Return the assignment that a form asks for. Whoever has no field in it keeps their room."""
    groups, people = _chosen(meeting, form)
    for share in shares_of(meeting):
        for group in share.groups:
            groups.setdefault(group, share.room)
        for person in share.members:
            people.setdefault(person, share.room)
    return _shares({*groups.values(), *people.values()} - {""}, groups, people)


def _chosen(meeting: Meeting, form: Mapping[str, str]) -> tuple[dict[str, str], dict[str, str]]:
    """Return the room chosen for each delegate group and each delegate. Empty means no room."""
    groups = {key: form[GROUP + key] for key in meeting.groups if GROUP + key in form}
    people = {key: form[PERSON + key] for key in meeting.people if PERSON + key in form}
    return groups, people


def _shares(
    rooms: Iterable[str], groups: Mapping[str, str], people: Mapping[str, str]
) -> tuple[Share, ...]:
    return tuple(
        Share(
            room=room,
            groups=tuple(key for key, place in groups.items() if place == room),
            members=tuple(key for key, place in people.items() if place == room),
        )
        for room in sorted(rooms)
    )


def suggested(meeting: Meeting) -> tuple[Share, ...]:
    """Suggest an assignment in which all rooms are about equally full.

    Neighbouring delegate groups stay together. Delegates without a group go singly to the emptiest
    room.
    """
    rooms = group_rooms(meeting)
    if not rooms:
        return ()
    delegates = [entry for entry in meeting.people.values() if entry.mandate]
    sizes = Counter(delegate.group for delegate in delegates if delegate.group in meeting.groups)
    groups = _split_evenly(meeting.groups, rooms, sizes)
    filled = Counter(dict.fromkeys(rooms, 0))
    for group, room in groups.items():
        filled[room] += sizes[group]
    people: dict[str, str] = {}
    for person in delegates:
        if person.group not in meeting.groups:
            emptiest = min(rooms, key=lambda room: filled[room])
            people[person.id] = emptiest
            filled[emptiest] += 1
    return _shares(rooms, groups, people)


def _split_evenly(
    groups: Iterable[str], rooms: tuple[str, ...], sizes: Mapping[str, int]
) -> dict[str, str]:
    whole, before = sum(sizes.values()), 0
    places: dict[str, str] = {}
    for group in groups:
        middle = 2 * before + sizes[group]
        place = middle * len(rooms) // (2 * whole) if whole else 0
        places[group] = rooms[min(place, len(rooms) - 1)]
        before += sizes[group]
    return places
