"""Follows who is a delegate at each sitting, since a session's last list does not say."""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.meeting.sitting.attendance import total_delegates
from hub.meeting.sitting.closed import UNDER_WAY
from hub.meeting.sitting.membership import PersonAdded, PersonChanged
from hub.meeting.sitting.session import SittingOpened
from hub.record.replay import Step
from office.record.account import MandateChange, Roll


class RollKeeper:
    """Sees every event of a journal, in order. `rolls` are those of the opened sittings."""

    def __init__(self) -> None:
        self.rolls: dict[str, Roll] = {}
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
        self._serving = serving
        if meeting.sittings[meeting.sitting].stage not in UNDER_WAY:
            return
        roll = self.rolls.get(meeting.sitting, Roll())
        substitutes = {key: it.represents for key, it in meeting.people.items() if it.represents}
        self.rolls[meeting.sitting] = replace(
            roll,
            delegates=roll.delegates | serving,
            substitutes=roll.substitutes | substitutes,
            changes=(*roll.changes, *self._pending),
        )
        self._pending.clear()

    def _changes(self, step: Step, serving: frozenset[str]) -> Iterator[MandateChange]:
        total = total_delegates(step.after)
        for person in serving ^ self._serving:
            yield MandateChange(step.stamp.number, person, person in serving, total)
