"""What must be true of the running hall before a visitor is led into it."""

from time import monotonic

from nghitruong.app.application import Application
from nghitruong.demo.links import DemoLinks
from nghitruong.demo.web.tasks import TASKS, preparation

LONGEST_WAIT_SECONDS = 60.0
AWAITING_SOUND = frozenset({"missing", "starting", "nothing", "soundless"})


class Arrival:
    """Waits only just after the start. What is wrong later is shown on the screens as usual."""

    def __init__(self, app: Application, ways: DemoLinks) -> None:
        self._app = app
        self._names = {way.name for way in ways.people}
        self._began = monotonic()

    def percent_waited(self) -> int:
        return int(100 * (monotonic() - self._began) / LONGEST_WAIT_SECONDS)

    def must_wait(self, *, for_draft: bool) -> bool:
        """Return whether the hall's simulated sound, or the first draft, is still being made."""
        if self.percent_waited() >= 100:
            return False
        return self._awaits_sound() or (for_draft and self._awaits_draft())

    def _awaits_sound(self) -> bool:
        live = self._app.current()
        if live is None or live.hybrid is None or not live.processor.meeting.simulation:
            return False
        return live.hybrid.recording_state in AWAITING_SOUND

    def _awaits_draft(self) -> bool:
        reading = TASKS["read"]
        with self._app.site.office.connect() as connection:
            return not reading.find(connection) and reading.made_by in preparation(connection)[0]

    def leave_seats(self, address: str) -> None:
        """Stop expecting the tablets that a visitor has left for another role.

        Call it on the event loop. A tablet at another address is still reported as lost.
        """
        live = self._app.current()
        if live is not None and live.processor.meeting.demonstration:
            people = live.processor.meeting.people.values()
            visitors = {person.id for person in people if person.name in self._names}
            self._app.watch.forget_tablets(live.processor.number, visitors, address)
