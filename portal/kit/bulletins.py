"""Hold the hub's latest bulletin about the sitting.

It is stale once the hub has been silent for `SILENT_SECONDS`.
"""

from collections.abc import Callable
from math import inf
from typing import NamedTuple

from msgspec.structs import replace

from hub.bulletin import Bulletin, Sitting
from hub.feed import SILENT_SECONDS
from hub.media_frames import Caption

MAX_CAPTIONS = 4


class Snapshot(NamedTuple):
    """The last bulletin. `captions` are the latest of the current speech; `age` is in seconds."""

    bulletin: Bulletin
    captions: tuple[Caption, ...]
    age: float

    @property
    def stale(self) -> bool:
        return self.age >= SILENT_SECONDS


class BulletinStore:
    """The latest bulletin. Only the council's name may be published without filtering.

    `changes` counts the bulletins that differed from the previous one in more than their time.
    """

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._last: tuple[Bulletin, tuple[Caption, ...], float] = Bulletin(), (), -inf
        self.changes = 0

    def take(self, bulletin: Bulletin) -> None:
        previous = self.last
        continues = previous.bulletin.session == bulletin.session and not previous.stale
        captions = _update_captions(previous.captions if continues else (), bulletin)
        self._last = bulletin, captions, self._clock()
        self.changes += replace(previous.bulletin, now=bulletin.now) != bulletin

    def restore(self, bulletin: Bulletin, age: float) -> None:
        """Restore a bulletin that an earlier process saved. It counts as stale."""
        self._last = bulletin, (), self._clock() - max(age, SILENT_SECONDS)

    def fresh(self) -> Bulletin | None:
        last = self.last
        return None if last.stale else last.bulletin

    @property
    def last(self) -> Snapshot:
        bulletin, captions, received_at = self._last
        return Snapshot(bulletin, captions, self._clock() - received_at)

    @property
    def sitting(self) -> Sitting:
        """The last bulletin's sitting. If that is stale, it has only the council's name."""
        last = self.last
        return Sitting(last.bulletin.sitting.council) if last.stale else last.bulletin.sitting


def _update_captions(previous: tuple[Caption, ...], bulletin: Bulletin) -> tuple[Caption, ...]:
    """Append the bulletin's caption. A bulletin without one clears the earlier captions too."""
    new = bulletin.caption
    if new is None:
        return ()
    if previous[-1:] == (new,):
        return previous
    return (*(caption for caption in previous if caption.speech == new.speech), new)[-MAX_CAPTIONS:]
