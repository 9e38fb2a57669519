"""What twenty clerks cost a vote: one ballot to a thousand screens, with and without them in turn.

The fan-out lasts from the first screen that has the new count to the last. A page that runs in the
hub holds the interpreter's lock, which shows before the fan-out and in the slowest rounds, so the
time from the press and the 95th percentiles are given too.
"""

import asyncio
import itertools
import re
import time
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack, closing
from pathlib import Path
from statistics import median
from urllib.parse import urlencode

import httpx
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Engine, func, select

from bench.ballots import council, delegates, opened, opening, presses
from bench.clerks import PAUSE_SECONDS, Clerk, at_work
from bench.load import Screens, compiled
from bench.pages import ms_of
from bench.product import doors, started
from bench.rounds import Invalid, Round, Unable, check, middle
from bench.tally import COUNTED
from hub.auth.service import Door
from hub.meeting.kinds import Choice
from hub.meeting.people import Person, Role
from office.kit.database.engine import open_office
from office.kit.jobs.tables import ACTIVE, STOPPED, jobs
from office.sessions.guests.tables import guests
from tests.hub.served import Hub, a_hub
from tests.support.servers import wait_until

CLERKS, VOTERS, SCREENS, GUESTS = 20, 85, 1000, 1000
TURNS, QUICK_TURNS, ROUNDS, WARM = 12, 3, 50, 5
BETWEEN_MS = 70  # longer than the hub gathers presses into one picture
JOBS_SECONDS = 300.0
LEAST_PACE = 0.75  # of the clicks that clerks who never waited for a page would make
BARS = {"fanout_x": 1.1}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the fan-out beside the office's work, over the fan-out alone."""
    alone, loaded, seconds = list[Round](), list[Round](), 0.0
    with ExitStack() as stack:
        hub = stack.enter_context(a_hub(folder / "data"))
        clerks, office = _start(hub, stack), open_office(hub.data)
        stack.callback(office.dispose)
        list(clerks[0].importing(GUESTS))
        finish_jobs(office)
        today = _time_today(hub)
        ballot = voting(hub, folder, stack)
        for _ in range(QUICK_TURNS if quick else TURNS):
            alone += [ballot() for _ in range(WARM + ROUNDS)][WARM:]
            with at_work(clerks):
                since = time.monotonic()
                loaded += [ballot() for _ in range(WARM + ROUNDS)][WARM:]
                seconds += time.monotonic() - since
            finish_jobs(office)
        figures = fanout_figures(alone, loaded) | {"office": _work_done(clerks, office, seconds)}
    figures |= today | {"bars": BARS, "clerks": CLERKS}
    check(alone, middle(loaded).busy, figures)
    if sum(clerk.clicks for clerk in clerks) < LEAST_PACE * CLERKS * seconds / PAUSE_SECONDS:
        raise Invalid("the clerks fell behind their pace", figures)
    return figures


def _start(hub: Hub, stack: ExitStack) -> list[Clerk]:
    staff = [Person(id=f"VP{n}", name=f"VP{n}", roles=(Role.CLERK,)) for n in range(CLERKS)]
    plan = council(VOTERS)
    hub.prepare(replace(plan, people=(*plan.people, *staff)), *opening(VOTERS))
    started(hub)
    return [
        stack.enter_context(closing(Clerk(hub, person.id, n))) for n, person in enumerate(staff)
    ]


def _time_today(hub: Hub) -> dict[str, object]:
    """Return the time of Today's page, and of a visit: the page with the counts that it fetches."""
    cookies = hub.cookies("VP0", Door.DESK, "today")
    with httpx.Client(base_url=hub.url, cookies=cookies, timeout=JOBS_SECONDS) as browser:
        counted = " ".join(re.findall(r'data-counted="([^"]*)"', browser.get("/office").text))
        counts = f"/office/counts?{urlencode({'only': counted})}"
        pages = [ms_of(browser, "/office") for _ in range(ROUNDS)]
        fetches = [ms_of(browser, counts) if counted else 0 for _ in range(ROUNDS)]
    page = median(pages)
    return {"today_page_ms": round(page, 1), "today_visit_ms": round(page + median(fetches), 1)}


def voting(hub: Hub, folder: Path, stack: ExitStack) -> Callable[[], Round]:
    """Open the vote and return one round: a delegate changes their choice."""
    tablets = doors(hub, "tablet", delegates(VOTERS))
    halls = doors(hub, "hall", (f"W{n}" for n in range(SCREENS - VOTERS)))
    screens = stack.enter_context(Screens(compiled("screens", folder), hub.port, tablets + halls))
    vote, choices, numbers = asyncio.run(opened(hub)), itertools.cycle(Choice), [0]

    def ballot() -> Round:
        screens.quiet(BETWEEN_MS)
        choice = next(choices)
        told, (answer,) = screens.press(presses(vote, choice, numbers), f'"{COUNTED[choice]}":1')
        numbers[0] = answer["number"]
        first, last = told["first_us"] / 1e3, told["last_us"] / 1e3
        # The hub's processor time would count the office's pages too.
        return Round(last=last - first, from_press=last, processor=0.0, busy=told["busy"])

    return ballot


def finish_jobs(office: Engine) -> None:
    """Alone means that the worker is done too."""
    theirs = jobs.c.owner.is_not(None)
    wait_until(lambda: not _count(office, theirs & jobs.c.state.in_(ACTIVE)), JOBS_SECONDS)
    if _count(office, theirs & jobs.c.state.in_(STOPPED)):
        raise Unable("a clerk's job was given up")


def _count(office: Engine, which: ColumnElement[bool]) -> int:
    with office.connect() as connection:
        return connection.execute(select(func.count()).where(which)).scalar_one()


def fanout_figures(alone: list[Round], loaded: list[Round]) -> dict[str, object]:
    without, beside = (
        times_of("fanout", [entry.last for entry in side])
        | times_of("from_press", [entry.from_press for entry in side])
        for side in (alone, loaded)
    )
    ratios = {
        name.replace("_ms", "_x"): round(beside[name] / ms, 3) for name, ms in without.items()
    }
    return {**ratios, "screens": SCREENS, "rounds": len(alone), "alone": without, "loaded": beside}


def times_of(name: str, times: list[float]) -> dict[str, float]:
    slow = sorted(times)[len(times) * 95 // 100]
    return {f"{name}_ms": round(median(times), 4), f"{name}_p95_ms": round(slow, 4)}


def _work_done(clerks: list[Clerk], office: Engine, seconds: float) -> dict[str, object]:
    return {
        "done": sum((clerk.done for clerk in clerks), Counter[str]()),
        "guests": _count(office, guests.c.id > 0),
        "clicks_a_second": round(sum(clerk.clicks for clerk in clerks) / seconds, 1),
        **times_of("answer", [ms for clerk in clerks for ms in clerk.answer_ms]),
    }
