"""How far the council got with an item, for both the minutes and the portal."""

from enum import StrEnum, auto

from hub.meeting.kinds import ItemStage, Stage
from hub.record.shapes import Export, ItemRecord


class ItemState(StrEnum):
    """How far the council got with an item.

    An item's stage only says whether the chair has started or ended it.
    """

    PLANNED = auto()
    UNDER_WAY = auto()
    UNFINISHED = auto()  # broken off, left without its vote, or not reached in time
    FINISHED = auto()
    DROPPED = auto()


def item_state(export: Export, item: ItemRecord) -> ItemState:
    """Work out an item's state from its stage, its vote and its parts."""
    if item.stage is ItemStage.DROPPED:
        return ItemState.DROPPED
    if item.left_open:
        return ItemState.UNFINISHED
    if item.stage is ItemStage.FINISHED or item.decided:
        return ItemState.FINISHED
    if item.stage is ItemStage.UNDER_WAY:
        return ItemState.UNFINISHED if is_over(export) else ItemState.UNDER_WAY
    # A heading is never started itself, so it follows its parts.
    parts = {item_state(export, part) for part in export.agenda if part.parent == item.id}
    parts.discard(ItemState.DROPPED)
    if len(parts) == 1:
        return parts.pop()
    if ItemState.UNDER_WAY in parts:
        return ItemState.UNDER_WAY
    return (
        ItemState.UNFINISHED if parts or item.started_at or is_over(export) else ItemState.PLANNED
    )


def is_over(export: Export) -> bool:
    """Return whether the session is closed, or all of its sittings are."""
    stages = {sitting.stage for sitting in export.sittings}
    return export.session.stage is Stage.CLOSED or stages == {Stage.CLOSED}
