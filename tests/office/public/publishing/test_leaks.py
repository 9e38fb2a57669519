"""Every byte that the portal sends follows from what is marked public, and from nothing else.

The portal is crawled, and no answer may hold a planted word. Then it is asked the same again with
all that is not marked public spoilt, or on a twin that has only the editions: no byte may differ.
`marks/` follows a mark in every free text to all the other places where something leaves.
"""

import io
import os
import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from sqlalchemy import select

from db.engine import OFFICE_FILE, write
from hub.auth.keys import load_key
from hub.bulletin import Bulletin
from nghitruong.app.bulletins import public_summary
from office.kit.files.content import read_stored_file, save_file
from office.oversight.centre.tables import days as centre_days
from office.oversight.ledger.sync import follow
from office.planning.calendars.paths import LINES, WEEK
from office.planning.calendars.paths import PATH as CALENDAR
from office.public.publishing.kinds import kinds
from office.public.publishing.tables import edition_files, editions
from portal.application import pages
from tests.hub.forked import ForkedParent
from tests.office.decisions.record.archive.issued import issue_all
from tests.office.decisions.record.archive.sessions import RESOLUTION
from tests.office.public.publishing.council import Council, having_sat, portal_on, soon
from tests.office.public.publishing.crawling import (
    answer_to,
    crawl,
    first_event,
    guesses,
    routes_of,
)
from tests.office.public.publishing.marked import spoil_the_compared, spoil_the_rest
from tests.office.public.publishing.marks import following
from tests.office.public.publishing.planting import amend_and_prove, data_key, give_tasks, plant
from tests.office.public.publishing.plants import PLANTS
from tests.office.public.publishing.plants.citizen_inbox import COMPETENT_BODY
from tests.office.public.publishing.published import ASKED, PLANTED, PROMISED
from tests.office.secretariat import secretariat
from tests.office.sessions.documents.papers import Papers, papers_in
from tests.office.sessions.documents.redaction.files import hiding_everywhere
from tests.office.sessions.documents.redaction.importing import issue_file
from tests.startup import error_log
from tests.support.days import day_ahead
from tests.support.machine import needs
from tests.support.migrated import lay_out

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240), pytest.mark.no_cover]
EMBARGOED = "Báo cáo zzchuadengio"
WORD = re.compile(rf"\b{PLANTED}[a-z_]{{3,}}\b".encode(), re.I)
CORRECTABLE = re.compile(rb"/promises/|/meetings/")
STREAMS = [it.path for it in pages() if it.streams]
# Any other route must answer with content in the crawl: plant what a new one needs.
NOT_CRAWLED = {
    "/choose": "leads back",
    "/static/{part}/{file:path}": "the product's own files",
    "/api/data/v1": "only refuses",
    "/api/data/v1/": "only refuses",
    "/api/data/v1/{other}": "only refuses",
    "/open311/v2/{other}.{format}": "only refuses",
    "/api/data/v1/reports/{id}": "a signed report, for a key: tests/portal/data_api",
    "/feedback/preview/{id}": "for the clerk's pass: tests/portal/following",
    "/sessions/{session}/minutes": "ticked, but kept back by the secret: test_minutes.py",
    "/zalo/{token}": "for the reader of a message: tests/portal/messaging",
    "/map/setup.json": "the base map: tests/portal/mapping",
    "/map/{digest}.pmtiles": "the base map: tests/portal/mapping",
    "/broadcast/seat": "sound and picture: tests/portal/broadcast",
    "/broadcast/{seat}/{name}.ts": "sound and picture: tests/portal/broadcast",
    "/broadcast/{seat}/{run}-{mode}.m3u8": "sound and picture: tests/portal/broadcast",
} | {route: reason for module in PLANTS for route, reason in module.NOT_CRAWLED.items()}


class Everything(NamedTuple):
    council: Council
    codes: list[str]
    paths: list[str]
    copy: Path


