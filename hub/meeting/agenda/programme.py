"""The programme: items moved, dropped and changed; once adopted, only with a reason."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.agenda_tree import (
    BEGUN,
    check_place,
    known_item,
    placed,
    with_parts,
    without_agenda_undo,
)
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    check_agenda_change,
    has_begun,
    refuse_closed_session,
    refuse_outside_hall,
    require_sitting,
    require_text,
)
from hub.meeting.kinds import ItemKind, ItemStage, Stage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.undoable import undoable

PREPARING = frozenset({Role.PRESIDING, Role.SECRETARY, Role.CLERK})
LONGEST = 600  # minutes


class MoveItem(Command, frozen=True):
    """Put an item with its parts under `parent`, before `before` or last, in `sitting` if named."""

    allowed: ClassVar = PREPARING
    item: str
    parent: str | None = None
    before: str | None = None
    sitting: str = ""
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_outside_hall(self.room)
        item = known_item(meeting, self.item)
        block = with_parts(meeting, self.item)
        if any(meeting.items[key].stage is not ItemStage.PLANNED for key in block):
            raise UserError("item_begun")
        if self.parent in block or self.before in block:
            raise UserError("item_inside_itself")
        check_place(meeting, self.parent, self.before)
        check_sitting(meeting, self.sitting)
        moved = placed(meeting, block, self.parent, self.before)
        stays = self.parent == item.parent and self.sitting in ("", item.sitting)
        if moved == meeting.agenda and stays:
            raise UserError("item_already_there")
        return [
            ItemMoved(
                item=self.item,
                parent=self.parent,
                before=self.before,
                sitting=self.sitting,
                reason=check_agenda_change(meeting, self.reason),
            )
        ]


class DropItem(Command, frozen=True):
    """Take an item that has not begun, with its parts, off the programme."""

    allowed: ClassVar = PREPARING | {Role.HUB}
    item: str
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_outside_hall(self.room)
        item = known_item(meeting, self.item)
        if item.stage is ItemStage.DROPPED:
            raise UserError("item_dropped")
        if any(meeting.items[key].stage in BEGUN for key in with_parts(meeting, self.item)):
            raise UserError("item_begun")
        _refuse_listed(meeting, with_parts(meeting, self.item))
        reason = check_agenda_change(meeting, self.reason, content=True)
        return [ItemDropped(item=self.item, reason=reason)]


def _refuse_listed(meeting: Meeting, items: Iterable[str]) -> None:
    """Refuse to drop a draft that the vote on a consent list would adopt all the same."""
    listed = {key for series in meeting.procedure.series.values() for key in series.together()}
    if listed.intersection(items):
        raise UserError("draft_still_listed")


class ChangeItem(Command, frozen=True):
    """Correct an item: whatever is named is replaced, the rest stays."""

    allowed: ClassVar = PREPARING | {Role.ADMINISTRATOR, Role.HUB}
    item: str
    title: str | None = None
    kind: ItemKind | None = None
    presenter: str | None = None
    minutes: int | None = None
    resolution: str | None = None
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if has_begun(meeting) and not context.roles(meeting, self.room) & (PREPARING | {Role.HUB}):
            raise UserError("session_begun")  # an administrator, who could import anew until then
        refuse_closed_session(meeting)
        refuse_outside_hall(self.room)
        item = known_item(meeting, self.item)
        if item.stage is ItemStage.DROPPED:
            raise UserError("item_dropped")
        changed = ItemChanged(
            item=self.item,
            title=None if self.title is None else require_text(self.title, "title_needed"),
            kind=self.kind,
            presenter=None if self.presenter is None else optional_text(self.presenter),
            minutes=None if self.minutes is None else checked_minutes(self.minutes),
            resolution=None if self.resolution is None else optional_text(self.resolution),
            reason=check_agenda_change(meeting, self.reason, content=bool(self.title or self.kind)),
        )
        if changed.on(item) == replace(item, reason=changed.reason):
            raise UserError("nothing_changed")
        return [changed]


def check_sitting(meeting: Meeting, sitting: str) -> None:
    """Raise UserError if a sitting is named that is unknown or closed."""
    if sitting and require_sitting(meeting, sitting).stage is Stage.CLOSED:
        raise UserError("sitting_closed")


def checked_minutes(minutes: int) -> int:
    """Return an item's length, or raise UserError if it is out of range."""
    if not 0 <= minutes <= LONGEST:
        raise UserError("minutes_out_of_range", most=LONGEST)
    return minutes


def optional_text(text: str) -> str:
    """Return a tidied text that may be empty."""
    return require_text(text, "text_needed") if text.strip() else ""


class ItemMoved(Event, frozen=True):
    """The programme is reordered; for some seconds that can be taken back."""

    item: str
    parent: str | None = None
    before: str | None = None
    sitting: str = ""
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        block = with_parts(meeting, self.item)
        old = {key: meeting.items[key] for key in block}
        moved = {
            key: replace(item, sitting=self.sitting or item.sitting) for key, item in old.items()
        }
        moved[self.item] = replace(moved[self.item], parent=self.parent, reason=self.reason)
        kept = undoable(meeting, meeting.rooms[HALL], stamp, self)
        after = replace(
            meeting,
            items={**meeting.items, **moved},
            agenda=placed(meeting, block, self.parent, self.before),
            rooms=without_agenda_undo(meeting),
        )
        return after.with_room(HALL, undoable=replace(kept, agenda=meeting.agenda, items=old))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class ItemDropped(Event, frozen=True):
    """An item and its parts are taken off the programme; they stay on the list, marked dropped."""

    item: str
    reason: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        dropped = {
            key: replace(meeting.items[key], stage=ItemStage.DROPPED, reason=self.reason)
            for key in with_parts(meeting, self.item)
        }
        return replace(
            meeting,
            items={**meeting.items, **dropped},
            rooms=without_agenda_undo(meeting),
        )

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class ItemChanged(Event, frozen=True):
    """An item is corrected: title, kind, presenter, minutes or the number of its resolution."""

    item: str
    title: str | None = None
    kind: ItemKind | None = None
    presenter: str | None = None
    minutes: int | None = None
    resolution: str | None = None
    reason: str = ""

    def on(self, item: Item) -> Item:
        """Return the item as it is after the correction."""
        names = ("title", "kind", "presenter", "minutes", "resolution")
        given = {name: value for name in names if (value := getattr(self, name)) is not None}
        return replace(item, reason=self.reason, **given)

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        changed = self.on(meeting.items[self.item])
        return replace(
            meeting,
            items={**meeting.items, self.item: changed},
            rooms=without_agenda_undo(meeting),
        )

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (MoveItem, DropItem, ChangeItem)
EVENTS = (ItemMoved, ItemDropped, ItemChanged)
