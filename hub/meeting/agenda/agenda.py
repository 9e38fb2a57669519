"""The agenda: what is under way, how long it takes, and how the adopted programme is altered."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.agenda_tree import belongs, headings, known_item, without_agenda_undo
from hub.meeting.agenda.forecast import budget
from hub.meeting.agenda.next_items import (
    handed_out,
    items_as_shown,
    next_item,
    turn_of_groups,
    waiting,
)
from hub.meeting.agenda.progress import decided_ahead, left_unvoted, progress
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    business_room,
    check_agenda_change,
    refuse_agenda_vote,
    refuse_closed_session,
    refuse_joined_room,
    refuse_open_vote,
    require_open_sitting,
)
from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.memo import MemoizedMap
from hub.meeting.people import Role
from hub.meeting.shapes import AgendaPart, ItemShape
from hub.meeting.sitting.discussion import GROUP_ROOM, discussed_elsewhere, may_join, with_discussed
from hub.meeting.speaking.floor import floor_cleared
from hub.meeting.speaking.floor_shapes import current_requests
from hub.meeting.speaking.speakers import floor_for_item
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.votes.effective_results import rejected_drafts
from hub.meeting.votes.left_behind import moved_on

type Lying = tuple[Item, int, bool, bool, bool, bool]

CHAIR = frozenset({Role.PRESIDING})


class StartItem(Command, frozen=True):
    """Begin an item in a room; whoever speaks there is thanked, what is under way is finished.

    An item that was left without its vote can be begun again. With `leave_waiting` the item under
    way is not finished: it waits for its turn again, with its queue.
    """

    allowed: ClassVar = CHAIR
    item: str
    leave_waiting: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        require_open_sitting(meeting)
        refuse_joined_room(meeting, self.room)
        refuse_open_vote(meeting, self.room)
        refuse_agenda_vote(meeting)
        item = known_item(meeting, self.item)
        again = item.id in left_unvoted(meeting) or may_join(meeting, item, self.room)
        if item.stage is not ItemStage.PLANNED and not again:
            raise UserError(f"item_{item.stage.value}")
        if self.item in headings(meeting.items):
            raise UserError("item_has_parts")
        if not belongs(meeting, item, self.room):
            raise UserError("item_of_other_room")
        waits = self.leave_waiting and self.room == HALL
        return [
            *end_business(meeting, self.room, waits=waits),
            ItemStarted(item=self.item, room=self.room),
        ]


class FinishItem(Command, frozen=True):
    """End the item under way in a room."""

    allowed: ClassVar = CHAIR
    item: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        known_item(meeting, self.item)
        if meeting.rooms[self.room].item != self.item:
            raise UserError("item_not_under_way")
        refuse_open_vote(meeting, self.room)
        return end_business(meeting, self.room)


class ReopenItem(Command, frozen=True):
    """Put a finished or dropped item back on the programme; it can then be started again."""

    allowed: ClassVar = CHAIR
    item: str
    reason: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        item = known_item(meeting, self.item)
        if item.stage not in (ItemStage.FINISHED, ItemStage.DROPPED):
            raise UserError("item_not_over")
        parent = meeting.items.get(item.parent or "")
        if parent is not None and parent.stage is ItemStage.DROPPED:
            raise UserError("item_in_dropped_parent")
        dropped = item.stage is ItemStage.DROPPED
        reason = check_agenda_change(meeting, self.reason, content=dropped)
        return [ItemReopened(item=self.item, reason=reason)]


def end_business(meeting: Meeting, room: str, *, waits: bool = False) -> list[Event]:
    """Return the ends of what is under way in a room: whoever has the floor, then the item."""
    ends = floor_cleared(meeting, room)
    item = meeting.rooms[room].item
    return [*ends, ItemFinished(item=item, room=room, waits=waits)] if item else ends


class ItemStarted(Event, frozen=True):
    """An item is under way; it now belongs to this sitting, whatever it was planned for.

    Whoever had asked for the floor on it before, in this room, waits for it again.
    """

    item: str
    room: str = HALL

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        item = meeting.items[self.item]
        started = replace(
            item,
            stage=ItemStage.UNDER_WAY,
            started_at=item.started_at or stamp.at,  # another group may have begun before
            sitting=meeting.sitting,
        )
        return floor_for_item(_with_item(meeting, started), self.room, self.item)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return concerned(meeting, self.item, self.room)


class ItemFinished(Event, frozen=True):
    """An item is over, unless it `waits` to go on later; its time is added up, its debate ends."""

    item: str
    room: str = HALL
    waits: bool = False

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        meeting = with_discussed(moved_on(meeting, self.room, stamp.at), self.item, self.room)
        if discussed_elsewhere(meeting, self.item, self.room):
            return floor_for_item(meeting, self.room, None)
        stage = ItemStage.PLANNED if self.waits else ItemStage.FINISHED
        finished = replace(halted(meeting.items[self.item], stamp.at), stage=stage)
        return floor_for_item(_with_item(meeting, finished), self.room, None)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return concerned(meeting, self.item, self.room)


class ItemReopened(Event, frozen=True):
    """A finished or dropped item is to be dealt with again; the time it took stays counted."""

    item: str
    reason: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        reopened = replace(meeting.items[self.item], stage=ItemStage.PLANNED, reason=self.reason)
        since = {**meeting.procedure.reopened, self.item: stamp.number}
        meeting = replace(meeting, procedure=replace(meeting.procedure, reopened=since))
        return _with_item(meeting, reopened)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return asking_on(meeting, self.item)


def concerned(meeting: Meeting, item: str, room: str) -> Iterable[str]:
    """Return whom the start or the end of an item concerns: in a group's room all its members."""
    if meeting.rooms[room].kind == GROUP_ROOM:
        return meeting.people
    return asking_on(meeting, item)


