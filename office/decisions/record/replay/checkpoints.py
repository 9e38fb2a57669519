"""A journal replayed in memory, so that any moment is a few events away from a checkpoint."""

from collections.abc import Iterable

from db import journal
from hub.meeting.base import Event, Stamp
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_event
from hub.record.replay import check_place, step_of
from office.decisions.record.replay.contents import Contents

STRIDE = 50
MOST_CHECKPOINTS = 200


class ReplayedJournal:
    """Every event of a session so far. `end` is the meeting after the last."""

    def __init__(self) -> None:
        self.head = journal.Head(0, journal.GENESIS)
        self.end = Meeting()
        self.contents = Contents()
        self.checkpoints = [self.end]
        self._stride = STRIDE
        self._events: list[tuple[Event, Stamp]] = []

    def extend(self, rows: Iterable[journal.Row]) -> None:
        """Replay the rows that follow. Raise VerificationError at one that does not fit."""
        for row in rows:
            check_place(row, self.end, self.head)
            step = step_of(row, self.end, self.head)
            self.contents.see(step)
            self._events.append((step.event, step.stamp))
            self.end, self.head = step.after, journal.Head(row.number, row.digest)
            if row.number % self._stride == 0:
                self._keep_checkpoint()

    def _keep_checkpoint(self) -> None:
        """Keep the current meeting. If there are too many checkpoints, drop every other one."""
        self.checkpoints.append(self.end)
        if len(self.checkpoints) > MOST_CHECKPOINTS:
            self.checkpoints, self._stride = self.checkpoints[::2], self._stride * 2

    def meeting_at(self, number: int) -> Meeting:
        meeting = self.checkpoints[number // self._stride]
        for event, stamp in self._events[meeting.number : number]:
            meeting = apply_event(meeting, event, stamp)
        return meeting

    def at_of(self, number: int) -> int:
        return self._events[number - 1][1].at

    def hour_of(self, number: int) -> int:
        """Return the wall-clock time of an event, with the clock's later corrections applied."""
        return self.end.hours.of(self.at_of(number))

    def number_at(self, hour: int) -> int:
        """Return the number of the last event up to this wall-clock time, or 0.

        It searches from the end, because a corrected clock may have run back.
        """
        numbers = range(self.head.number, 0, -1)
        return next((number for number in numbers if self.hour_of(number) <= hour), 0)
