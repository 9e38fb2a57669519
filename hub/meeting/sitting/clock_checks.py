"""The machine's clock compared with the journal's time and the screens' own clocks.

The journal's time goes on steadily from its last event, so that votes, speeches and everything else
that lasts are right whatever somebody does to the machine's clock. What o'clock it is only a clock
can tell, and the machine's may have been wrong once, or be wrong now: here it is settled which hour
is believed.
"""

from typing import NamedTuple

from hub.meeting.base import SECOND
from hub.meeting.sitting.closed import UNDER_WAY
from hub.meeting.sitting.hours import DAY, FIRST_DAY, SLIGHT, CompareClocks, clock_shape
from hub.meeting.state.hour_state import Spell
from hub.meeting.state.meeting import Meeting

AT_ONCE = SECOND // 2
AGREE = 120 * SECOND  # as far as people's own clocks are apart
LONGEST_REST = 3650 * DAY  # and whatever says that nobody came for ten years
LONGEST_STRETCH = DAY // 2  # nothing that runs in a sitting runs for longer without a hub


class Seen(NamedTuple):
    """What o'clock it is by the screens' own clocks; `others`: by those of other machines."""

    hour: int
    others: bool = False


class Clocks(NamedTuple):
    """One look at the journal's time and the machine's clock.

    `since`: from which moment of the journal on the hour may have been wrong without anybody
    knowing; `starting`: the hub has only just begun to serve the session.
    """

    now: int
    machine: int
    since: int = 0
    starting: bool = False
    seen: Seen | None = None

    @property
    def apart(self) -> int:
        """How far the journal's time is ahead of the machine's clock."""
        return self.now - self.machine

    @property
    def agreed(self) -> bool:
        """Whether the screens say what the machine's clock says."""
        return self.seen is not None and abs(self.machine - self.seen.hour) <= AGREE

    def confirm(self, hour: int) -> bool:
        """Say whether screens with clocks of their own say this hour."""
        return self.seen is not None and self.seen.others and abs(hour - self.seen.hour) <= AGREE


class Compared(NamedTuple):
    """Where the journal's time goes on, and what is to be recorded about the hour, if anything."""

    now: int
    command: CompareClocks | None = None


def sits(meeting: Meeting) -> bool:
    """Say whether a sitting is under way, in which no clock may jump."""
    return any(sitting.stage in UNDER_WAY for sitting in meeting.sittings.values())


def resumed(meeting: Meeting, machine: int) -> int:
    """Return where a journal's time goes on when a hub begins to serve it.

    It never falls behind the last event. What was under way when the hub left goes on where it
    stood if the machine's clock says that this was very long ago: the night counts for nobody.
    """
    now = machine + meeting.hours.last.machine
    longest = LONGEST_STRETCH if sits(meeting) else LONGEST_REST
    return now if 0 <= now - meeting.at <= longest or not meeting.at else meeting.at + 1


def compare(meeting: Meeting, clocks: Clocks) -> Compared:
    """Compare the clocks; every hub does, again and again."""
    spell, now, apart = meeting.hours.last, clocks.now, clocks.apart
    free = clocks.machine >= meeting.at and _possible(meeting, clocks) and not sits(meeting)
    if free and spell.together:  # nobody is timed: the journal just goes by the machine's clock
        return Compared(clocks.machine if abs(apart) > AT_ONCE else now)
    ahead = _ahead(meeting, spell, clocks)
    sure, seen = clocks.confirm(clocks.machine), clocks.confirm(now - ahead)
    first_seen = seen and not spell.witnessed and not spell.together
    news = max(abs(ahead - spell.ahead), abs(apart - spell.machine)) > SLIGHT
    if news or first_seen or (sure and not spell.sure and ahead == spell.ahead > SLIGHT):
        since, withdraws = _since(meeting, clocks), _mistaken(meeting, clocks, ahead)
        compare_clocks = CompareClocks(
            ahead=ahead, machine=apart, since=since, sure=sure, witnessed=seen, withdraws=withdraws
        )
        return Compared(now, compare_clocks)
    home = free and abs(spell.ahead - spell.machine) <= SLIGHT
    return Compared(clocks.machine, CompareClocks()) if home else Compared(now)


def slow_by(meeting: Meeting) -> int:
    """Return how far the machine's clock was behind at the last event, at the least."""
    hours = meeting.hours
    slow = hours.last.machine - (hours.overruled or hours.last).ahead
    return slow if hours.last.sure or hours.last.witnessed else slow + max(0, hours.behind)


def _since(meeting: Meeting, clocks: Clocks) -> int:
    """Return how far back a correction reaches: never over an hour that screens have confirmed.

    Nobody knows for how long no hub ran, so back over a start it is a guess, which is better only
    than an hour that was in doubt.
    """
    spell = meeting.hours.last
    stays = spell.together or spell.witnessed or (clocks.starting and clock_shape(meeting) is None)
    return max(spell.since, clocks.since) if stays else spell.since


def _mistaken(meeting: Meeting, clocks: Clocks, ahead: int) -> bool:
    """Say whether a hub starts with a clock that proves right the screens that were overruled."""
    screens = meeting.hours.overruled
    if screens is None or not clocks.starting:
        return False
    away = screens.ahead - ahead
    return -AGREE <= away < min(LONGEST_STRETCH, abs(meeting.hours.last.ahead - ahead))


def _ahead(meeting: Meeting, spell: Spell, clocks: Clocks) -> int:
    """Return how far the journal's time is ahead of the hour that is believed.

    The screens decide, where there is any doubt and any screen. Without them the machine's clock is
    right, because it is the one that people can set; but in a sitting only once it was put right.
    """
    was_set = abs(clocks.apart - spell.machine) > SLIGHT
    if not was_set and (spell.together or spell.sure):
        return spell.ahead
    possible = _possible(meeting, clocks)
    if clocks.seen is not None:
        if possible and clocks.agreed:
            return clocks.apart
        by_screens = clocks.now - clocks.seen.hour
        near = AGREE if spell.together or spell.witnessed else SLIGHT  # a guess gives way sooner
        return spell.ahead if abs(spell.ahead - by_screens) <= near else by_screens
    believed = clocks.starting or not sits(meeting) or _put_right(spell, clocks.apart)
    return clocks.apart if was_set and possible and believed else spell.ahead


def _put_right(spell: Spell, apart: int) -> bool:
    """Say whether a clock that was set in a sitting has been put right.

    One that had gone away comes nearer; one that was behind the record is so no more.
    """
    behind = spell.ahead == spell.machine > 0 and not spell.sure
    return abs(apart) + SLIGHT < abs(spell.machine) or (behind and apart <= 0)


def _possible(meeting: Meeting, clocks: Clocks) -> bool:
    return clocks.machine >= FIRST_DAY and clocks.machine - meeting.at < LONGEST_REST
