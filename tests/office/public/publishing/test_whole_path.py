"""A session is published from its notice to its archive, as clerk and citizen see it."""

import io
import re
from zipfile import ZipFile

import pytest

from db import journal
from db.box import counted_ballot
from db.engine import write
from office.decisions.record.account import Part
from office.decisions.record.archive.jobs import PACK
from tests.nghitruong.cli.typed import done
from tests.office.decisions.record.archive.issued import issue_all, mark_secret
from tests.office.decisions.record.archive.sessions import (
    CLOSED,
    RESOLUTION,
    spoken,
    stored,
    verified,
)
from tests.office.public.publishing.council import OPEN_ITEMS, PAGE, Council
from tests.office.public.publishing.published import ASKED, PROMISED, Planted
from tests.office.secretariat import ONE
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import papers_in
from tests.support.days import day_ahead

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240), pytest.mark.no_cover]
SESSION = "/sessions/1"


def test_from_notice_to_archive(office, tmp_path) -> None:
    record = Planted(day=day_ahead(30))
    stored(office.hub.data, record)
    mark_secret(office.hub.data, "mat")
    with papers_in(office.hub.data) as papers:
        council = Council(office, papers, record)
        convenes(council)
        sits(council)
        vote = tells_the_results(council)
        issues_the_resolution(council)
        archives(council, tmp_path / "archive")
        assert council.reads(vote).status_code == 200
        assert council.reads(f"{vote}?version=1").status_code == 404
        assert RESOLUTION in council.reads(f"{SESSION}?version=1").text


def convenes(council: Council) -> None:
    clerk, notice = council.clerk, f"{ONE}/convening"
    clerk.open(details := f"{notice}/details")
    assert clerk.fill_in(details, number="45/GTT-HĐND", note="Ăn trưa zzdan").status_code == 303
    clerk.open(notice)
    assert clerk.send(notice).status_code == 303
    assert council.reads(SESSION).status_code == 404
    seen = council.previews(item=OPEN_ITEMS, document=["1"])
    council.publishes(seen, day=day_ahead(3), hour="8h")
    assert [council.reads(SESSION, days).status_code for days in (0, 5)] == [404, 200]
    council.publishes(council.previews(), day="", hour="")
    page = council.reads(SESSION).text
    shown = [it for it in ("45/GTT-HĐND", RESOLUTION, CLOSED, "zzdan") if it in page]
    assert shown == ["45/GTT-HĐND", RESOLUTION]
    assert council.reads(f"{SESSION}/documents/1").content.startswith(b"%PDF")
    assert "BEGIN:VEVENT" in council.reads("/feeds/sittings.ics").text


def sits(council: Council) -> None:
    """Go on with the journal while the hub is stopped; the portal does without it."""
    hub, record, planned = council.office.hub, council.record, len(council.record.rows)
    before = council.reads(SESSION).text
    hub.stop()
    with write(hub.engine) as connection:
        journal.append(connection, 1, record.sit().rows[planned:])
        for vote, box in record.boxes.items():
            rows = [{"random": key, "choice": choice} for key, choice in box.counted]
            connection.execute(counted_ballot.insert().values(meeting=1, vote=vote), rows)
    for speech, words in record.speeches.items():
        spoken(council.papers, speech, words)
    assert council.reads(SESSION).text == before
    hub.start()


def tells_the_results(council: Council) -> str:
    assert "The session has gone on" in council.clerk.open(PAGE).text
    council.publishes(council.previews(unchecked="on"))
    meeting = council.record.meeting
    vote = next(
        f"{SESSION}/votes/{it.id}" for it in meeting.votes.values() if it.title == RESOLUTION
    )
    assert vote in council.reads(SESSION).text
    assert meeting.people["A61"].name in council.reads(vote).text
    questioning = council.reads(f"{SESSION}/questioning").text
    assert (ASKED in questioning, PROMISED in questioning) == (True, True)
    return vote


def issues_the_resolution(council: Council) -> None:
    issue_all(council.office.hub.data)
    assert "<entry" not in council.reads("/feeds/resolutions.atom").text
    listed = council.clerk.open("/office/publishing?kind=resolutions").text
    address, key = re.search(r'href="([^"]+/editions/resolutions/([^"]+))', listed).groups()
    seen = re.search(r'name="seen" value="(\w+)', council.clerk.open(address).text)[1]
    assert council.clerk.fill_in(address, seen="another").status_code == 400
    assert council.clerk.fill_in(address, seen=seen).status_code == 303
    assert "hai triệu đồng" in council.reads(f"/resolutions/{key}").text
    assert f"/resolutions/{key}" in council.reads("/feeds/resolutions.atom").text


def archives(council: Council, folder) -> None:
    council.clerk.open(page := f"{ONE}/archive")
    council.clerk.fill_in(page)
    work_off(council.papers, PACK[Part.OPEN])
    with ZipFile(io.BytesIO(council.clerk.browser.get(f"{page}/open").content)) as packed:
        packed.extractall(folder)
    done(verified(folder / "ky-hop-1"))
    public = council.reads(f"{SESSION}/documents/1").content
    assert public in [one.read_bytes() for one in folder.rglob("*.pdf")]
