"""What o'clock it was stands in the journal, where that is not simply the journal's own time.

Screens, papers and exports read it from here, so that they say the same for ever.
"""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import SECOND, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session
from hub.meeting.people import Role
from hub.meeting.state.hour_state import Amiss, ClockShape, Hours, HourShape, Spell, Unit
from hub.meeting.state.meeting import Meeting

SLIGHT = 30 * SECOND  # two clocks that differ by less are not worth a word
DAY = 24 * 3600 * SECOND
FIRST_DAY = 1_767_225_600 * SECOND  # 2026: whatever says that it is earlier has a flat battery
UNITS = (
    (Unit.YEARS, 365 * DAY),
    (Unit.DAYS, DAY),
    (Unit.HOURS, DAY // 24),
    (Unit.MINUTES, DAY // 1440),
    (Unit.SECONDS, SECOND),
)
DESK = frozenset({Role.PRESIDING, Role.SECRETARY, Role.CLERK, Role.TECHNICIAN, Role.ADMINISTRATOR})


class CompareClocks(Command, frozen=True):
    """Record the offsets between journal time, wall-clock time and the server's system clock.

    `ahead` is journal time minus wall-clock time, and `machine` is journal time minus system time,
    both in µs. They apply from the journal time `since`, by default from now. `sure` means that
    other clocks agree with the system clock, `witnessed` that screens confirm the wall-clock time.
    `withdraws` discards the latest correction as a mistake; the previous one then applies until
    `since`.
    """

    allowed: ClassVar = frozenset({Role.HUB})
    ahead: int = 0
    machine: int = 0
    since: int | None = None
    sure: bool = False
    witnessed: bool = False
    withdraws: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        spell = meeting.hours.last
        apart = max(abs(spell.ahead - self.ahead), abs(spell.machine - self.machine))
        home = self.ahead == self.machine == 0
        same = (spell.together, spell.sure, spell.witnessed) == (home, self.sure, self.witnessed)
        if apart <= SLIGHT // 2 and same:
            raise UserError("nothing_changed")  # another hub was first
        payload = {name: getattr(self, name) for name in ClocksCompared.__struct_fields__}
        return [ClocksCompared(**payload)]


class ConfirmHour(Command, frozen=True):
    """Confirm, after checking it against another clock, that the server's system time is right."""

    allowed: ClassVar = DESK

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        spell = meeting.hours.last
        if spell.together or spell.sure:
            raise UserError("nothing_changed")
        right = spell.machine
        if context.now - right < FIRST_DAY:
            raise UserError("clock_never_set")
        since = None if spell.witnessed else spell.since
        return [ClocksCompared(ahead=right, machine=right, since=since, sure=True)]


class ClocksCompared(Event, frozen=True):
    """From this moment of the journal on, its time is so far ahead of the hour and the machine."""

    ahead: int = 0
    machine: int = 0
    since: int | None = None
    sure: bool = False
    witnessed: bool = False
    withdraws: bool = False

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        since = stamp.at if self.since is None else self.since
        spells = meeting.hours.spells[:-1] if self.withdraws else meeting.hours.spells
        earlier = (spell for spell in spells if spell.since < since)
        spell = Spell(
            since=since,
            ahead=self.ahead,
            machine=self.machine,
            sure=self.sure,
            witnessed=self.witnessed,
        )
        return replace(meeting, hours=Hours((*earlier, spell)))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


# What the desk is told.


def clock_shape(meeting: Meeting) -> ClockShape | None:
    """Return what is wrong with the machine's clock, as far as the journal knows."""
    spell = meeting.hours.last
    slow = spell.machine - spell.ahead
    if abs(slow) > SLIGHT:
        return _apart(Amiss.SLOW if slow > 0 else Amiss.FAST, abs(slow))
    behind = meeting.hours.behind
    return _apart(Amiss.BEHIND, behind) if behind > SLIGHT and not spell.sure else None


def hour_shapes(meeting: Meeting) -> tuple[HourShape, ...] | None:
    """Return where the hour was another than the journal's time; nothing where it never was."""
    return tuple(map(_hour_shape, meeting.hours.spells)) or None


def _hour_shape(spell: Spell) -> HourShape:
    machine = None if spell.machine == spell.ahead else spell.machine
    return HourShape(
        since=spell.since, ahead=spell.ahead, machine=machine, witnessed=spell.witnessed or None
    )


def _apart(amiss: Amiss, by: int) -> ClockShape:
    unit, length = next(entry for entry in UNITS if by >= 2 * entry[1] or entry == UNITS[-1])
    return ClockShape(amiss=amiss, count=round(by / length), unit=unit)


COMMANDS = (CompareClocks, ConfirmHour)
EVENTS = (ClocksCompared,)
