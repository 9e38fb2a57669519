"""Whether the council is sitting, as the public feed last said."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct

from hub.feed import SILENT_SECONDS

if TYPE_CHECKING:
    from collections.abc import Callable


class Sitting(Struct, frozen=True):
    """`standing` is open, suspended, closed (in private) or none; empty while nobody knows."""

    council: str = ""
    standing: str = ""
    title: str = ""
    mark: str = ""  # of a demonstration or a rehearsal


def sitting_of(session: dict[str, Any]) -> Sitting:
    """A closed sitting is closed here even where the council's settings let the feed go on."""
    council, mark = session.get("council", ""), session.get("mark") or ""
    sitting = session.get("sittings", {}).get(session.get("sitting"), {})
    under_way = sitting.get("stage") in ("open", "suspended")
    if session.get("hidden") or (under_way and sitting["closed"]):
        return Sitting(council, "closed", mark=mark)
    if not under_way:
        return Sitting(council, "none", mark=mark)
    return Sitting(council, sitting["stage"], f"{session['name']} · {sitting['title']}", mark)


class Heard:
    """Keeps no more of the feed than a page shows."""

    def __init__(self, seconds: Callable[[], float]) -> None:
        self._seconds = seconds
        self._last = Sitting(), 0.0

    def take(self, session: dict[str, Any]) -> None:
        self._last = sitting_of(session), self._seconds()

    @property
    def sitting(self) -> Sitting:
        last, at = self._last
        return last if self._seconds() - at < SILENT_SECONDS else Sitting(last.council)
