"""A real hub whose clerk publishes through its pages, and a portal on the same office."""

import html
import re
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count

import httpx
from lxml.html import fromstring
from sqlalchemy import Engine
from starlette.testclient import TestClient

from hub.app.operations import enrol
from hub.bulletin import Bulletin
from hub.clock import machine_time
from hub.settings import Settings
from office.public.publishing.sessions.jobs import PREPARE
from portal.application import application
from portal.kit.bulletins import BulletinStore
from portal.kit.portal import Portal
from tests.office.decisions.record.archive.issued import mark_secret
from tests.office.decisions.record.archive.sessions import stored
from tests.office.public.publishing.published import Planted
from tests.office.secretariat import ONE, Secretariat
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import Papers, papers_in

PAGE = f"{ONE}/publishing"
PREVIEW = f"{PAGE}/preview"
WITHDRAW = "/office/publishing/editions/sessions/1/withdraw"
OPEN_ITEMS = ["mo", "nq", "cv", "het"]
AHEAD = 3600 * 10**6  # the hub's clock may be a little ahead of the machine's


class Council:
    def __init__(self, office: Secretariat, papers: Papers, record: Planted) -> None:
        self.office, self.papers, self.record = office, papers, record
        enrol(office.hub.doors, record.meeting, office.hub.clock.now())
        office.hub.start()
        self.clerk = office.visitor("C1")

    def previews(self, **ticks: str | list[str] | None) -> str:
        """Return the digest of what the clerk is shown."""
        self.clerk.open(PAGE)
        assert self.clerk.fill_in(PAGE, **ticks).status_code == 303
        work_off(self.papers, PREPARE)
        return re.search(r'name="seen" value="(\w+)"', self.clerk.open(PREVIEW).text)[1]

    def left_out(self) -> list[tuple[str, str]]:
        """Return what the preview says will leave the portal: each title and its part."""
        rows = fromstring(self.clerk.page).xpath("//*[@id='left-out']//li")
        return [(row.text, row.findtext("small")) for row in rows]

    def publishes(self, seen: str, **hour: str) -> httpx.Response:
        self.clerk.open(PREVIEW)
        return self.clerk.fill_in(PREVIEW, seen=seen, **hour)

    def publishes_all(self, kind: str) -> None:
        page = self.clerk.open(f"/office/publishing?kind={kind}").text
        chosen = re.findall(r'name="chosen" value="([^"]+)', page)
        assert chosen, f"no {kind} are on offer"
        action = html.unescape(re.search(r'id="publish".*?action="([^"]+)', page)[1])
        answer = self.clerk.fill_in(action, chosen=chosen)
        if answer.status_code == 200:
            action = f"/office/publishing?kind={kind}"
            answer = self.clerk.fill_in(action, reviewed=chosen, confirmed=chosen)
        assert answer.status_code == 303

    def reads(self, path: str, days_later: int = 0) -> httpx.Response:
        """Ask the portal as a citizen."""
        with portal_on(self.papers.office, self.papers.settings, soon(days_later)) as citizen:
            return citizen.get(path)


@contextmanager
def having_sat(office: Secretariat) -> Iterator[Council]:
    """Give a council whose documents 1 to 4 belong to the items "nq", "cv", "kin" and "mat"."""
    record = Planted(closed_stops_export=False).sit()
    stored(office.hub.data, record)
    mark_secret(office.hub.data, "mat")
    with papers_in(office.hub.data) as papers:
        yield Council(office, papers, record)


def soon(days: int = 0) -> int:
    return machine_time() + AHEAD * (1 + 24 * days)


@contextmanager
def portal_on(
    office: Engine, settings: Settings, now: int, told: Bulletin | None = None
) -> Iterator[TestClient]:
    """Give a portal whose clock stands still and which keeps no page."""
    portal = Portal(office, settings, lambda: now, count(step=10**6).__next__)
    if told:
        portal.heard = BulletinStore(lambda: 0)
        portal.heard.take(told)
    app = application(portal)
    citizen = TestClient(app, base_url=settings.portal_url, follow_redirects=False)
    try:
        yield citizen
    finally:
        citizen.close()
        app.close()
