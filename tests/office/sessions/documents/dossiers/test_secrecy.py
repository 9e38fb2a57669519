"""A secret that was noticed late."""

import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from nghitruong.cli.verify import office_line
from office.kit.changes import change
from office.kit.database.verify import verify_tables
from office.kit.files.content import storage_key
from office.kit.files.store import open_store
from office.sessions.documents.compare.tables import responses
from office.sessions.documents.dossiers.tables import returns
from office.sessions.documents.tables import documents, renditions, versions
from tests.hub.meeting.sentences import CHAIR
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.dossiers.sittings import (
    LIST,
    PAGE,
    on_tablet,
    programme,
    rows,
    shelf,
)
from tests.office.sessions.documents.papers import Papers

pytestmark = pytest.mark.slow


def stored(papers: Papers) -> bytes:
    kept = papers.settings.files_dir.rglob("*")
    return b"".join(file.read_bytes() for file in kept if file.is_file())


def test_every_version_is_erased_and_the_item_goes_on_paper(
    office: Secretariat, papers: Papers
) -> None:
    secret = papers.add(["KHO-DAN 1"], item="4", title="Vị trí kho")
    papers.revise(secret, ["KHO-DAN 2"], issued=False)
    papers.add(["BEN-CANH"], item="4")
    harmless = papers.add(PAGE, item="2")
    clerk, delegate = office.opens(programme()).visitor("C1"), office.visitor("A5", Door.SEAT)
    clerk.open(at := f"{LIST}/versions/{secret}/secret")
    assert stored(papers).count(b"KHO-DAN") == 2
    clerk.follow(clerk.send(at))
    assert b"KHO-DAN" not in stored(papers)
    assert "Erased from the server" in clerk.text()
    assert "hidden documents of this item: 1" in clerk.text()
    assert (rows(clerk), shelf(delegate)["onPaper"]) == ([harmless], ["4"])
    assert "phòng thủ" not in clerk.page

    clerk.open(at := f"{LIST}/items/4/paper")
    clerk.follow(clerk.send(at))
    assert b"BEN-CANH" not in stored(papers)
    clerk.follow(clerk.send(f"{at}?unmark"))
    assert "Vị trí kho" not in clerk.page


def test_no_word_of_it_stays_in_the_database_and_the_log_still_verifies(
    office: Secretariat, papers: Papers
) -> None:
    secret = papers.add(PAGE, item="4", title="KHODAN ban đầu", number="7/KHODAN")
    with change(papers.office, ActingUser("C1", ""), 5) as tx:
        document = tx.connection.scalar(select(versions.c.document).filter_by(id=secret))
        tx.update(documents, document, title="KHODAN sửa lại")
        tx.delete(returns, tx.insert(returns, version=secret, reason="thiếu KHODAN"))
        tx.insert(responses, version=secret, line="a-1", verdict="taken", text="dời KHODAN")
        tx.update(versions, secret, reason="thêm KHODAN")
    papers.add(PAGE, item="2", title="BENCANH")
    data = papers.settings.data_dir
    before = verify_tables(papers.office, data)
    clerk = office.opens(programme()).visitor("C1")
    clerk.open(at := f"{LIST}/versions/{secret}/secret")
    clerk.follow(clerk.send(at))

    bytes_kept = b"".join(file.read_bytes() for file in data.glob("office.sqlite3*")).upper()
    assert (b"KHODAN" in bytes_kept, b"BENCANH" in bytes_kept) == (False, True)
    after = verify_tables(papers.office, data)
    assert after.digests[: len(before.digests)] == before.digests
    assert ": 1, 2. " in office_line(after)  # the filing and the edit, not the other document


def test_a_wrong_mark_is_taken_back(office: Secretariat, papers: Papers) -> None:
    harmless = papers.add(PAGE, item="2")
    clerk, delegate = office.opens(programme()).visitor("C1"), office.visitor("A5", Door.SEAT)
    for item in ("1", "2"):  # the first has no document at all
        clerk.open(at := f"{LIST}/items/{item}/paper")
        clerk.follow(clerk.send(at))
    assert (on_tablet(delegate), shelf(delegate)["onPaper"]) == ([], ["1", "2"])
    clerk.follow(clerk.send(f"{at}?unmark"))
    assert on_tablet(delegate) == [harmless]
    clerk.open(at)
    assert clerk.send(at, act="erase").status_code == 400  # only what a mark hides
    assert clerk.open(f"{LIST}/items/-/paper").status_code == 404


def test_a_closed_sitting_takes_its_item_from_list_and_zip(
    office: Secretariat, papers: Papers
) -> None:
    held_back, other = papers.add(PAGE, item="3"), papers.add(PAGE, item="2")
    script = (
        OpenSitting(sitting="B1"),
        StartItem(item="3"),
        DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"),
    )
    clerk = office.opens(programme(), *((CHAIR, one) for one in script)).visitor("C1")
    assert rows(clerk) == [other]
    assert "No draft resolution" not in clerk.page
    assert "heard in private" in clerk.open(f"{LIST}/items/3").text
    assert clerk.open(f"/office/documents/versions/{held_back}/original").status_code == 404
    assert "Documents: 1 (" in clerk.open(f"{LIST}/zip").text


def test_a_second_press_does_not_call_an_unfinished_erasure_done(
    office: Secretariat, papers: Papers
) -> None:
    secret = papers.add(["KHO-DAN"], item="4")
    clerk = office.opens(programme()).visitor("C1")
    asked = clerk.open(at := f"{LIST}/versions/{secret}/secret").text
    with papers.office.connect() as connection:
        source = connection.scalar(select(renditions.c.source))
    file = open_store(papers.settings).root / storage_key(source)
    file.unlink()
    (file / "in the way").mkdir(parents=True)  # so that the store cannot delete it
    for _ in range(2):
        clerk.page = asked
        clerk.follow(clerk.send(at))
        assert "will erase the rest" in clerk.text()
