"""What o'clock it was: the journal counts time by itself, people read it from clocks."""

from enum import StrEnum
from itertools import pairwise

from msgspec import Struct

from hub.meeting.shape import Shape


class Spell(Struct, frozen=True, kw_only=True):
    """How far the journal's time is ahead of the hour people read, from a moment of it on (µs).

    `machine` is how far it is ahead of the machine's clock: another figure as long as that clock is
    not believed. `sure`: somebody has said that the hour is right. `witnessed`: screens with clocks
    of their own said so, and no later correction reaches back over it.
    """

    since: int = 0
    ahead: int = 0
    machine: int = 0
    sure: bool = False
    witnessed: bool = False

    @property
    def together(self) -> bool:
        """Whether the journal, the hour and the machine's clock agree, as they nearly always do."""
        return self.ahead == self.machine == 0


class Hours(Struct, frozen=True):
    """Every spell since the journal's time was once not the hour."""

    spells: tuple[Spell, ...] = ()

    @property
    def last(self) -> Spell:
        """How they stand just now."""
        return self.spells[-1] if self.spells else Spell()

    @property
    def overruled(self) -> Spell | None:
        """What the screens said before somebody took the machine's word against theirs."""
        before = self.spells[-2] if len(self.spells) > 1 else Spell()
        return before if before.witnessed and self.last.sure and not self.last.witnessed else None

    @property
    def behind(self) -> int:
        """How far the hour has fallen back behind the latest that the record had told."""
        ends = (then.since - spell.ahead for spell, then in pairwise((Spell(), *self.spells)))
        return self.last.ahead + min(0, max(ends, default=0) - self.last.since)

    def of(self, at: int) -> int:
        """Return what o'clock it was (µs since 1970, UTC) at a moment of the journal."""
        ahead = 0
        for spell in self.spells:
            if spell.since <= at:
                ahead = spell.ahead
        return at - ahead


class HourShape(Shape, frozen=True):
    """A clock correction that applies to hub timestamps from `since` until the next entry.

    Subtract `ahead` (µs) from a timestamp to get the wall-clock time. Subtract `machine` to get the
    server's system time; it is absent when it equals `ahead`. `witnessed` means that the clocks of
    connected screens confirmed the wall-clock time.
    """

    since: int
    ahead: int
    machine: int | None = None
    witnessed: bool | None = None


class Amiss(StrEnum):
    """The kind of fault that the server's clock has."""

    BEHIND = "behind"  # the record's last event
    SLOW = "slow"  # beside the hour on the screens
    FAST = "fast"


class Unit(StrEnum):
    """The unit of a clock difference."""

    SECONDS = "seconds"
    MINUTES = "minutes"
    HOURS = "hours"
    DAYS = "days"
    YEARS = "years"


class ClockShape(Shape, frozen=True):
    """A fault of the server's clock: `amiss` is its kind, `count` its size in `unit`."""

    amiss: Amiss
    count: int
    unit: Unit
