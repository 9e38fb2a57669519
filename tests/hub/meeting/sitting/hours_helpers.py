"""What `test_hours.py` shares with other tests."""

from typing import Any, Self

from hub.meeting import views
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL, HUB_ACTOR, SECOND
from hub.meeting.kinds import RequestKind
from hub.meeting.sitting.clock_checks import Clocks, Seen, compare, resumed
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.viewers import ViewerKind
from tests.hub.meeting.sentences import CHAIR, START, Sitting85

MINUTE, HOUR = 60 * SECOND, 3600 * SECOND
DAY, YEAR = 24 * HOUR, 365 * 24 * HOUR


class Hall(Sitting85):
    """A session and its hub; `machine` is the machine's clock, `now` the journal's time."""

    def __init__(self) -> None:
        super().__init__()
        self.machine = self.now
        self.since = 0
        self.apart: int | None = None  # of the screens' clocks from the machine's

    def starts(self, machine: int) -> Self:
        """Start the hub while the machine's clock says this."""
        self.machine = machine
        self.now = self.since = resumed(self.meeting, machine)
        return self.looks(starting=True)

    def passes(self, time: int) -> Self:
        """Let time pass on both clocks, and the hub look at them."""
        self.now += time
        self.machine += time
        return self.looks()

    def set_by(self, by: int) -> Self:
        """Set the machine's clock."""
        self.machine += by
        return self.looks().looks()

    def looks(self, *, starting: bool = False) -> Self:
        """Compare the clocks as the hub does every second."""
        look = Clocks(self.now, self.machine, self.since, starting=starting, seen=self.seen)
        if look.confirm(self.hour):
            self.since = self.now
        told = compare(self.meeting, look._replace(since=self.since))
        if told.now != self.now:
            self.now = self.since = told.now
        return self.when(HUB_ACTOR, told.command) if told.command else self

    @property
    def seen(self) -> Seen | None:
        """What o'clock it is by the screens."""
        return None if self.apart is None else Seen(self.machine + self.apart, others=True)

    @property
    def hour(self) -> int:
        """What o'clock it is by every screen."""
        return self.meeting.hours.of(self.now)

    @property
    def told(self) -> Any:
        """What the desk is told of the clock."""
        return views.part_json("desk", views.ViewContext(self.meeting, HALL, ViewerKind.DESK)).get(
            "clock"
        )


def opened() -> Hall:
    """Return a hall in which somebody has the floor."""
    hall = Hall().starts(START + HOUR)
    hall.given((CHAIR, OpenSitting(sitting="B1")), (CHAIR, StartItem(item="2")))
    return hall.given((CHAIR, GiveFloorTo(person="A9", kind=RequestKind.DISCUSSION)))
