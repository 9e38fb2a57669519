"""Clerks at the register of guests: each with an account and a connection, at a human pace."""

import itertools
import os
import re
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from random import Random
from threading import Event

import httpx

from bench.machine import places
from bench.rounds import Unable
from hub.auth.service import Door
from tests.hub.served import Hub
from tests.office.secretariat import Visitor

LIST = "/office/guests"
NEW, IMPORT, EXPORT = f"{LIST}/new", f"{LIST}/import", f"{LIST}/export"
PAUSE_SECONDS = 3.0  # on average, between a page and the next click; a form is typed in that time
IMPORTED_ROWS = 50
NAMES = ("Nguyễn Văn An", "Trần Thị Bình", "Lê Đức Cường", "Phạm Thu Dung", "Võ Minh Hải")


class Clerk:
    """Lists, searches and adds a guest four times, then imports and exports, and begins again."""

    def __init__(self, hub: Hub, person: str, number: int) -> None:
        self.done = Counter[str]()
        self.answer_ms: list[float] = []
        self.clicks = 0
        self._random = Random(number)
        self._visitor = Visitor(hub.url)
        self._visitor.browser.cookies.update(hub.cookies(person, Door.DESK))
        self._visitor.browser.event_hooks["response"] = [self._on_answer]
        self._visitor.browser.timeout = 120
        self._clicking = self._routine(number)

    def click(self) -> None:
        """Do the next thing."""
        next(self._clicking)
        self.clicks += 1

    def work(self, over: Event) -> None:
        """Click until the shift is over, in a thread that gives way to the screens on its core."""
        os.sched_setaffinity(0, {places()[1]})
        os.nice(19)
        pause = self._random.random()
        while not over.wait(pause * PAUSE_SECONDS):
            self.click()
            pause = self._random.uniform(0.5, 1.5)

    def close(self) -> None:
        self._visitor.browser.close()

    def importing(self, rows: int = IMPORTED_ROWS) -> Iterator[None]:
        """Hand in a file, look at the preview and store it; yield after each click."""
        visitor = self._visitor
        lines = ["Họ tên;Đơn vị", *(";".join(self._guest().values()) for _ in range(rows))]
        visitor.open(IMPORT)
        yield
        preview = visitor.follow(visitor.hand_in(IMPORT, "khach.csv", "\n".join(lines).encode()))
        yield
        visitor.follow(visitor.fill_in(preview))
        self.done["import"] += 1
        yield

    def _routine(self, start: int) -> Iterator[None]:
        tasks = (self.importing, self._exporting, *(self._finding, self._adding) * 4)
        for task in itertools.islice(itertools.cycle(tasks), start, None):
            yield from task()

    def _finding(self) -> Iterator[None]:
        name = self._random.choice(NAMES)
        pages = {"list": LIST, "filter": f"{LIST}?q={name}", "search": f"/office/search?q={name}"}
        for kind, path in pages.items():
            self._visitor.open(path)
            self.done[kind] += 1
            yield

    def _adding(self) -> Iterator[None]:
        self._visitor.open(NEW)
        yield
        self._visitor.follow(self._visitor.fill_in(NEW, **self._guest()))
        self.done["form"] += 1
        yield

    def _exporting(self) -> Iterator[None]:
        visitor, link = self._visitor, re.compile(rf"{EXPORT}\?job=\d+")
        earlier = set(link.findall(visitor.open(LIST).text))
        yield
        visitor.follow(visitor.fill_in(EXPORT, export="xlsx"))
        yield
        while not (ready := set(link.findall(visitor.open(LIST).text)) - earlier):
            yield
        visitor.browser.get(ready.pop())
        self.done["export"] += 1
        yield

    def _guest(self) -> dict[str, str]:
        body = f"Tổ dân phố {self._random.getrandbits(40)}"
        return {"name": self._random.choice(NAMES), "body": body}

    def _on_answer(self, answer: httpx.Response) -> None:
        answer.read()
        if answer.is_error or answer.headers.get("location", "").startswith("/sign-in"):
            raise Unable(f"a clerk got {answer.status_code} for {answer.url.path}")
        self.answer_ms.append(answer.elapsed.total_seconds() * 1e3)


@contextmanager
def at_work(clerks: list[Clerk]) -> Iterator[None]:
    """Let all go on from where they stopped; raise what any of them met."""
    over = Event()
    with ThreadPoolExecutor(len(clerks)) as pool:
        working = [pool.submit(clerk.work, over) for clerk in clerks]
        try:
            yield
        finally:
            over.set()
        for entry in working:
            entry.result()
