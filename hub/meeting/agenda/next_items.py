"""Which items a room has before it, in the order in which they are advised.

After an item out of order the sitting goes back to the earliest that waits. What it has passed for
good, what earlier sittings left, and what lacks its vote comes before the minutes and the closing.
"""

import re
from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from hub.meeting.agenda.agenda_tree import PAPERS, as_planned, belongs, with_any_parts
from hub.meeting.agenda.forecast import FINISHED, PLANNED, UNDER_WAY
from hub.meeting.agenda.progress import CEREMONIES, left_unvoted, progress
from hub.meeting.agenda.purposes import Purpose, plain
from hub.meeting.base import HALL
from hub.meeting.conditions import business_room
from hub.meeting.kinds import ItemKind, ItemStage, Stage
from hub.meeting.memo import memoize_last
from hub.meeting.sitting.discussion import GROUP_ROOM, group_rooms, may_join
from hub.meeting.state.course_state import Progress
from hub.meeting.state.meeting import Item, Meeting, Sitting

GROUP_NUMBERS = re.compile(r"\bto(?: thao luan)?(?: so)?((?: (?:va )?\d+)+)\b")
NUMBER = re.compile(r"[1-9]\d*")


def next_item(meeting: Meeting, room: str) -> str | None:
    """Return the item that comes next in a room."""
    return next((item.id for item in ahead(meeting, business_room(meeting, room))), None)


def ahead(meeting: Meeting, room: str) -> Iterator[Item]:
    """Yield what a room has still to deal with in this sitting."""
    if meeting.rooms[room].kind == GROUP_ROOM:
        return _of_group(meeting, room)
    if not group_rooms(meeting):
        return iter(waiting(meeting))
    return (item for item in waiting(meeting) if belongs(meeting, item, room))


def waiting(meeting: Meeting) -> tuple[Item, ...]:
    """Return what waits in this sitting, for the hall or for the groups."""
    sittings = meeting.sitting, meeting.sittings
    return _waiting(meeting.items, meeting.agenda, *sittings, progress(meeting))


def left_open(meeting: Meeting) -> set[str]:
    """Return the items left without their vote, and those whose sitting has ended without them."""
    over = {key for key, sitting in meeting.sittings.items() if sitting.stage is Stage.CLOSED}
    return left_unvoted(meeting) | {item.id for item in waiting(meeting) if item.sitting in over}


@memoize_last
def _waiting(
    items: Mapping[str, Item],
    agenda: tuple[str, ...],
    sitting: str | None,
    sittings: Mapping[str, Sitting],
    now: Progress,
) -> tuple[Item, ...]:
    to_come = {key for key, entry in sittings.items() if entry.stage is Stage.PLANNED}
    later = to_come | {""} if to_come else to_come  # what has no sitting is left to the last
    parents = with_any_parts(items)
    placed = _placed(items, agenda)
    due = [item for item in placed if item.sitting not in later and item.id not in parents]
    skipped = handed_out(items, now) | {
        key for key in now.decided - now.reopened if items[key].kind not in CEREMONIES
    }
    planned = [item for item in due if item.stage is PLANNED and item.id not in skipped]
    own = [item for item in planned if item.sitting == sitting]
    passed = _passed([item for item in due if item.sitting == sitting], skipped)
    left = [item for item in planned if item.sitting != sitting] + own[:passed]
    left += [item for item in due if item.stage is FINISHED and item.id in now.owed]
    own = own[passed:]
    endings, places = _endings(as_planned(items), now.purposes), _places(agenda)
    end = next((place for place, item in enumerate(own) if item.id in endings), len(own))
    rest = sorted((*left, *own[end:]), key=lambda item: (item.id in endings, places[item.id]))
    return (*own[:end], *rest)


@memoize_last
def _places(agenda: tuple[str, ...]) -> dict[str, int]:
    return {key: place for place, key in enumerate(agenda)}


def _placed(items: Mapping[str, Item], agenda: tuple[str, ...]) -> list[Item]:
    """Return the items in order; one without a sitting is of that of the item it stands before."""
    placed: list[Item] = []
    for key in reversed(agenda):
        item = items[key]
        loose = placed and not item.sitting
        placed.append(replace(item, sitting=placed[-1].sitting) if loose else item)
    return placed[::-1]


