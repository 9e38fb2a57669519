"""The clerk publishes only what they have read, and can take it back."""

import re
from datetime import date, datetime

import pytest

from hub.meeting.base import SECOND
from office.documents.pipeline.erasure import erase
from office.documents.tables import documents
from office.publishing.sessions.jobs import PREPARE
from tests.days import day_ahead
from tests.office.documents.dossiers.sittings import work_off
from tests.office.documents.papers import papers_in
from tests.office.publishing.council import OPEN_ITEMS, PAGE, PREVIEW, WITHDRAW, Council, portal_on
from tests.office.publishing.published import ASKED
from tests.office.record.archive.issued import mark_secret

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
SESSION = "/sessions/1"
MARK, LEAVES = "/office/sessions/1/documents/items/nq/paper", "whole session leaves the portal"


def test_slips_publish_nothing_and_a_withdrawal_takes_all_back(council: Council) -> None:
    clerk, seen = council.clerk, council.previews(document=["1", "2"])
    assert ASKED not in clerk.page  # nobody has confirmed it
    for day, hour in (("", "8h"), ("1/1/2020", "8h"), ("31/2/2040", "8h"), (day_ahead(2), "25h")):
        assert council.publishes(seen, day=day, hour=hour).status_code == 400
        assert f'value="{hour}"' in clerk.page
    council.papers.withdraw(2)
    council.publishes(seen)
    assert "“Chất vấn” has been withdrawn" in clerk.refusal()
    again = council.previews()
    assert council.publishes(seen).status_code == 400
    assert council.reads(SESSION).status_code == 404
    assert council.publishes(again).status_code == 303
    assert council.reads(f"{SESSION}/documents/1").content.startswith(b"%PDF")
    assert "Version 1 has been public" in clerk.open("/office/publishing").text
    council.papers.withdraw(1)
    assert council.reads(f"{SESSION}/documents/1").status_code == 404
    council.publishes(council.previews())
    assert council.reads(f"{SESSION}/documents/1?version=1").status_code == 404
    clerk.open(PAGE)
    clerk.fill_in(WITHDRAW)
    assert {council.reads(SESSION + it).status_code for it in ("", "?version=1")} == {404}


@pytest.mark.long
def test_a_new_version_keeps_the_waiting_hour_and_can_be_called_off(council: Council) -> None:
    council.publishes(council.previews(), day=day_ahead(3), hour="7h30")
    council.publishes(council.previews(item=OPEN_ITEMS[:2]))
    assert [council.reads(SESSION, days).status_code for days in (0, 5)] == [404, 200]
    council.clerk.open(PAGE)
    council.clerk.fill_in(WITHDRAW, waiting="on")
    assert council.reads(SESSION, 5).status_code == 404


@pytest.mark.long
def test_the_hour_is_the_halls_whatever_zone_the_machine_has(council: Council) -> None:
    day, papers = date.fromisoformat(day_ahead(3)), council.papers
    council.publishes(council.previews(), day=f"{day:%d/%m/%Y}", hour="0h30")
    assert f"00:30 {day:%d/%m/%Y}" in council.clerk.open(PAGE).text
    hour = int(datetime.fromisoformat(f"{day}T00:30+07:00").timestamp()) * SECOND
    for now, shown in ((hour - 1, False), (hour, True)):
        with portal_on(papers.office, papers.settings, now) as citizen:
            assert citizen.get(SESSION).status_code == (200 if shown else 404)
            for path in ("/feeds/sittings.ics", "/data/votes.json", "/search?q=ky hop"):
                assert (SESSION in citizen.get(path).text) == shown, path


def test_a_state_secret_takes_its_versions_off_at_once(council: Council) -> None:
    def statuses() -> list[int]:
        return [council.reads(f"{SESSION}?version={n}").status_code for n in (1, 2)]

    assert LEAVES not in council.clerk.open(MARK).text
    council.publishes(council.previews(document=["2"]))
    assert LEAVES in council.clerk.open("/office/sessions/1/documents/versions/2/secret").text
    seen = council.previews(document=None)
    assert council.left_out() == [("Chất vấn", "Documents")]
    council.publishes(seen)
    assert statuses() == [200, 200]
    assert LEAVES in council.clerk.open(MARK).text
    erase(council.papers.office, council.papers.settings, 2)
    assert statuses() == [404, 200]
    mark_secret(council.office.hub.data, "nq")
    assert statuses() == [404, 404]
    todos = council.clerk.open("/office").text
    assert re.search(r"(?s)>\s*Now\s*<.{0,400}publish the rest again", todos)


def test_the_clerk_is_offered_to_announce_a_meeting_and_needs_no_agenda_for_it(office) -> None:
    office.hub.environment["NGHITRUONG_PORTAL"] = "apart"
    clerk, link = office.opens().visitor("C1"), f'href="{PAGE}">Announce on the portal'
    assert link in clerk.open("/office").text
    assert "The portal says nothing of this meeting" in clerk.open(PAGE).text
    clerk.fill_in(PAGE, item=None)
    with papers_in(office.hub.data) as papers:
        work_off(papers, PREPARE)
    seen = re.search(r'name="seen" value="(\w+)"', clerk.open(PREVIEW).text)[1]
    assert clerk.fill_in(PREVIEW, seen=seen).status_code == 303
    assert link not in clerk.open("/office").text


def test_only_the_preview_is_said_to_equal_the_public_version(council: Council) -> None:
    clerk, same = council.clerk, "This preview is the same as the public version."
    council.publishes(council.previews(document=["1", "2"]))
    council.previews()
    with council.papers.change() as tx:
        tx.update(documents, 2, title="Chất vấn, bản sửa tên")
    assert f"{same} It lacks any change made since" in clerk.open(PREVIEW).text
    council.previews()
    assert same not in clerk.page
