"""The office's page: a job makes the ZIP, and only who may have it gets it."""

import io
import re
import shutil
from pathlib import Path
from zipfile import ZipFile

import pytest

from hub.app.operations import enrol
from hub.auth.audit import AuditAction
from tests.nghitruong.cli.typed import done
from tests.office.decisions.record.archive.issued import mark_secret
from tests.office.decisions.record.archive.sessions import Held, stored, verified
from tests.office.decisions.record.archive.views_helpers import PAGE, work
from tests.office.decisions.record.recordings import recorded
from tests.office.papers.outgoing.papers import issued, on
from tests.office.secretariat import Secretariat, Visitor, secretariat

pytestmark = pytest.mark.timeout(120)


def opened(office: Secretariat) -> None:
    record = Held(guarded=True)
    stored(office.hub.data, record)
    enrol(office.hub.doors, record.meeting, office.hub.clock.now())
    office.hub.start()


def gold_keys(visitor: Visitor) -> list[str]:
    return re.findall(r'class="key gold[^>]*>([^<]*)', visitor.open(PAGE).text)


@pytest.mark.slow
def test_a_zip_is_made_fetched_and_gone_once_an_item_is_secret(
    office: Secretariat, tmp_path: Path
) -> None:
    opened(office)
    clerk, chair = office.visitor("C1"), office.visitor("A1")
    for _ in range(2):
        clerk.open(PAGE)
        clerk.follow(clerk.fill_in(PAGE))
    assert (clerk.page.count('class="job"'), 'name="whole"' in clerk.page) == (1, False)
    assert clerk.fill_in(PAGE, whole="on").status_code == 400
    chair.open(PAGE)
    chair.fill_in(PAGE, whole="on")
    assert gold_keys(clerk) == ["Making it…"]
    assert len(work(office)) == 2
    assert gold_keys(clerk) + gold_keys(chair) == ["Download the ZIP", "Download the whole record"]
    assert f'href="{PAGE}/open"' in clerk.page
    assert clerk.browser.get(f"{PAGE}/whole").status_code == 400
    with ZipFile(io.BytesIO(clerk.browser.get(f"{PAGE}/open").content)) as packed:
        packed.extractall(tmp_path / "unpacked")
    assert "events withheld" in done(verified(tmp_path / "unpacked/ky-hop-1"))
    assert "toan-bo" in chair.browser.get(f"{PAGE}/whole").headers["content-disposition"]
    assert sorted(office.audited(AuditAction.EXPORTED)) == [
        ("A1", "session-1"),
        ("C1", "session-1"),
    ]
    goes_with_a_secret(office, clerk)


def goes_with_a_secret(office: Secretariat, clerk: Visitor) -> None:
    with office.tables() as engine, on(engine) as tx:
        issued(tx, "letter:1", session=1)
    assert gold_keys(clerk) == ["Make the archive"]  # the ZIP lacks that paper
    mark_secret(office.hub.data, "mat")
    assert clerk.browser.get(f"{PAGE}/open").status_code == 303
    clerk.open(PAGE)
    assert (f'href="{PAGE}/open"' in clerk.page, work(office)) == (False, [])


def test_during_a_vote_the_page_says_why_not(office: Secretariat) -> None:
    recorded.held(office.hub, until=19)
    office.hub.start()
    clerk = office.visitor("C1")
    clerk.open(PAGE)
    assert clerk.fill_in(PAGE).status_code == 400
    assert "A vote is not declared yet" in clerk.page


@pytest.mark.slow
def test_today_asks_for_the_archive_until_it_is_made(tmp_path: Path, plain: Path) -> None:
    with secretariat(shutil.copytree(plain.parent / "data", tmp_path / "data")) as office:
        enrol(office.hub.doors, Held().meeting, office.hub.clock.now())
        office.hub.start()
        secretary = office.visitor("S1")
        secretary.open("/office")
        assert "Archive the session now that the minutes 01/BB-HĐND" in secretary.page
        secretary.open(PAGE)
        assert "the draft goes in" not in secretary.page
        secretary.fill_in(PAGE)
        secretary.open("/office")
        assert "Archive the session now" not in secretary.page
