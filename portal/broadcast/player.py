"""Whether a page offers the player."""

from __future__ import annotations

from typing import TYPE_CHECKING

from portal.broadcast.shelf import MODES, Shelf

if TYPE_CHECKING:
    from portal.kit.visit import Visit


def shelf_of(visit: Visit) -> Shelf:
    return Shelf(visit.settings.broadcast_dir)


def mode_of(visit: Visit) -> str:
    """Return `video`, `audio` or `text`; nothing where no hub of this machine broadcasts."""
    if not shelf_of(visit).is_offered():
        return ""
    asked = visit.query.get("mode", "")
    return asked if asked in MODES else "text"
