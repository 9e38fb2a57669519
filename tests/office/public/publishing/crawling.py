"""Asks a portal at every route, and follows every link in its answers."""

import asyncio
import html
import io
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import product
from urllib.parse import urljoin, urlsplit
from zipfile import ZipFile

import httpx
from sqlalchemy import select
from starlette.routing import compile_path
from starlette.testclient import TestClient

from office.oversight.centre.rules import Work
from office.public.publishing.sessions.public import delegate_key
from office.public.publishing.tables import editions
from portal.application import pages
from tests.office.public.publishing.council import Council
from tests.office.sessions.documents.redaction.files import everything_in
from tests.support.pace import PATIENCE

SEARCHES = ("ky luat", "phong thu", "bao cao", "nham", "nuoc sach")  # stand beside planted words
LINK = re.compile(r'(?:href|src|action)="([^"#]+)|(https?://[^\s"<>#,\\]+)')
DELEGATES = [delegate_key(one) for one in ("A5", "A7", "A8", "A30", "A85", "C1")]
KEYS = {
    "/delegates/": DELEGATES,
    "/petitions/": ["KN-0001", "KN-0002"],
    "/schedule/": ["2090-01-02", "2090-01-09"],
    "/conclusions/": ["1", "2"],
    "/meetings/": ["voters-1", "voters-2", "reception-1"],
}
DRAWN = re.compile(rb'(?<=name="key" value=")\w{32}')  # by lot, for each form
ALIKE = ("/static/", "/choose", "/delegates/")  # of these routes, the guesses are enough


def guesses(council: Council, codes: Sequence[str] = ()) -> Iterator[str]:
    """Yield every route, also with the ids of things to which nothing links."""
    meeting = council.record.meeting
    keys = [f"1-{one}" for one in (*meeting.agenda, *meeting.questioning.promises)]
    with council.papers.office.connect() as connection:
        keys += connection.scalars(select(editions.c.key).filter_by(kind="resolutions"))
    values = {
        "vote": meeting.votes, "speech": council.record.speeches, "sitting": meeting.sittings,
        "document": range(1, 10), "code": ["road", *codes[1:]], "work": Work,
        "format": ["json", "xml"],
    }  # fmt: skip
    for page in pages():
        values["key"] = next((it for name, it in KEYS.items() if name in page.path), keys)
        parts = re.split(r"\{(.*?)\}", page.path)
        filled = (values.get(it, ["1"]) if at % 2 else [it] for at, it in enumerate(parts))
        for path in ("".join(map(str, one)) for one in product(*filled)):
            yield path
            if "{session}" in page.path:
                yield from (f"{path}?version={version}" for version in (1, 2))
    yield from (f"/search?q={words}" for words in SEARCHES)
    yield from (f"/look-up?code={code}" for code in ("KN-0001", "KN-0002", "1/2026", *codes))


def routes_of(paths: Iterable[str]) -> set[str]:
    """Return the routes that answer at these paths; a literal beats a placeholder."""
    patterns = {it.path: compile_path(it.path)[0] for it in pages()}

    def route(path: str) -> str:
        fitting = (it for it, pattern in patterns.items() if pattern.fullmatch(path))
        return max(fitting, key=lambda it: len(re.sub(r"\{.*?\}", "", it)))

    return {route(path.partition("?")[0] or "/") for path in paths}


def first_event(citizen: TestClient, path: str) -> bytes:
    """Follow a stream as a page does, and leave after its first event."""
    scope = {"type": "http", "method": "GET", "path": path, "query_string": b""}
    scope |= {"headers": [(b"accept", b"text/event-stream")], "client": ("127.0.0.1", 1)}
    events, came = [], asyncio.Event()

    async def receive() -> dict[str, str]:
        await came.wait()
        return {"type": "http.disconnect"}

    async def send(message: dict[str, bytes]) -> None:
        if body := message.get("body"):
            events.append(body)
            came.set()

    asyncio.run(asyncio.wait_for(citizen.app(scope, receive, send), PATIENCE))
    return events[0]


def crawl(
    citizen: httpx.Client, paths: list[str], follows: Callable[[str], object] = bool
) -> dict[str, tuple[int, bytes]]:
    found = {}
    while paths:
        if (path := paths.pop()) not in found:
            found[path] = answer_to(citizen, path)
            paths += filter(follows, links_in(str(citizen.base_url.join(path)), found[path][1]))
            assert len(found) < 3000
    return found


def links_in(address: str, content: bytes) -> Iterator[str]:
    for groups in LINK.findall(content.decode(errors="ignore")):
        link = urlsplit(urljoin(address, html.unescape("".join(groups))))
        own = link.netloc == urlsplit(address).netloc
        if own and not link.path.startswith(ALIKE):
            yield f"{link.path}?{link.query}".rstrip("?")


def unpacked(content: bytes) -> bytes:
    """Open a ZIP, Word or Excel file, or a real PDF. Most documents here only begin like one."""
    if content.startswith(b"PK"):
        with ZipFile(io.BytesIO(content)) as packed:
            names = packed.namelist()
            return b"\n".join(name.encode() + unpacked(packed.read(name)) for name in names)
    return (
        everything_in(content) if content.startswith(b"%PDF") and b"%%EOF" in content else content
    )


def answer_to(citizen: httpx.Client, path: str) -> tuple[int, bytes]:
    answer = citizen.get(path)
    content = DRAWN.sub(b"", unpacked(answer.content))
    named = (answer.headers.get(it, "") for it in ("content-disposition", "location"))
    return answer.status_code, " ".join(named).encode() + b"\n" + content
