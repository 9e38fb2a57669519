"""Reads what a council shows: pages, the tablets' shelf, searches, calendars, data and screens."""

import re
from collections import Counter, deque
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from hub.meeting import views
from hub.meeting.base import HALL
from hub.meeting.viewers import ViewerKind
from portal.application import pages as portal_pages
from tests.simulation.council import Council
from tests.simulation.people import CITIZEN, DEPARTMENT
from tests.simulation.routes import NOT_OPENED
from tests.simulation.server import seed_secrets
from tests.support.form_walk import Page, kind_of
from tests.twins import case
from tests.twins.lines import json_lines, lines_of

# How many links each reader follows from a home page. The clerk may read nearly everything.
DEPTHS = {
    CITIZEN: 9,
    DEPARTMENT: 0,
    case.DELEGATE: 3,
    case.GUEST: 1,
    case.OFFICIAL: 2,
    case.CLERK: 2,
    case.CHAIR: 1,
    case.HEAD: 1,
    case.SECRETARY: 0,
    case.DEPUTY: 0,
    case.TECHNICIAN: 0,
    case.ADMIN: 0,
}
OUTSIDERS = CITIZEN, DEPARTMENT, case.DELEGATE, case.GUEST, case.OFFICIAL
OFFICE_PLACES = "/office/notices", "/office/calendar/feed/ics", "/office/tasks/feed/ics"
SEAT_PLACES = "/my/notices", "/my/calendar/feed/ics", "/shelf", "/shelf/waiting"
SEARCHES = {"/": ["/search"], "/office": ["/office/search"], "/my": ["/my/search", "/shelf/search"]}
ROWS_OF_A_KIND = {CITIZEN: 12}  # the others open one, besides those that a case has touched
# A list's other orders and filters show the same rows, and these take long or never end.
SKIPPED = re.compile(
    r"[?&](?!(view|version|session|item|workspace)=)|[?].*&.*&"
    r"|/(export|import|template|docx|xlsx|support|join|broadcast|map)\b|/data/.*\.(zip|rdf|ttl)"
    r"|^/office/(admin/health|devices|notices/\d|jobs/\d)|^/my/notices/\d|^/feeds/search|^/office.*/(pdf|file)$"
)
NEW_ROW = re.compile(r"(?<!\d)[1-9]0\d{3}(?!\d)")  # see `number_rows_from`
MAIL_FRAME = re.compile(
    r"http|^-- ?\r?$|^(Kính gửi|Văn phòng Hội đồng|Đường dẫn dùng)|đường dẫn sau"
)
SCREENS = ViewerKind.HALL, ViewerKind.CLERK, ViewerKind.FLOOR, ViewerKind.PUBLIC


class Place(NamedTuple):
    reader: str
    path: str

    @property
    def name(self) -> str:
        return f"portal:{self.path}" if self.reader == CITIZEN else self.path


type Shown = dict[Place, list[str]]


def crawl(
    council: Council, readers: Iterable[str], touched: list[Place], marks: list[str]
) -> Shown:
    """Read from each reader's home pages, and from the pages that the cases have touched."""
    return dict(it for reader in readers for it in _crawl_as(council, reader, touched, marks))


def _crawl_as(
    council: Council, reader: str, touched: list[Place], marks: list[str]
) -> Iterator[tuple[Place, list[str]]]:
    depths = dict.fromkeys(_starts(council, reader, marks), DEPTHS.get(reader, 1))
    for place in touched:
        if _may_try(reader, place):
            depths.setdefault(place.path, int(place.reader == reader))
    waiting, opened = deque(depths), Counter(map(kind_of, depths))
    while waiting:
        place = Place(reader, waiting.popleft())
        page = _open(council, place)
        yield place, lines_of(page) if page else []
        for link in _links(page) if page and depths[place.path] else ():
            is_wanted = opened[kind_of(link)] < ROWS_OF_A_KIND.get(reader, 1)
            if link not in depths and (is_wanted or NEW_ROW.search(link)):
                depths[link] = depths[place.path] - 1
                opened[kind_of(link)] += 1
                waiting.append(link)


def read_again(council: Council, places: Iterable[Place]) -> Shown:
    """Read the pages that a crawl of the other council has found."""
    return {it: lines_of(page) if (page := _open(council, it)) else [] for it in places}


def _starts(council: Council, reader: str, marks: list[str]) -> Iterator[str]:
    person = council.people.present.get(reader)
    for home in person.homes if person else ():
        yield home
        yield from {"/office": OFFICE_PLACES, "/my": SEAT_PLACES}.get(home, ())
        if reader in (*OUTSIDERS, case.CLERK):
            yield from (f"{search}?q={mark}" for search in SEARCHES[home] for mark in marks)
    if reader == CITIZEN:
        plain = (page.path for page in portal_pages() if page.get and "{" not in page.path)
        yield from (path for path in plain if not SKIPPED.search(path))


def _may_try(reader: str, touched: Place) -> bool:
    """Return whether a reader tries a page that somebody has touched. Rights may have changed."""
    if {reader, touched.reader} & {CITIZEN, DEPARTMENT}:
        return reader == touched.reader
    return reader == touched.reader or ("?" not in touched.path and DEPTHS.get(reader, 1) > 0)


def _open(council: Council, place: Place) -> Page | None:
    """Return a page, or None if the reader's account is closed."""
    if not (person := council.people.present.get(place.reader)):
        return None
    council.people.keep_signed_in(person)
    seed_secrets(f"{place} {council.clock.now}")
    return council.open(person, place.path)


def _links(page: Page) -> Iterator[str]:
    links = list(page.links())
    if page.path.partition("?")[0] == "/shelf" and page.status == 200:
        ids = [it["id"] for paper in page.response.json()["documents"] for it in paper["versions"]]
        links += [f"/shelf/versions/{id}{part}" for id in ids for part in ("", "/pdf")]
    return (link for link in links if not (SKIPPED.search(link) or NOT_OPENED.match(link)))


def read_screens(council: Council) -> Shown:
    """Return what the hub sends to the hall display, the desk, a tablet and the public."""
    shown: Shown = {}
    for number in council.server.schedule.outlines:
        for viewer in SCREENS:
            context = views.ViewContext(council.server.meeting(number), HALL, viewer)
            for part in views.parts_for(viewer):
                place = Place(viewer, f"screen:{number}/{part}")
                shown[place] = list(json_lines(views.part_json(part, context)))
    return shown


def read_mail(council: Council) -> Shown:
    """Return the mails that have left since the last call, by their recipients."""
    shown: Shown = {}
    while not council.server.postbox.mails.empty():
        mail = council.server.postbox.mails.get()
        lines = [
            f"Subject: {mail['Subject']}",
            *mail.get_body(("plain",)).get_content().split("\n"),
        ]
        words = (" ".join(line.split()) for line in lines if not MAIL_FRAME.search(line))
        shown.setdefault(Place("mailbox", f"mail:{mail['To']}"), []).extend(filter(None, words))
    return shown