def _passed(items: list[Item], skipped: frozenset[str]) -> int:
    """Return how many were skipped on purpose: the hall is at its second item beyond them."""
    passed, in_order = 0, False
    for item in items:
        if item.stage is UNDER_WAY and item.kind is not ItemKind.GROUP_DISCUSSION:
            return passed if in_order else 0
        if item.stage is PLANNED and item.id not in skipped:
            passed, in_order = passed + 1, False
        in_order = in_order or item.stage is FINISHED
    return 0


@memoize_last
def handed_out(items: Mapping[str, Item], now: Progress) -> frozenset[str]:
    """Return the papers that nobody presents: planned without minutes where others have some."""
    if not any(item.minutes for item in items.values()):
        return frozenset()
    papers = (item for item in items.values() if not item.minutes and item.kind in PAPERS)
    unread = frozenset(item.id for item in papers if item.stage is PLANNED and not item.reason)
    return unread - now.owed - now.decided - with_any_parts(items)


@memoize_last
def _endings(items: Mapping[str, Item], purposes: Mapping[str, Purpose]) -> set[str]:
    """Return the items that end a session: the minutes and the closing."""
    minutes = {key for key, purpose in purposes.items() if purpose is Purpose.MINUTES}
    return minutes | {key for key, item in items.items() if item.kind is ItemKind.CLOSING}


def _of_group(meeting: Meeting, room: str) -> Iterator[Item]:
    planned = {item.id for item in waiting(meeting) if belongs(meeting, item, room)}
    for item in (meeting.items[key] for key in meeting.agenda):
        begun = item.sitting == meeting.sitting and may_join(meeting, item, room)
        mine = item.id != meeting.rooms[room].item and (item.id in planned or begun)
        if mine and room in rooms_for(meeting, item):
            yield item


def rooms_for(meeting: Meeting, item: Item) -> tuple[str, ...]:
    """Return who holds a discussion: the group that its title or presenter names, else all."""
    names = {key: plain(meeting.rooms[key].name) for key in group_rooms(meeting)}
    words = plain(item.title), plain(item.presenter)
    numbers = {*NUMBER.findall("".join(GROUP_NUMBERS.findall(", ".join(words))))}
    by_number = (key for key, name in names.items() if numbers & {*NUMBER.findall(name)})
    lettered = {key: name for key, name in names.items() if not NUMBER.search(name)}
    by_name = (key for key, name in lettered.items() if f" {name} " in f" {' '.join(words)} ")
    return (*by_number, *by_name) or tuple(names)


def rooms_to_come(meeting: Meeting, item: Item) -> tuple[str, ...]:
    """Return the groups that have still to begin a discussion."""
    rooms = rooms_for(meeting, item)
    if item.stage is ItemStage.PLANNED:
        return rooms
    idle = (room for room in rooms if meeting.rooms[room].item != item.id)
    return tuple(room for room in idle if may_join(meeting, item, room))


def half_held(meeting: Meeting) -> list[Item]:
    """Return the discussions that some groups have ended before the others have begun.

    A group may discuss without a desk, so none is waited for once the hall has gone on.
    """
    if not meeting.procedure.discussed:
        return []
    held = {key for key, sitting in meeting.sittings.items() if sitting.stage is not Stage.CLOSED}
    items: list[Item] = []
    for item in (meeting.items[key] for key in meeting.agenda):
        if item.sitting not in held or item.stage in (ItemStage.PLANNED, ItemStage.DROPPED):
            continue
        if belongs(meeting, item, HALL):
            items.clear()
        elif item.stage is ItemStage.FINISHED and rooms_to_come(meeting, item):
            items.append(item)
    return items


def items_as_shown(meeting: Meeting) -> Mapping[str, Item]:
    """Return the items, a discussion that only some groups have held being still under way."""
    going = {item.id: replace(item, stage=ItemStage.UNDER_WAY) for item in half_held(meeting)}
    return {**meeting.items, **going}


def turn_of_groups(meeting: Meeting) -> list[Item]:
    """Return the discussions in groups that run, and those that come before the hall goes on."""
    running = dict.fromkeys(meeting.rooms[key].item for key in group_rooms(meeting))
    items = [meeting.items[key] for key in running if key] + half_held(meeting)
    for item in waiting(meeting):
        if belongs(meeting, item, HALL):
            break
        items.append(item)
    return items
