"""The session's ZIP, made by a worker on both databases and fetched from a real hub."""

import io
import re
import tracemalloc
import zipfile
from pathlib import Path

import openpyxl
import pytest
from sqlalchemy import Engine, select

from db.engine import write
from hub.settings import Settings
from office.kit.files.content import save_file
from office.kit.files.store import open_store
from office.kit.jobs import Job, Retry
from office.sessions.documents.dossiers.bundle.contents import Order
from office.sessions.documents.dossiers.bundle.jobs import PACK
from office.sessions.documents.dossiers.bundle.storage import DROP_OLD, stored_bundles
from office.sessions.documents.pipeline import erase
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import paper_items, renditions, versions
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.dossiers.sittings import LIST, PAGE, gold, programme, work_off
from tests.office.sessions.documents.papers import Papers

AGENDA = {"a": (2, 'Báo cáo: "thu/chi" ' + "rất dài " * 40), "b": (10, "CON."), "c": (11, "Mật")}
NOW = 1_796_000_000_000_000


@pytest.fixture
def shelf(office_db: Engine, tmp_path: Path) -> Papers:
    return Papers(office_db, Settings(data_dir=tmp_path, files_spare_mb=0))


def job(shelf: Papers, progress=lambda *_: None, now: int = NOW, **asked: bool) -> Job:
    order = Order(session=1, name="Kỳ họp thứ 3", language="vi", agenda=AGENDA, **asked)
    house = {"office": shelf.office, "settings": shelf.settings, "progress": progress}
    return Job(id=1, args=order, owner="C1", done=0, now=now, **house)


def packed(shelf: Papers, **asked: bool) -> zipfile.ZipFile:
    before = set(stored_bundles(shelf.settings))
    PACK.run(job(shelf, **asked))
    (key,) = set(stored_bundles(shelf.settings)) - before
    return zipfile.ZipFile(io.BytesIO(b"".join(open_store(shelf.settings).read(key))))


def rendition_of(shelf: Papers, version: int) -> int:
    with shelf.office.connect() as connection:
        return connection.scalar(select(versions.c.rendition).filter_by(id=version))


def came_as(shelf: Papers, version: int, name: str, content: bytes) -> None:
    digest = save_file(shelf.office, shelf.settings, io.BytesIO(content), NOW)
    own = renditions.update().filter_by(id=rendition_of(shelf, version))
    with write(shelf.office) as connection:
        connection.execute(own.values(name=name, source=digest))


def file_all_sorts(shelf: Papers) -> tuple[int, int]:
    annex = shelf.add(PAGE, item="b", kind=Kind.ANNEX, title="../..\\Bảng?")
    draft = shelf.add(PAGE, item="b", kind=Kind.DRAFT_RESOLUTION, title="Học phí")
    came_as(shelf, draft, "du thao.TXT", b"du thao")
    came_as(shelf, shelf.add(PAGE, item="a", title="ệ" * 300), "khoa.pdf", b"%PDF-1.4 khoa")
    shelf.add(PAGE, item="left", title="Cũ")
    shelf.add(PAGE, title="Riêng", to=["A2"])
    shelf.add(PAGE, title="Nháp", issued=False)
    shelf.withdraw(shelf.add(PAGE, title="Thu hồi"))
    shelf.add(PAGE, item="c")
    with shelf.change() as tx:
        tx.insert(paper_items, session=1, item="c")
    return annex, draft


@pytest.mark.both_databases
def test_it_follows_the_agenda_leaves_out_what_it_must_and_keeps_its_names(shelf: Papers) -> None:
    annex, draft = file_all_sorts(shelf)
    archive = packed(shelf)
    contents, *names = archive.namelist()
    assert [name[:3] for name in names] == ["002", "002", "010", "010", "010", "999"]
    assert names[2] == "010 CON/01-00002 Dự thảo nghị quyết - Học phí.pdf"
    assert archive.read(names[3]) == b"du thao"
    for name in names:
        assert re.fullmatch(r'[^\\/:*?"<>|]+[^. ]/[^\\/:*?"<>|]+\.(pdf|txt)', name), name
        assert len(name) < 135
    sheet = openpyxl.load_workbook(io.BytesIO(archive.read(contents))).active
    assert [line[-1] for line in sheet.iter_rows(min_row=4, values_only=True)] == names

    shelf.withdraw(draft)
    shelf.revise(annex, ["Bảng mới"])
    shelf.add(PAGE, item="b", kind=Kind.SUBMISSION, title="Tờ trình mới")
    again = packed(shelf)
    new = "010 CON/02-00009 Tờ trình mới.pdf"
    assert again.namelist()[1:] == [*names[:2], new, *names[4:]]
    assert again.read(names[4]).endswith("Bảng mới".encode())
    more = set(packed(shelf, restricted=True, unissued=True).namelist()) - set(again.namelist())
    assert sorted(name.rpartition(" - ")[2] for name in more) == ["Nháp.pdf", "Riêng.pdf"]


@pytest.mark.slow
def test_no_zip_outlives_an_erasure_even_one_made_meanwhile_nor_a_day(shelf: Papers) -> None:
    first, second, _ = (rendition_of(shelf, shelf.add([text])) for text in "abc")
    packed(shelf)
    erase(shelf.office, shelf.settings, first)
    assert stored_bundles(shelf.settings) == []

    def erase_what_is_packed(done: int, total: int) -> None:
        if done == total - 1:
            erase(shelf.office, shelf.settings, second)

    with pytest.raises(Retry, match="zip_changed"):
        PACK.run(job(shelf, erase_what_is_packed))
    assert stored_bundles(shelf.settings) == []
    packed(shelf)
    with shelf.change() as tx:
        now = tx.now
    for hours, left in ((23, 1), (25, 0)):
        DROP_OLD.run(job(shelf, now=now + hours * 3_600_000_000))
        assert len(stored_bundles(shelf.settings)) == left


@pytest.mark.long
def test_memory_does_not_grow_with_the_files(shelf: Papers) -> None:
    version = shelf.add(PAGE)
    packed(shelf)  # loads the libraries
    came_as(shelf, version, "quet.pdf", b"%PDF-1.4 " + bytes(100 << 20))
    tracemalloc.start()
    PACK.run(job(shelf))
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert peak < 20 << 20


def test_the_page_hands_out_only_a_zip_that_is_up_to_date(
    office: Secretariat, papers: Papers
) -> None:
    _, gone = papers.add(PAGE, item="2"), papers.add(PAGE, item="3")
    clerk = office.opens(programme()).visitor("C1")
    clerk.open(at := f"{LIST}/zip")
    for _ in range(2):
        answer = clerk.send(at)
    work_off(papers, PACK)
    clerk.follow(answer)
    names = zipfile.ZipFile(io.BytesIO(clerk.browser.get(link := gold(clerk)).content)).namelist()
    assert [name[:7] for name in names] == ["000 Con", "002 Báo", "003 Ngh"]
    papers.withdraw(gone)
    clerk.follow(clerk.browser.get(link))
    assert "Make the ZIP" in clerk.page


def test_an_original_with_hidden_content_stays_out(shelf):
    came_as(shelf, shelf.add(PAGE), "du thao.txt", b"du thao")
    assert any(name.endswith(".txt") for name in packed(shelf).namelist())
    with write(shelf.office) as connection:
        connection.execute(
            renditions.update().values(remarks=[{"key": "pipeline.removed_changes"}])
        )
    assert sorted(Path(name).suffix for name in packed(shelf).namelist()) == [".pdf", ".xlsx"]
