"""Plays a year's steps, or does recorded ones again."""

import random
import traceback
from collections.abc import Callable, Iterator
from datetime import datetime, time, timedelta

from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from tests.simulation.ability import Appointments
from tests.simulation.checks import Messages, audit
from tests.simulation.council import Council
from tests.simulation.meetings import Sitting, due_meetings
from tests.simulation.server import seed_secrets
from tests.simulation.steps import Fault, Step
from tests.simulation.terms import change_term
from tests.simulation.walker import Walker

STEP_SECONDS = 3
STEPS_A_DAY, VERIFIED_EVERY = 25, 100
GAP_DAYS = (1, 1, 2, 3, 7, 13)  # between two working days, so that 2,000 steps are about a year
OUTAGES, RESTARTS, MEETINGS = 0.05, 0.005, 0.015  # shares of the nights, and of the steps
TERM_STEPS = 351, 551, 1451  # by seed: the step at which a new term begins
# Much work is possible only before the council's session ends, and much only after it.
SESSION_PACES = (0.15, 0.6, 0.3)


class Refusing(dict):
    """What a mail server that is out of order answers for every mailbox."""

    def __init__(self) -> None:
        super().__init__(everybody="451 Try again later")

    def get(self, _mailbox):
        return self["everybody"]


class Year:
    def __init__(self, council: Council, seed: int) -> None:
        self.council, self._seed = council, seed
        self._messages = Messages(council)
        self._appointments = Appointments(council)
        self._session_pace = SESSION_PACES[seed % len(SESSION_PACES)]
        self._term_step = TERM_STEPS[seed // len(SESSION_PACES) % len(TERM_STEPS)]

    def play(self, count: int, *, audits_each_step: bool) -> Iterator[Step]:
        """Take so many random steps, and yield each when it has been checked."""
        council, chance = self.council, random.Random(self._seed)
        walker = Walker(council, chance)
        for number in range(1, count + 1):
            step = self._plan(number, chance)
            self._take(step, walker.act if step.kind == "form" else self._perform)
            verifies = audits_each_step or number % VERIFIED_EVERY == 0 or number == count
            if verifies or step.kind in ("night", "outage"):
                audit(council, verifies=verifies)
            yield step

    def _plan(self, number: int, chance: random.Random) -> Step:
        clock = self.council.clock
        step = Step(number=number, kind="form", now=clock.now + STEP_SECONDS * SECOND)
        if number % STEPS_A_DAY == 0:
            day = clock.today + timedelta(days=chance.choice(GAP_DAYS))
            step.now = int(datetime.combine(day, time(8), HALL_ZONE).timestamp()) * SECOND
            step.kind = "outage" if chance.random() < OUTAGES else "night"
        elif number == self._term_step:
            step.kind = "term"
        elif chance.random() < RESTARTS:
            step.kind = "restart"
        elif chance.random() < MEETINGS and (due := due_meetings(self.council)):
            session = chance.choice(due)
            is_bodys = self.council.server.schedule.outlines[session].host
            if is_bodys or chance.random() < self._session_pace:
                step.kind, step.session = "meeting", session
        return step

    def replay(self, steps: list[Step], fault: Fault) -> bool:
        """Do the steps again, and return whether the fault comes back."""
        council = self.council
        for step in steps:
            council.restore_ids(step.last_ids)
            self._take(step, self._perform)
            if fault.title in council.faults:
                return True
        if person := council.people.present.get(fault.person):
            page = council.open(person, fault.page) if fault.page else None
            if page and fault.link in page.links():
                council.follow(person, page, fault.link)
        if fault.title not in council.faults:
            audit(council)
        return fault.title in council.faults

    def take(self, step: Step) -> None:
        """Do one step that a script has made."""
        self.council.rights.begin(self.council.server.site)  # it may have done more in between
        self._take(step, self._perform)

    def _take(self, step: Step, perform: Callable[[Step], None]) -> None:
        """Perform a step at its time, run the jobs, and check what has come of it."""
        council = self.council
        seed_secrets(f"{self._seed} {step.number}")
        council.clock.now = max(step.now, council.clock.now)
        before = council.last_ids()
        try:
            council.rights.begin(council.server.site, afresh=False)
            perform(step)
            self._finish(step, before)
        except Exception as error:  # from the portal, the hub's own tasks, or the simulation
            council.report(f"failed: {type(error).__name__} in a step", traceback.format_exc())

    def _perform(self, step: Step) -> None:
        council, server = self.council, self.council.server
        if step.kind == "form":
            council.send_all(step)
        elif step.kind == "meeting" and step.session in due_meetings(council):
            Sitting(council, step, random.Random(f"{self._seed} {step.number}")).hold()
        elif step.kind == "term":
            change_term(council, random.Random(f"{self._seed} {step.number}"))
        elif step.kind == "restart":
            server.restart()
        elif step.kind in ("night", "outage"):
            server.postbox.refusing = Refusing() if step.kind == "outage" else {}

    def _finish(self, step: Step, before: dict[str, int]) -> None:
        council = self.council
        seed_secrets(f"{self._seed} {step.number} jobs")
        council.server.settle()
        council.report_errors()
        council.people.refresh()
        self._messages.check()
        self._appointments.check(step)
        if step.kind in ("form", "meeting", "term"):
            council.report_unlogged(f"a {step.kind}", step.person)
        else:  # nobody has done anything
            council.rights.begin(council.server.site)
        after = council.last_ids()
        council.secrets.note_rows(step.number, before, after)
        grown = (table for table in after if after[table] != before.get(table))
        step.last_ids = {table: before.get(table, 0) for table in grown if "change" not in table}
