"""The agenda as a tree: what lies under what, where something may be put, whose it is."""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.kinds import ItemKind, ItemStage
from hub.meeting.memo import MemoizedMap, memoize_last, memoize_stable
from hub.meeting.sitting.discussion import GROUP_ROOM, group_rooms
from hub.meeting.state.meeting import Item, Meeting, Room

NEW = "new-"  # a plan brings no item that is called so
BEGUN = frozenset({ItemStage.UNDER_WAY, ItemStage.FINISHED})
PAPERS = frozenset(
    {ItemKind.REPORT, ItemKind.APPRAISAL_REPORT, ItemKind.SUBMISSION, ItemKind.DRAFT_RESOLUTION}
)


def new_item_id(number: int) -> str:
    """Return the id of an item that event `number` inserts without one."""
    return f"{NEW}{number}"


def known_item(meeting: Meeting, item: str) -> Item:
    """Return an item of the agenda or raise UserError."""
    known = meeting.items.get(item)
    if known is None:
        raise UserError("unknown_item")
    return known


@memoize_stable
def as_planned(items: Mapping[str, Item]) -> dict[str, Item]:
    """Return the items without their progress. Starting or ending one leaves this the same."""
    return _AS_PLANNED.of(items)


def _as_planned(item: Item) -> Item:
    stage = ItemStage.PLANNED if item.stage in BEGUN else item.stage
    return replace(item, stage=stage, sitting="", started_at=None, used=0, reason="")


_AS_PLANNED = MemoizedMap(_as_planned)


def with_any_parts(items: Mapping[str, Item]) -> frozenset[str]:
    """Return the items that have parts which are not dropped."""
    return _parents(as_planned(items))


@memoize_last
def _parents(items: Mapping[str, Item]) -> frozenset[str]:
    parents = {item.parent for item in items.values() if item.stage is not ItemStage.DROPPED}
    return frozenset(filter(None, parents))


@memoize_stable
def headings(items: Mapping[str, Item]) -> frozenset[str]:
    """Return the items that only hold others: they have parts and never were under way."""
    return frozenset(key for key in with_any_parts(items) if items[key].stage not in BEGUN)


def depth(items: Mapping[str, Item], item: Item) -> int:
    """Return how deep an item lies: 0 at the top."""
    steps = 0
    while item.parent is not None:
        item = items[item.parent]
        steps += 1
        if steps > len(items):
            raise UserError("item_inside_itself")
    return steps


def with_parts(meeting: Meeting, item: str) -> tuple[str, ...]:
    """Return an item and everything under it, in the order of the agenda."""
    inside = {item}
    for key in meeting.agenda:  # every parent stands before its parts
        if meeting.items[key].parent in inside:
            inside.add(key)
    return tuple(key for key in meeting.agenda if key in inside)


def tree_order(items: Iterable[Item]) -> tuple[str, ...]:
    """Return the items with every part right after its parent; raise UserError on a circle."""
    listed = list(items)
    known = {item.id: item for item in listed}
    for item in listed:
        depth(known, item)
    parts: dict[str | None, list[str]] = {}
    for item in listed:
        parts.setdefault(item.parent, []).append(item.id)
    order: list[str] = []
    waiting = parts.get(None, [])[::-1]
    while waiting:
        key = waiting.pop()
        order.append(key)
        waiting.extend(parts.get(key, [])[::-1])
    return tuple(order)


def check_place(meeting: Meeting, parent: str | None, before: str | None) -> None:
    """Raise UserError unless something can be put under `parent`, before one of its parts."""
    if parent is not None and known_item(meeting, parent).stage is ItemStage.DROPPED:
        raise UserError("item_dropped")
    if before is not None and known_item(meeting, before).parent != parent:
        raise UserError("item_not_in_parent")


def placed(
    meeting: Meeting, block: tuple[str, ...], parent: str | None, before: str | None
) -> tuple[str, ...]:
    """Return the order of the agenda with a block put under `parent`, before `before` or last."""
    rest = [key for key in meeting.agenda if key not in block]
    if before is not None:
        at = rest.index(before)
    elif parent is not None:
        inside = [key for key in with_parts(meeting, parent) if key not in block]
        at = rest.index(inside[-1]) + 1
    else:
        at = len(rest)
    return (*rest[:at], *block, *rest[at:])


def without_agenda_undo(meeting: Meeting) -> dict[str, Room]:
    """Return the rooms, none of which can take back a reordering any more."""
    return {
        key: replace(room, undoable=None) if room.undoable and room.undoable.agenda else room
        for key, room in meeting.rooms.items()
    }


def belongs(meeting: Meeting, item: Item, room: str) -> bool:
    """Say whether an item is dealt with in a room: groups discuss, the hall does everything else.

    Without rooms of their own the groups' discussions are held in the hall.
    """
    for_groups = item.kind is ItemKind.GROUP_DISCUSSION
    if meeting.rooms[room].kind == GROUP_ROOM:
        return for_groups
    return not (for_groups and group_rooms(meeting))
