"""Each kind of file gives its paragraphs, or the reason why not."""

from io import BytesIO

import pytest
from docx import Document

from hub import settings
from hub.errors import UserError
from office.decisions.library.act_import.extraction import extract
from office.decisions.library.act_import.rules import OTHER_TYPE, SECRET
from office.kit.files.file_types import detect_type
from office.sessions.documents.pipeline import parts
from tests.office.sessions.documents.pipeline.samples import (
    docx_of,
    pdf_of,
    saved,
    saved_as,
    scan,
    stamped,
)
from tests.office.sessions.documents.rendering.word_stamps_helpers import IN_CAPITALS, WATERMARKED
from tests.support.machine import needs

LINE = "Điều 1. Hội đồng nhân dân quyết định."


@pytest.fixture
def read(tmp_path):
    def read(content, name):
        file = BytesIO(content)
        return extract(settings.load(tmp_path), file, name, detect_type(file), lambda *_: None)

    return read


def refusal(read, content, name):
    with pytest.raises(UserError) as caught:
        read(content, name)
    return caught.value.reason


@pytest.mark.parametrize(
    "content",
    [
        *(LINE.encode(name) for name in ("utf-8", "utf-8-sig", "utf-16", "utf-16-le")),
        "Điê\u0300u 1. Hô\u0323i đô\u0300ng nhân dân quyê\u0301t đi\u0323nh.".encode("cp1258"),
        "§iÒu 1. Héi ®ång nh©n d©n quyÕt ®Þnh.".encode("cp1252"),
        "Ñieàu 1. Hoäi ñoàng nhaân daân quyeát ñònh.".encode(),
        f"<!-- image -->\r\n{LINE}".encode(),
    ],
)
def test_every_encoding_gives_the_same_text(read, content):
    assert read(content, "a.TXT").paragraphs == [LINE]


@pytest.mark.parametrize(
    ("content", "name", "reason"),
    [
        (bytes(range(256)), "a.txt", "pipeline.damaged"),
        (b"no PDF", "a.pdf", "pipeline.damaged"),
        (b"PK\x03\x04cut", "a.docx", "pipeline.damaged"),
        (b"<html><body>", "a.doc", "pipeline.web_page"),
        (b"Ngh? quy?t c?a H?i", "a.txt", "act_import.letters_lost"),
        (b"file,number", "index.csv", OTHER_TYPE),
        (f"**TỐI MẬT**\n{LINE}".encode(), "a.md", SECRET),
        (f"Số: 1/NQ-HĐND\tMẬT\n{LINE}".encode(), "a.txt", SECRET),
    ],
)
def test_a_refusal_names_its_cause(read, content, name, reason):
    assert refusal(read, content, name) == reason


def test_a_law_about_secrets_is_no_secret(read):
    assert LINE in read(f"LUẬT BẢO VỆ BÍ\nMẬT\nNHÀ NƯỚC\n\n{LINE}".encode(), "a.txt").paragraphs


def test_word_keeps_the_rows_of_a_table_but_not_of_a_letterhead(read):
    document = Document()
    for cells in (("Số: 12/NQ-HĐND", "Huế, ngày 1 tháng 7 năm 2025"), ("Mầm non", "50.000")):
        for cell, words in zip(document.add_table(1, 2).rows[0].cells, cells, strict=True):
            cell.text = words
        document.add_paragraph(LINE)
    document.save(file := BytesIO())
    paragraphs = read(file.getvalue(), "a.docx").paragraphs
    assert {"Số: 12/NQ-HĐND", "| Mầm non | 50.000 |", LINE} <= set(paragraphs)
    assert refusal(read, docx_of(LINE, header="MẬT"), "a.docx") == SECRET
    assert read(docx_of("CHÈ", "MẬT", "GẠO"), "a.docx").doubtful


def test_a_stamp_in_a_watermark_or_in_formatted_capitals_is_refused(read):
    assert refusal(read, WATERMARKED["watermark"](), "a.docx") == SECRET
    assert refusal(read, IN_CAPITALS["capitals"](), "a.docx") == SECRET


@pytest.mark.long
@needs("libreoffice")
def test_a_watermark_in_an_old_word_file_is_refused(read):
    assert refusal(read, saved_as(WATERMARKED["watermark"](), "docx", "doc"), "a.doc") == SECRET


@pytest.mark.slow
def test_a_scan_is_refused_while_it_cannot_be_checked(read, monkeypatch):
    monkeypatch.setattr(parts, "lacking", lambda *wanted: list(wanted))
    assert read(pdf_of(LINE), "a.pdf") == ([LINE], False, False)
    assert refusal(read, pdf_of(scan()), "a.pdf") == "act_import.no_ocr"


@pytest.mark.long
@needs("libreoffice")
@pytest.mark.parametrize("type", ["doc", "rtf", "odt"])
def test_other_word_processors(read, type):
    assert read(saved_as(docx_of(LINE), "docx", type), f"a.{type}").paragraphs == [LINE]


@pytest.mark.long
@needs("tesseract")
def test_a_photo_is_recognised_and_checked_for_a_stamp(read):
    paragraphs, scanned, _ = read(saved(scan([LINE]), "JPEG"), "a.jpg")
    assert scanned
    assert "nhân dân" in paragraphs[0]
    assert refusal(read, saved(stamped(scan(), "MẬT"), "JPEG"), "a.jpg") == SECRET
