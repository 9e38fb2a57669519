"""Plays the cases of one file in two councils, which start from the same demonstration."""

import traceback
from dataclasses import dataclass, field
from functools import partial
from importlib import import_module
from pathlib import Path

from hub.auth.service import DAY, MINUTE
from tests.simulation.council import Council
from tests.simulation.installation import FULL_DEMO
from tests.simulation.people import CITIZEN
from tests.simulation.runs import Runs
from tests.simulation.server import seed_secrets
from tests.twins import crawl
from tests.twins.case import Case
from tests.twins.crawl import Place, Shown
from tests.twins.operations import is_performed

GROUPS = sorted(file.stem for file in Path(__file__).parent.glob("cases/[a-z]*.py"))
IDS_IN_A_PHASE = 10_000
DAYS_AFTER = 1, 9  # on which reminders may leave
COUNTERS = """
    SELECT name FROM sqlite_master
    WHERE type = 'table' AND sql LIKE '%AUTOINCREMENT%' AND name NOT LIKE '%change%'
"""


@dataclass
class Record:
    """What happened in one council. The second follows the first one's clock and crawls."""

    times: list[int] = field(default_factory=list)
    crawls: list[Shown] = field(default_factory=list)
    shown: Shown = field(default_factory=dict)  # in the end
    faults: list[str] = field(default_factory=list)


def cases_of(group: str) -> list[type[Case]]:
    module = import_module(f"tests.twins.cases.{group}")
    classes = (it for it in vars(module).values() if isinstance(it, type) and issubclass(it, Case))
    return [it for it in classes if it.__module__ == module.__name__ and it.takes_back]


def exemptions() -> dict[str, str]:
    """Return the operations without twins, each with the reason that its file gives."""
    modules = (import_module(f"tests.twins.cases.{group}") for group in GROUPS)
    return {name: why for it in modules for name, why in getattr(it, "NO_TWINS", {}).items()}


def play_pair(runs: Runs, cases: list[type[Case]], *, compares: bool) -> tuple[Record, Record]:
    first = runs.call(FULL_DEMO, partial(_play, cases, None, compares))
    if first.faults or not compares:
        return first, Record()
    return first, runs.call(FULL_DEMO, partial(_play, cases, first, compares))


def _play(cases: list[type[Case]], first: Record | None, reads: bool, council: Council) -> Record:
    twin = Twin(council, [case(council) for case in cases], first)
    twin.begin_phase()
    twin.play("prepare")
    twin.begin_phase()
    if not first:
        twin.play("do", [case for case in twin.cases if not case.at_once])
    twin.begin_phase()
    twin.play("follow")
    twin.begin_phase()
    if reads:  # this fills the caches, and finds the addresses that must close
        twin.read(crawl.OUTSIDERS)
    crawl.read_mail(council)
    for case in [] if first else list(twin.cases):
        twin.take_back(case)
    if reads and not twin.record.faults:
        twin.read_all()
    twin.record.faults += [f"{it.title}: {it.detail}" for it in council.faults.values()]
    return twin.record


class Twin:
    def __init__(self, council: Council, cases: list[Case], first: Record | None) -> None:
        self.council, self.cases, self.first, self.record = council, cases, first, Record()

    def begin_phase(self) -> None:
        """Let delayed jobs run, and give the phase's rows the same ids in both councils."""
        council = self.council
        self._agree_on_time()
        for _ in range(2):
            council.clock.now += MINUTE
            self._settle()
        with council.server.office.connect() as connection:
            tables = connection.exec_driver_sql(COUNTERS).scalars().all()
        council.restore_ids(dict.fromkeys(tables, IDS_IN_A_PHASE * len(self.record.times)))

    def play(self, phase: str, cases: list[Case] | None = None) -> None:
        for case in list(self.cases) if cases is None else cases:
            try:
                self._play(case, phase)
                assert phase != "do" or case.sent, "nothing was done"
            except Exception as error:
                frames = traceback.extract_tb(error.__traceback__)
                line = [it.line for it in frames if Path(it.filename).parent.name == "cases"]
                self.record.faults.append(f"{type(case).__name__}.{phase}: {line}\n{error}")
                self.cases.remove(case)
            self.council.report_errors()

    def _play(self, case: Case, phase: str) -> None:
        """Play a phase. A right that the case gives or takes back must be in the audit log."""
        council, day = self.council, self.council.clock.today
        if is_watched := phase in ("do", "take_back"):
            council.rights.begin(council.server.site)
        case.play(phase)
        if is_watched and council.clock.today == day:  # posts also end by themselves
            council.report_unlogged(f"{type(case).__name__}.{phase}")

    def take_back(self, case: Case) -> None:
        for phase in ("do", "take_back")[not case.at_once :]:
            self.play(phase, [case] if case in self.cases else [])
        missed = [it for it in case.takes_back if not is_performed(it, case.sent)]
        if missed and case in self.cases:
            self.record.faults.append(f"{type(case).__name__} sends no {missed}: {case.sent}")

    def read_all(self) -> None:
        """Read everything with no time passing, and then the mails of the next weeks."""
        self._agree_on_time()
        self._settle()
        touched = (person for case in self.cases for person, _ in case.visited)
        shown = self.read(dict.fromkeys([CITIZEN, *crawl.DEPTHS, *touched]))
        shown = shown | crawl.read_screens(self.council)
        start = self.council.clock.now
        for days in DAYS_AFTER:
            self.council.clock.now = start + days * DAY
            self._settle()
        self.council.report_errors()
        self.record.shown = shown | crawl.read_mail(self.council)

    def read(self, readers) -> Shown:
        crawls = self.record.crawls
        self.council.clock.now += 1  # each crawl has its own random values
        if self.first:
            crawls.append(crawl.read_again(self.council, self.first.crawls[len(crawls)]))
        else:
            touched = list(dict.fromkeys(Place(*it) for case in self.cases for it in case.visited))
            shown = crawl.crawl(self.council, readers, touched, [it.mark for it in self.cases])
            earlier = [place for before in crawls for place in before if place not in shown]
            crawls.append(shown | crawl.read_again(self.council, earlier))
        return crawls[-1]

    def _agree_on_time(self) -> None:
        times = self.record.times
        if self.first:
            self.council.clock.now = self.first.times[len(times)]
        times.append(self.council.clock.now)

    def _settle(self) -> None:
        seed_secrets(str(self.council.clock.now))
        self.council.server.settle()
        self.council.people.refresh()
