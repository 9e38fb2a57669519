"""What the hub last said of the sitting."""

from __future__ import annotations

from math import inf
from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace

from hub.bulletin import Bulletin, Sitting
from hub.feed import SILENT_SECONDS

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.media_frames import Caption

MOST_CAPTIONS = 4


class Last(NamedTuple):
    """`captions` are the latest of the speech under way, and `age` is in seconds."""

    bulletin: Bulletin
    captions: tuple[Caption, ...]
    age: float

    @property
    def stale(self) -> bool:
        return self.age >= SILENT_SECONDS


class Heard:
    """Only the council's name is public. `changes` counts the bulletins that brought news."""

    def __init__(self, seconds: Callable[[], float]) -> None:
        self._seconds = seconds
        self._last: tuple[Bulletin, tuple[Caption, ...], float] = Bulletin(), (), -inf
        self.changes = 0

    def take(self, bulletin: Bulletin) -> None:
        before = self.last
        goes_on = before.bulletin.session == bulletin.session and not before.stale
        said = _said(before.captions if goes_on else (), bulletin)
        self._last = bulletin, said, self._seconds()
        self.changes += replace(before.bulletin, now=bulletin.now) != bulletin

    def recall(self, bulletin: Bulletin, age: float) -> None:
        """Begin with what was noted before this process. No hub vouches for it now."""
        self._last = bulletin, (), self._seconds() - max(age, SILENT_SECONDS)

    def fresh(self) -> Bulletin | None:
        last = self.last
        return None if last.stale else last.bulletin

    @property
    def last(self) -> Last:
        bulletin, captions, at = self._last
        return Last(bulletin, captions, self._seconds() - at)

    @property
    def sitting(self) -> Sitting:
        last = self.last
        return Sitting(last.bulletin.sitting.council) if last.stale else last.bulletin.sitting


def _said(before: tuple[Caption, ...], bulletin: Bulletin) -> tuple[Caption, ...]:
    """When the hub takes its caption away, the earlier ones go with it."""
    new = bulletin.caption
    if new is None:
        return ()
    if before[-1:] == (new,):
        return before
    return (*(it for it in before if it.speech == new.speech), new)[-MOST_CAPTIONS:]
