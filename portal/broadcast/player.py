"""Decides whether a page offers the player for the live broadcast."""

from typing import TYPE_CHECKING

from portal.broadcast.storage import MODES, Shelf

if TYPE_CHECKING:
    from portal.kit.requests import PortalRequest


def shelf_of(request: PortalRequest) -> Shelf:
    return Shelf(request.settings.broadcast_dir)


def mode_of(request: PortalRequest) -> str:
    """Return the mode that the visitor asks for: `video`, `audio`, or by default `text`.

    Return "" if this machine offers no broadcast.
    """
    if not shelf_of(request).is_offered():
        return ""
    asked = request.query.get("mode", "")
    return asked if asked in MODES else "text"
