"""A state secret gets no place in either register."""

import re

import pytest

from office.kit.files.tables import attachments
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.registers.desk import IN, OUT, arrive, attach, fill, issue, pdf_of, read
from tests.office.sessions.documents.pipeline.samples import GOODS, pdf_with_lines
from tests.office.sessions.documents.rendering.word_stamps_helpers import WATERMARKED

pytestmark = [pytest.mark.slow, on_sqlite]


def traces(folder, *words: bytes) -> list[str]:
    kept = {it: it.read_bytes() for it in folder.rglob("*") if it.is_file()}
    return [it.name for it, content in kept.items() if any(word in content for word in words)]


def test_a_stamped_file_is_never_stored(backoffice, tmp_path):
    secret = pdf_of("TỐI MẬT", "Báo cáo an ninh")
    arrive(backoffice.clerk)
    attach(backoffice, f"{IN}/1", secret, "phongthu.pdf")
    assert "dấu chỉ độ mật" in read(backoffice.clerk, f"{IN}/1")
    assert "phongthu" not in read(backoffice.clerk, "/office/jobs") + read(
        backoffice.clerk, f"{IN}/1"
    )
    assert backoffice.rows(attachments, "id") == []
    assert traces(tmp_path, secret) == []


@pytest.mark.parametrize("act", ["release", "erase"])
def test_a_doubtful_mark_waits_for_the_uploader(backoffice, tmp_path, act):
    clerk, goods = backoffice.clerk, pdf_with_lines(GOODS)
    arrive(clerk)
    attach(backoffice, f"{IN}/1", goods, "hang.pdf")
    assert backoffice.rows(attachments, "id") == []
    assert "chữ “MẬT”" in read(clerk, "/office")
    [job] = re.findall(r'id="job-(\d+)-release"', clerk.open(f"{IN}/1").text)
    clerk.fill_in(f"/office/jobs/{job}", act=act)
    backoffice.work()
    is_kept = act == "release"
    assert backoffice.rows(attachments, "name") == [("hang.pdf",)] * is_kept
    assert bool(traces(tmp_path, goods)) is is_kept


def test_a_word_file_with_a_secret_watermark_is_never_stored(backoffice):
    arrive(backoffice.clerk)
    attach(backoffice, f"{IN}/1", WATERMARKED["watermark"](), "phongthu.docx")
    assert "dấu chỉ độ mật" in read(backoffice.clerk, f"{IN}/1")
    assert backoffice.rows(attachments, "id") == []


@pytest.mark.parametrize("book", [IN, OUT])
def test_an_entry_found_secret_later_keeps_only_its_number(backoffice, tmp_path, book):
    clerk, words = backoffice.clerk, (b"phongthu", b"Phongthu")
    (arrive if book == IN else issue)(clerk, "Phongthu ven biển", note="phongthu")
    attach(backoffice, f"{book}/1", b"phongthu ven bien", "phongthu.txt")
    assert traces(tmp_path, *words)
    fill(clerk, f"{book}/1/secret")
    backoffice.work()
    assert ("Số đến 1" if book == IN else "Số 01/BC-HĐND") in read(clerk, f"{book}/1")
    assert traces(tmp_path, *words) == []


def test_a_pdf_that_is_cut_off_does_not_go_out_but_a_padded_one_does(backoffice):
    whole, page = pdf_of("Báo cáo"), f"{OUT}/{issue(backoffice.clerk, 'Báo cáo')}"
    attach(backoffice, page, whole[:-40])
    assert "Tệp PDF bị cụt" in read(backoffice.clerk, page)
    assert backoffice.rows(attachments, "id") == []
    attach(backoffice, page, whole + bytes(4096))
    assert len(backoffice.rows(attachments, "id")) == 1
