"""Times the office's pages as people reach them: by following links, filters included.

`bench/baseline.py` copies this file into earlier commits, so it imports only what they have too.
"""

import os
import re
import shutil
import time
from collections import Counter, deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from html import unescape
from multiprocessing import get_context
from pathlib import Path
from statistics import median
from urllib.parse import parse_qsl, urljoin, urlsplit

import httpx

from bench.rounds import Unable
from db.engine import office_engine
from office.kit.jobs.tables import ACTIVE, State, jobs
from tests.hub.served import DOORS, Hub
from tests.support.servers import wait_until

WAIT_SECONDS, FILL_SECONDS = 120, 3600
OF_A_KIND = 2  # addresses; the page of a row differs with its state
BARS = {"slowest_ms": 200}
KEPT_DATA = "BENCH_KEPT_DATA"  # names a folder in which the runs of a series share their data
EARLIER = "BENCH_EARLIER_COMMIT"  # set for a baseline, whose broken links can't be mended


def filled(hub: Hub, fill: Callable[..., None], *counts: int) -> Hub:
    """Start a hub on a filled folder. Whoever opens one holds it until their process ends."""
    kept = os.environ.get(KEPT_DATA)
    hub.engine.dispose()  # copying an open database would drop this process's locks on it
    if kept and Path(kept).exists():
        shutil.rmtree(hub.data)
        shutil.copytree(kept, hub.data)
    else:
        with ProcessPoolExecutor(1, get_context("spawn")) as apart:
            apart.submit(fill, hub.doors.settings, *counts).result(FILL_SECONDS)
        if kept:
            wait_for_jobs(hub.start()).stop()
            shutil.copytree(hub.data, kept)
    return wait_for_jobs(hub.start())


def wait_for_jobs(hub: Hub) -> Hub:
    """Let the demonstration's jobs finish: they take a core, and change what the links lead to."""
    office = office_engine(hub.data)

    def finished() -> bool:
        due = (jobs.c.state == State.RUNNING) | (jobs.c.due_at <= hub.clock.now())
        pending = jobs.c.state.in_(ACTIVE) & (due | jobs.c.kind.like("%.demo%"))
        with office.connect() as connection:
            return connection.execute(jobs.select().where(pending)).first() is None

    try:
        wait_until(finished, FILL_SECONDS)
    finally:
        office.dispose()
    return hub


def timed(
    hub: Hub, starts: Mapping[str, Sequence[str]], followed: re.Pattern[str], rounds: int
) -> dict[str, object]:
    """Return the median time of each page that a person reaches from their `starts`."""
    took = dict[str, float]()
    for person, first in starts.items():
        cookies = hub.cookies(person, DOORS["desk"])
        # Fixed cookies: one link would otherwise switch all later pages to another workspace.
        headers = {"cookie": "; ".join(f"{name}={value}" for name, value in cookies.items())}
        with httpx.Client(base_url=hub.url, headers=headers, timeout=WAIT_SECONDS) as browser:
            for path in list(reached(browser, first, followed)):
                times = (ms_of(browser, path) for _ in range(rounds))
                took[f"{person} {path}"] = round(median(times), 1)
    slowest = dict(sorted(took.items(), key=lambda page: -page[1]))
    figures = {"slowest_ms": max(took.values()), "median_ms": round(median(took.values()), 1)}
    return {**figures, "pages": len(took), "bars": BARS, "each_ms": slowest}


def reached(
    browser: httpx.Client, starts: Sequence[str], followed: re.Pattern[str]
) -> Iterator[str]:
    waiting, met, kinds = deque(starts), set(starts), Counter[object]()
    while waiting:
        path = waiting.popleft()
        answer = browser.get(path)
        if answer.is_error and os.environ.get(EARLIER):
            continue
        if answer.is_error:
            raise Unable(f"{path} is linked, but answers {answer.status_code}")
        if answer.is_success and "content-disposition" not in answer.headers:
            yield path
        for link in filter(followed.match, _links(path, answer)):
            if link not in met and kinds[_kind(link)] < OF_A_KIND:
                met.add(link)
                kinds[_kind(link)] += 1
                waiting.append(link)


def _links(path: str, answer: httpx.Response) -> list[str]:
    """Those that narrow a filtered list further are left out: they multiply without end."""
    if answer.is_redirect:
        return [answer.headers["location"]]
    if "html" not in answer.headers["content-type"]:
        return []
    result = (
        urljoin(path, unescape(entry)) for entry in re.findall(r'href="([^"#]+)', answer.text)
    )
    here, filtered, _ = path.partition("?")
    return [
        value
        for value in result
        if "workspace=" not in value and not (filtered and value.startswith(f"{here}?"))
    ]


def _kind(address: str) -> tuple[str, frozenset[str]]:
    """Addresses that differ in numbers and in the values of their filters are one kind."""
    parts = urlsplit(address)
    names = frozenset(name.partition(".")[0] for name, _ in parse_qsl(parts.query))
    return re.sub(r"\d+", "0", parts.path), names


def ms_of(browser: httpx.Client, path: str) -> float:
    began = time.perf_counter()
    browser.get(path).raise_for_status()
    return (time.perf_counter() - began) * 1000
