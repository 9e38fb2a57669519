"""What the portal answers on one core, and what that costs a vote on the same core.

Reports come as a phone sends them, with the limit of an address lifted. The fan-out is measured as
in `bench/office.py`. Last, `bench/portal_live.py` declares results before open pages.
"""

import os
import random
from collections.abc import Callable
from concurrent.futures import Future, ProcessPoolExecutor
from contextlib import ExitStack
from functools import partial
from math import inf
from multiprocessing import get_context
from pathlib import Path

import httpx
from sqlalchemy import Engine, func, select

from bench.ballots import council, opening
from bench.machine import pin, places
from bench.office import VOTERS, WARM, fanout_figures, voting
from bench.petitions_made import add_communes
from bench.portal_live import results_before_pages
from bench.portal_visitors import WORK_BITS, Done, visit
from bench.product import started
from bench.rounds import Invalid, Round, Unable, check, middle
from hub.auth.audit import ActingUser
from office.casework.feedback import switches
from office.casework.feedback.tables import photos
from office.kit.changes import change
from office.kit.database.engine import open_office
from tests.hub.served import START_SECONDS, a_hub
from tests.portal.live.published import publish
from tests.support.ports import free_port

type Visiting = Callable[[float, float], Future[tuple[Done, Done]]]

SECONDS, TURNS, QUICK_TURNS, ROUNDS = 5.0, 10, 2, 50
PAGES, REPORTS = 2000, 100
BARS = {"pages_a_second": PAGES, "reports_a_second": REPORTS, "fanout_x": 1.1, "result_s": 2.0}
OPEN = {
    "NGHITRUONG_PORTAL": "serve",
    "NGHITRUONG_PORTAL_REPORTS_HOUR": "1000000",
    "NGHITRUONG_PORTAL_WORK_BITS": str(WORK_BITS),
}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return pages and reports a second, each alone, and the fan-out beside both."""
    port, turns = free_port(), QUICK_TURNS if quick else TURNS
    with ExitStack() as stack:
        chosen = OPEN | {"NGHITRUONG_PORTAL_PORT": str(port)}
        hub = stack.enter_context(a_hub(folder / "data", None, **chosen))
        hub.prepare(council(VOTERS), *opening(VOTERS))
        office = open_office(hub.data)
        stack.callback(office.dispose)
        _open_to_public(office, hub.clock.now())
        started(hub)  # the portal is its child, so on its core
        httpx.get(f"http://127.0.0.1:{port}/", timeout=START_SECONDS).raise_for_status()
        pool = stack.enter_context(ProcessPoolExecutor(1, get_context("spawn"), _give_way))
        visiting: Visiting = partial(_visiting, pool, port)
        pages = [visiting(inf, 0).result()[0] for _ in range(turns)]
        reports = [visiting(0, inf).result()[1] for _ in range(turns)]
        alone, loaded, (read, sent) = _in_turn(voting(hub, folder, stack), visiting, turns)
        _require_kept(office, [*reports, *sent])
    figures = _rates(pages, reports) | fanout_figures(alone, loaded)
    figures |= results_before_pages(folder / "live", quick=quick)
    figures |= {"meanwhile": _rates(read, sent), "bars": BARS}
    check(alone, middle(loaded).busy, figures)
    if any(entry.refused for entry in (*pages, *reports, *read, *sent)):
        raise Invalid("the portal refused some requests", figures)
    return figures


def _open_to_public(office: Engine, now: int) -> None:
    with change(office, ActingUser("hub", ""), now) as tx:
        switches.save(tx, switches.Switches(takes_reports=True))
        add_communes(tx, random.Random(0))
        publish(tx)


def _visiting(
    pool: ProcessPoolExecutor, port: int, pages: float, reports: float
) -> Future[tuple[Done, Done]]:
    return pool.submit(visit, port, SECONDS, pages, reports)


def _give_way() -> None:
    """The visitors share their core with the screens, which must not wait for them."""
    pin(os.getpid(), places()[1])
    os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))


def _in_turn(
    ballot: Callable[[], Round], visiting: Visiting, turns: int
) -> tuple[list[Round], list[Round], list[list[Done]]]:
    alone, loaded, done = list[Round](), list[Round](), list[tuple[Done, Done]]()
    for _ in range(turns):
        alone += [ballot() for _ in range(WARM + ROUNDS)][WARM:]
        load = visiting(PAGES, REPORTS)
        while not load.done():
            loaded.append(ballot())
        done.append(load.result())
    return alone, loaded, [list(entry) for entry in zip(*done, strict=True)]


def _require_kept(office: Engine, reports: list[Done]) -> None:
    with office.connect() as connection:
        kept = connection.scalar(select(func.count(photos.c.file.distinct())))
    if kept != (taken := sum(report.taken for report in reports)):
        raise Unable(f"{taken} reports were acknowledged, and {kept} photos are kept")


def _rates(pages: list[Done], reports: list[Done]) -> dict[str, object]:
    return {
        f"{name}_a_second": round(
            sum(entry.taken for entry in done) / sum(entry.seconds for entry in done), 1
        )
        for name, done in (("pages", pages), ("reports", reports))
    }
