"""Tracks who is a delegate at each sitting, which the session's final list does not say."""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.meeting.sitting.attendance import suspended_delegates, suspended_in_total, total_delegates
from hub.meeting.sitting.closed import UNDER_WAY
from hub.meeting.sitting.membership import PersonAdded, PersonChanged
from hub.meeting.sitting.session import SittingOpened
from hub.record.replay import Step
from office.decisions.record.account import MandateChange, Roll


class RollKeeper:
    """Collects the roll of each opened sitting from a journal's events, in order."""

    def __init__(self) -> None:
        self.rolls: dict[str, Roll] = {}
        self.suspended: tuple[str, ...] = ()
        self._serving: frozenset[str] = frozenset()
        self._pending: list[MandateChange] = []  # between sittings, they wait for the next one

    def see(self, step: Step) -> None:
        meeting = step.after
        if not (
            meeting.sitting and isinstance(step.event, SittingOpened | PersonAdded | PersonChanged)
        ):
            return
        serving = frozenset(key for key, person in meeting.people.items() if person.mandate)
        if self.rolls:
            self._pending.extend(self._changes(step, serving))
        self._serving, self.suspended = serving, suspended_delegates(meeting)
        if meeting.sittings[meeting.sitting].stage not in UNDER_WAY:
            return
        opening = Roll(
            suspended=self.suspended, suspended_in_total=bool(suspended_in_total(meeting))
        )
        roll = self.rolls.get(meeting.sitting, opening)
        substitutes = {
            key: person.represents for key, person in meeting.people.items() if person.represents
        }
        self.rolls[meeting.sitting] = replace(
            roll,
            delegates=roll.delegates | serving,
            substitutes=roll.substitutes | substitutes,
            changes=(*roll.changes, *self._pending),
        )
        self._pending.clear()

    def _changes(self, step: Step, serving: frozenset[str]) -> Iterator[MandateChange]:
        total = total_delegates(step.after)
        suspended = set(suspended_delegates(step.after))
        for person in (serving ^ self._serving) | suspended.symmetric_difference(self.suspended):
            kind = "suspended" if person in suspended else "ended"
            if person in serving:
                kind = "reinstated" if person in self.suspended else "began"
            yield MandateChange(step.stamp.number, person, kind, total)