def publish_session(council: Council) -> None:
    """A careless clerk ticks everything, and even what the form does not offer."""
    papers, items = council.papers, list(council.record.meeting.agenda)
    papers.add(["zznhap"], item="nq", title="Báo cáo zznhap", issued=False)
    papers.add(["zzrieng"], item="nq", title="Báo cáo zzrieng", to=["A5"])
    papers.withdraw(papers.add(["zzthuhoi"], item="nq", title="Báo cáo zzthuhoi"))
    later = papers.add([EMBARGOED], item="nq", title=EMBARGOED)
    unread = papers.add(["zzxemtruoc"], title="Báo cáo zzxemtruoc")

    def upto(last: int) -> str:
        ticked = [str(one) for one in range(1, last + 1)]
        return council.previews(item=items, document=ticked, unchecked="on", minutes="on")

    council.publishes(upto(later - 1))
    council.publishes(upto(later), day=day_ahead(3), hour="8h")
    upto(unread)


def copy_public(papers: Papers, twin: Papers, now: int) -> None:
    public = (editions.c.state == "published") & (editions.c.shows_at <= now)
    with papers.office.connect() as connection:
        rows = connection.execute(select(editions).where(public)).mappings().all()
        files = connection.scalars(select(edition_files.c.file).join(editions).where(public)).all()
    for file in files:
        save_file(
            twin.office, twin.settings, io.BytesIO(read_stored_file(papers.settings, file)), now
        )
    with write(twin.office) as connection:
        connection.execute(editions.insert(), [dict(row) for row in rows])


def assert_nothing_planted(sent: dict[str, tuple[int, bytes]]) -> None:
    assert {path: WORD.findall(it) for path, (_, it) in sent.items() if WORD.search(it)} == {}
    assert [path for path, (status, _) in sent.items() if status == 500] == []


def bulletins(council: Council) -> list[Bulletin]:
    """Return all that the hub would have told the portal, from the plan to the close."""
    told = {repr(it): it for it in map(public_summary, council.record.states)}
    return [Bulletin(council.record.now, 1, *it) for it in told.values()]


def plan_week(council: Council) -> None:
    """Of two lines in the weekly schedule, one is marked public."""
    clerk = council.clerk
    for title in ("Giao ban", "Họp zznoibo"):
        clerk.open(f"{LINES}/new")
        clerk.fill_in(f"{LINES}/new", title=title, day="3/1/2090", note="zzghichu")
    week = f"{WEEK}?day=2090-01-02"
    clerk.open(f"{CALENDAR}?day=2090-01-02")
    clerk.fill_in(week, **{"line-1": "portal"})


def publish_everything(council: Council) -> tuple[list[str], list[str]]:
    """Return the codes of what was planted, and the paths to which nothing links."""
    codes = plant(council.papers)
    issue_all(council.office.hub.data)
    give_tasks(council.papers, "Lắp ống")
    amend_and_prove(council.papers)
    issue_file(council.papers, hiding_everywhere())
    council.publishes_all("resolutions")  # or one may go with the session's embargoed edition
    publish_session(council)
    plan_week(council)
    for kind in kinds().keys() - {"sessions", "resolutions"}:
        council.publishes_all(kind)
    give_tasks(council.papers, "Lắp ống zzgiaosau")
    paths = [path for module in PLANTS for path in module.plant(council)]
    council.office.hub.stop()
    # The centre derives these once the hub has run for a minute, so only on a slow machine.
    with write(council.papers.office) as connection:
        connection.execute(centre_days.delete())
    return codes, paths


@pytest.fixture(scope="module")
def everything(tmp_path_factory, bundled) -> Iterator[Everything]:
    """A council that has published everything, and a copy of its data that no test spoils."""
    with secretariat(tmp_path_factory.mktemp("hub")) as office, having_sat(office) as council:
        codes, paths = publish_everything(council)
        # Copying a database that is open in this process would drop its locks.
        council.papers.office.dispose()
        office.hub.engine.dispose()
        copy = shutil.copytree(office.hub.data, tmp_path_factory.mktemp("marks") / "data")
        yield Everything(council, codes, paths, copy)


