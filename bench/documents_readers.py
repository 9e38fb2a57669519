"""Tablets that open a document as the reader does, each on a new connection."""

import http.client
import json
import os
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, contextmanager
from itertools import cycle
from threading import Event
from typing import TYPE_CHECKING

from bench.machine import places
from bench.rounds import Unable

if TYPE_CHECKING:
    from tests.hub.served import Hub

THUMBNAILS, PAGES_AHEAD = 6, 2


class Readers:
    """So many signed-in tablets. `first_page_ms` runs from the connection to the first picture."""

    def __init__(self, hub: Hub, people: list[str], version: int) -> None:
        entered = (hub.cookies(person, device=f"t{n}").popitem() for n, person in enumerate(people))
        self._cookies = cycle([f"{name}={token}" for name, token in entered])
        self._port, self._at = hub.port, f"/shelf/versions/{version}"
        self.first_page_ms: list[float] = []

    @contextmanager
    def coming(self, a_second: float) -> Iterator[None]:
        """Let them come at a steady pace, whether or not the earlier ones have been served."""
        over, opened = Event(), list["Future[None]"]()
        with ThreadPoolExecutor(300, initializer=_beside_the_screens) as threads:

            def send() -> None:
                while not over.wait(1 / a_second):
                    opened.append(threads.submit(self._open, next(self._cookies)))

            sending = threads.submit(send)
            try:
                yield
            finally:
                over.set()
                sending.result(60)
        for entry in opened:
            entry.result()

    def read_through(self, version: int, count: int) -> None:
        """Fetch every page of a version."""
        with self._connected(next(self._cookies)) as tablet:
            for page in range(1, count + 1):
                tablet.ask(f"/shelf/versions/{version}/pages/{page}")

    def _open(self, cookie: str) -> None:
        began = time.monotonic()
        with self._connected(cookie) as tablet:
            token = json.loads(tablet.ask("/shelf"))["token"]
            tablet.ask(self._at)
            tablet.ask(f"{self._at}/pages/1")
            self.first_page_ms.append((time.monotonic() - began) * 1e3)
            tablet.ask(f"{self._at}/opened", f"token={token}")
            for page in range(1, PAGES_AHEAD + 1):
                tablet.ask(f"{self._at}/pages/{page}/words")
                tablet.ask(f"{self._at}/pages/{page + 1}")
            for page in range(1, THUMBNAILS + 1):
                tablet.ask(f"{self._at}/pages/{page}/thumbnail")

    def _connected(self, cookie: str) -> closing[_Tablet]:
        return closing(_Tablet(self._port, cookie))


class _Tablet(http.client.HTTPConnection):
    def __init__(self, port: int, cookie: str) -> None:
        super().__init__("127.0.0.1", port, timeout=60)
        self._headers = {"cookie": cookie, "content-type": "application/x-www-form-urlencoded"}

    def ask(self, path: str, form: str | None = None) -> bytes:
        self.request("POST" if form else "GET", path, form, self._headers)
        answer = self.getresponse()
        if answer.status not in (200, 204):
            raise Unable(f"{path} was answered with {answer.status}")
        return answer.read()


def _beside_the_screens() -> None:
    os.sched_setaffinity(0, {places()[1]})