def asking_on(meeting: Meeting, item: str) -> Iterable[str]:
    """Return whose own request is about an item, or about none: its place changes with the item.

    Of a turn that was taken nothing is shown that the item could change.
    """
    requests = current_requests(meeting.requests)
    return {request.person for request in requests if request.item in (item, None)}


def halted(item: Item, at: int) -> Item:
    """Return an item whose running stretch is added to its used time."""
    if item.started_at is None:
        return item
    return replace(item, used=item.used + at - item.started_at, started_at=None)


def halt_all(meeting: Meeting, at: int) -> dict[str, Item]:
    """Return the items, none of them running: the sitting stands still."""
    return {key: halted(item, at) for key, item in meeting.items.items()}


def go_on_all(meeting: Meeting, at: int) -> dict[str, Item]:
    """Return the items, those under way running again."""
    return {
        key: replace(item, started_at=at) if item.stage is ItemStage.UNDER_WAY else item
        for key, item in meeting.items.items()
    }


def _with_item(meeting: Meeting, item: Item) -> Meeting:
    return replace(
        meeting, items={**meeting.items, item.id: item}, rooms=without_agenda_undo(meeting)
    )


def agenda_part(meeting: Meeting, room: str) -> AgendaPart:
    """Return the programme with its time budget, as seen from a room."""
    room = business_room(meeting, room)
    stands = budget(_as_budgeted(meeting), room)
    return AgendaPart(
        items=_SHAPES.of(_lying(meeting)),
        order=meeting.agenda,
        under_way=meeting.rooms[room].item,
        next=next_item(meeting, room),
        in_groups=_in_groups(meeting, room) or None,
        delay=stands.delay,
        rest=stands.rest,
        run_planned=stands.run_planned,
        run_used=stands.run_used,
        run_since=stands.run_since,
    )


def _in_groups(meeting: Meeting, room: str) -> bool:
    sitting = meeting.sittings.get(meeting.sitting or "")
    idle = room == HALL and meeting.rooms[HALL].item is None
    return bool(idle and sitting and sitting.stage is Stage.OPEN and turn_of_groups(meeting))


def _as_budgeted(meeting: Meeting) -> Meeting:
    """Return the meeting as its time is reckoned.

    What was decided ahead of its turn takes no more time; what earlier sittings have left takes
    its time in this one.
    """
    items = meeting.items
    done = {key: replace(items[key], stage=ItemStage.FINISHED) for key in decided_ahead(meeting)}
    left = {
        item.id: replace(item, sitting=meeting.sitting)
        for item in waiting(meeting)
        if items[item.id].sitting != meeting.sitting and item.stage is ItemStage.PLANNED
    }
    return replace(meeting, items=items | left | done) if done or left else meeting


def _lying(meeting: Meeting) -> dict[str, Lying]:
    """Return the items in order, each with how deep it lies: a parent stands before its parts."""
    lying: dict[str, Lying] = {}
    unvoted, decided = left_unvoted(meeting), decided_ahead(meeting)
    papers = handed_out(meeting.items, progress(meeting))
    rejected = rejected_drafts(meeting)
    items = items_as_shown(meeting)
    for key in meeting.agenda:
        item = items[key]
        depth = lying[item.parent][1] + 1 if item.parent else 0
        lying[key] = item, depth, key in unvoted, key in decided, key in papers, key in rejected
    return lying


def _shape(lying: Lying) -> ItemShape:
    item, depth, unvoted, decided, paper, rejected = lying
    return ItemShape(
        id=item.id,
        title=item.title,
        kind=item.kind,
        stage=item.stage,
        presenter=item.presenter,
        minutes=item.minutes,
        sitting=item.sitting,
        resolution=item.resolution,
        used=item.used,
        depth=depth,
        parent=item.parent,
        started_at=item.started_at,
        reason=item.reason or None,
        unvoted=unvoted or None,
        decided=decided or None,
        handed_out=paper or None,
        rejected=rejected or None,
    )


_SHAPES = MemoizedMap(_shape)

COMMANDS = (StartItem, FinishItem, ReopenItem)
EVENTS = (ItemStarted, ItemFinished, ItemReopened)
