"""Office files go out without comments, tracked changes or properties, and say the same."""

from io import BytesIO
from zipfile import ZipFile

import docx
import openpyxl
import pytest
from docx.oxml import OxmlElement
from openpyxl.comments import Comment

from office.kit.files.content import read_stored_file, save_file
from office.sessions.documents.redaction.outbound import outbound_file, outbound_original
from office.sessions.documents.rendering.cleaning.package_text import (
    needs_printing,
    without_hidden_text,
)
from tests.office.secretariat import read_pdf
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.documents.redaction.files import photo


def saved(document) -> bytes:
    document.save(file := BytesIO())
    return file.getvalue()


def parts_of(content: bytes) -> bytes:
    with ZipFile(BytesIO(content)) as package:
        return b"".join(name.encode() + package.read(name) for name in package.namelist())


def edited_letter() -> bytes:
    letter = docx.Document()
    letter.core_properties.author = "zzkin"
    line = letter.add_paragraph("Chi ")
    deleted, inserted = line.add_run("zzkin"), line.add_run("5 tỷ")
    deleted.add_picture(BytesIO(photo()))
    for run, tag in ((deleted, "w:del"), (inserted, "w:ins")):
        run.element.addprevious(change := OxmlElement(tag))
        change.append(run.element)
    line.add_run("zzkin").font.hidden = True
    letter.add_comment(line.runs[0], "zzkin", author="zzkin")
    return saved(letter)


def budget(hide: str = "") -> bytes:
    book = openpyxl.Workbook()
    sheet, other = book.active, book.create_sheet()
    sheet.append([2, 3, "=A1+B1"])
    sheet["A1"].comment = Comment("zzkin", "zzkin")
    sheet.column_dimensions["B" if hide == "column" else "F"].hidden = True
    sheet.row_dimensions[1 if hide == "row" else 9].hidden = True
    other["A1"], other.sheet_state = ("zzkin", "hidden") if hide == "sheet" else ("", "visible")
    return saved(book)


def test_a_letter_reads_as_if_its_changes_were_accepted():
    cleaned = without_hidden_text(edited_letter(), "docx")
    assert [line.text for line in docx.Document(BytesIO(cleaned)).paragraphs] == ["Chi 5 tỷ"]
    assert not [it for it in (b"zzkin", b"media/", b"comments.xml") if it in parts_of(cleaned)]
    assert without_hidden_text(cleaned, "docx") is cleaned


def test_a_workbook_keeps_its_formulas_and_only_hidden_values_need_a_pdf():
    cleaned = without_hidden_text(budget(), "xlsx")
    assert [*openpyxl.load_workbook(BytesIO(cleaned)).active.values] == [(2, 3, "=A1+B1")]
    assert not [it for it in (b"zzkin", b'ObjectType="Note"') if it in parts_of(cleaned)]
    hidden = ("", "row", "column", "sheet")
    assert [needs_printing(budget(it), "xlsx") for it in hidden] == [False, True, True, True]


@pytest.mark.slow
@pytest.mark.timeout(180)
def test_each_goes_out_in_the_format_in_which_it_can_be_cleaned(tmp_path):
    with papers_in(tmp_path) as papers:
        place = papers.office, papers.settings
        tracked = rb"{\rtf1\ansi Chi {\deleted\revauthdel1 zzkin}5 ty\par}"
        files = edited_letter(), budget("sheet"), tracked, rb"{\rtf1\ansi Chi 5 ty\par}"
        digests = [save_file(*place, BytesIO(content), 1) for content in files]
        originals = [outbound_original(*place, digest) for digest in digests]
        assert originals[1:] == [None, None, digests[3]]
        letter, *printed = (
            read_stored_file(papers.settings, outbound_file(*place, it)) for it in digests[:3]
        )
    assert b"zzkin" not in parts_of(letter)
    assert [("5" in text, "zzkin" in text) for text in map(read_pdf, printed)] == [
        (True, False)
    ] * 2