@needs("libreoffice")
def test_a_mark_leaves_only_to_where_its_field_is_declared_to_go(everything) -> None:
    variables = {name: value for name, value in os.environ.items() if name != error_log.VARIABLE}
    process = ForkedParent(following.main, (everything.copy,), variables)
    try:
        assert process.wait(600) == 0, "the faults are in the captured stderr"
    finally:
        process.kill()


def test_every_route_sends_what_is_marked_public_and_nothing_else(everything) -> None:
    council, codes, paths, _ = everything
    papers = council.papers
    live = next(it for it in bulletins(council)[::-1] if it.business)
    asked, key = (papers.office, papers.settings, soon(), live), data_key(papers)
    with portal_on(*asked) as citizen:
        citizen.headers.update(key)
        sent = crawl(citizen, [*guesses(council, codes), *paths])
        events = {path: first_event(citizen, path) for path in STREAMS}
    assert_nothing_planted(sent)
    answered = routes_of(path for path, (status, _) in sent.items() if status == 200)
    assert {it.path for it in pages()} - answered == NOT_CRAWLED.keys()
    assert any(b"Bao cao Ket luan" in content for _, content in sent.values())  # the cleaned PDF
    assert "Chờ xử lý".encode() in sent[f"/look-up?code={codes[0]}"][1]
    naming = {
        path[:10] for path, (_, content) in sent.items() if COMPETENT_BODY.encode() in content
    }
    assert naming == {"/api/data/"}
    spoil_the_rest(papers.office)
    with portal_on(*asked) as citizen:
        citizen.headers.update(key)
        again = {path: answer_to(citizen, path) for path in sent}
        assert {path: first_event(citizen, path) for path in STREAMS} == events
    assert_nothing_planted(again)
    assert [path for path in sent if again[path] != sent[path]] == []
    spoil_the_compared(papers.office)
    with portal_on(*asked) as citizen:
        citizen.headers.update(key)
        corrected = {
            path: answer_to(citizen, path)
            for path, (_, content) in sent.items()
            if CORRECTABLE.search(path.encode() + content)
        }
    assert_nothing_planted(corrected)


@pytest.mark.long
def test_no_moment_of_the_live_feed_tells_what_is_not_public(council) -> None:
    publish_session(council)
    papers, people, heard = council.papers, council.record.meeting.people, b""
    for told in bulletins(council):
        with portal_on(papers.office, papers.settings, soon(), told) as citizen:
            heard += b"".join(citizen.get(path).content for path in ("/", "/live"))
            heard += b"".join(first_event(citizen, path) for path in STREAMS)
    assert WORD.findall(heard) == []
    spoke = [it for it in ("A2", "A5", "A7", "A8") if people[it].name.encode() in heard]
    assert spoke == ["A2", "A5"]  # the others spoke in private, and on the secret


@pytest.mark.long
def test_a_session_needs_nothing_but_its_editions(council, tmp_path_factory) -> None:
    papers, now, folder = council.papers, soon(), tmp_path_factory.mktemp("twin")
    follow(papers.office, papers.settings)
    publish_session(council)
    with portal_on(papers.office, papers.settings, now) as citizen:
        assert_nothing_planted(sent := crawl(citizen, list(guesses(council))))
    for words in (ASKED, PROMISED, RESOLUTION, "%PDF", "RIFF"):
        assert any(words.encode() in content for _, content in sent.values()), words
    lay_out(folder / OFFICE_FILE)
    with papers_in(folder) as twin:
        load_key(twin.settings.keys_dir)  # its own, as a hub makes at its first start
        copy_public(papers, twin, now)
        with portal_on(twin.office, twin.settings, now) as citizen:
            assert [path for path in sent if answer_to(citizen, path) != sent[path]] == []
    after_its_hour = council.reads("/sessions/1/documents", days_later=5).content
    assert set(WORD.findall(after_its_hour)) == {b"zzchuadengio"}
