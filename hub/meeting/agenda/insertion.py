"""Adds an item to the programme."""

import re
from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.agenda_tree import (
    NEW,
    check_place,
    new_item_id,
    placed,
    without_agenda_undo,
)
from hub.meeting.agenda.programme import PREPARING, check_sitting, checked_minutes, optional_text
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    check_agenda_change,
    refuse_closed_session,
    refuse_outside_hall,
    require_text,
)
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from hub.meeting.state.meeting import Item, Meeting

_ID = re.compile(r"[a-z0-9-]{0,40}")


class InsertItem(Command, frozen=True):
    """Put a new item on the programme. Without `item_id`, it is named after its event."""

    allowed: ClassVar = PREPARING | {Role.HUB}
    title: str
    kind: ItemKind = ItemKind.OTHER
    presenter: str = ""
    minutes: int = 0
    sitting: str = ""
    parent: str | None = None
    before: str | None = None
    resolution: str = ""
    reason: str = ""
    item_id: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_outside_hall(self.room)
        check_place(meeting, self.parent, self.before)
        check_sitting(meeting, self.sitting)
        _check_id(meeting, self.item_id)
        item = Item(
            id=self.item_id,
            title=require_text(self.title, "title_needed"),
            kind=self.kind,
            presenter=optional_text(self.presenter),
            minutes=checked_minutes(self.minutes),
            sitting=self.sitting,
            parent=self.parent,
            resolution=optional_text(self.resolution),
            reason=check_agenda_change(meeting, self.reason, content=True),
        )
        return [ItemInserted(item=item, before=self.before)]


def _check_id(meeting: Meeting, item: str) -> None:
    if item.startswith(NEW):
        raise UserError("plan_reserved_id")
    if item in meeting.items or not _ID.fullmatch(item):
        raise UserError("plan_same_id_twice")


class ItemInserted(Event, frozen=True):
    """A new item is on the programme. If it has no id, it is named after this event."""

    item: Item
    before: str | None = None

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        item = replace(self.item, id=self.item.id or new_item_id(stamp.number))
        return replace(
            meeting,
            items={**meeting.items, item.id: item},
            agenda=placed(meeting, (item.id,), item.parent, self.before),
            rooms=without_agenda_undo(meeting),
        )

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (InsertItem,)
EVENTS = (ItemInserted,)
