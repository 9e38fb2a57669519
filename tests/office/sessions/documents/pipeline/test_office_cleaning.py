"""The PDF of an office file holds what the clerk saw, and the remarks name what was left out."""

import io
import re
import shutil
import struct
from pathlib import Path
from tempfile import TemporaryFile
from typing import NamedTuple

import pypdfium2 as pdfium
import pytest
import xlrd

from office.kit.files.file_types import detect_type
from office.sessions.documents.pipeline import libre_office
from office.sessions.documents.pipeline.children import start_parser
from office.sessions.documents.pipeline.converter import Workspace, convert
from tests.office.sessions.documents.pipeline import unclean
from tests.office.sessions.documents.pipeline.samples import saved_as
from tests.office.sessions.documents.pipeline.unclean import edited
from tests.support.machine import needs

pytestmark = [pytest.mark.timeout(180), needs("bubblewrap", "libreoffice")]
IN_TEXTS = ["removed_changes", "removed_comments", "removed_hidden_text"]
IN_SHEETS = ["removed_comments", "removed_hidden_sheets", "removed_hidden_cells"]
DAY = r"\d\d/\d\d/\d{4}"


class Pdf(NamedTuple):
    text: str
    pages: list[str]
    bookmarks: list[str]
    remarks: list[str]


def converted(content: bytes, password: str = "") -> Pdf:
    """Convert a file, and check that nothing secret is in its PDF."""
    with TemporaryFile(buffering=0) as source, TemporaryFile(buffering=0) as made:
        source.write(content)
        with start_parser(source, made) as child:
            result = convert(
                Workspace(source, made, child, lambda: None), detect_type(source), password
            )
        made.seek(0)
        pdf = made.read()
    with pdfium.PdfDocument(pdf) as document:
        pages = [" ".join(page.get_textpage().get_text_range().split()) for page in document]
        bookmarks = [mark.get_title() for mark in document.get_toc()]
    text = " ".join(pages)
    assert "SECRET" not in text
    for sign in ("SECRET", "SECRET".encode("utf-16-be").hex().upper(), "/Widget"):
        assert sign.encode() not in pdf
    return Pdf(text, pages, bookmarks, [one.key.partition(".")[2] for one in result.remarks])


def types(first: str, *others: str):
    rest = (pytest.param(one, marks=pytest.mark.long) for one in others)
    return pytest.mark.parametrize("type", [pytest.param(first, marks=pytest.mark.slow), *rest])


def report_as(type: str) -> bytes:
    """LibreOffice saves today's date, so the old one is put back."""
    if type == "docx":
        return unclean.report()
    content = saved_as(unclean.report(), "docx", type)
    if type == "odt":
        return edited(content, (DAY, "05/11/2020"))
    if type == "rtf":
        return re.sub(DAY.encode(), b"05/11/2020", content)
    return re.sub(rb"((\d\0){2}/\0){2}(\d\0){4}", "05/11/2020".encode("utf-16-le"), content)


def check_report(pdf: Pdf, day: str = "05/11/2020") -> None:
    for place in ("Heading", "Body", "Cell", "Box", "Note"):
        assert f"{place} 50%" in pdf.text
    for value in (f"Header 50% {day} page 1", f"Date {day}", "Nguyễn An", "Đồng ý", "Xã Tân Lập"):
        assert value in pdf.text
    assert re.findall("Stays|Moved|Commented", pdf.text) == ["Stays", "Moved", "Commented"]


@types("docx", "doc", "rtf", "odt")
def test_a_text_has_its_final_wording_and_its_saved_values(type):
    check_report(pdf := converted(report_as(type)))
    assert "File a.docx" in pdf.text
    assert pdf.remarks == IN_TEXTS
    if type != "rtf":  # LibreOffice loses these two when it writes the sample
        assert (pdf.bookmarks, "Joined" in pdf.text) == (["Heading 50%"], True)


@pytest.mark.slow
def test_an_rtf_in_an_old_font_is_cleaned():
    pdf = converted(
        rb"{\rtf1\ansi\ansicpg1252{\fonttbl{\f0\fcharset0 .VnTime;}}{\*\revtbl{A;}{SECRET;}}\f0 "
        rb"H\'e9i \'ae\'e5ng quy\'d5t \'ae\'denh {\deleted 80}{\revised 50}{\v SECRET}%\par"
        rb"{\field{\*\fldinst {\rtlch\fcs1 \af0  DATE }}{\fldrslt 05/11/2020}}\par"
        rb"{\mvf\mvauth1 B} A {\mvt\mvauth1 B}{\*\atnid S}\chatn{\*\annotation SECRET}\par}"
    )
    assert pdf.text == "Hội đồng quyết định 50% 05/11/2020 A B"
    assert pdf.remarks == ["old_font", *IN_TEXTS]


@pytest.mark.long
def test_protection_and_print_settings_reveal_nothing():
    sections = (
        '<text:section text:name="a" text:display="none"><text:h>SECRET</text:h></text:section>'
        '<text:section text:name="b" text:protected="true">'
    )
    content = edited(
        report_as("odt"),
        ('((?:LoadReadonly|PrintHiddenText)"[^>]*>)false', r"\1true"),
        ('(PrintAnnotationMode"[^>]*>)0', r"\g<1>2"),
        ("(?s)(</text:sequence-decls>)(.*)(</office:text>)", rf"\1{sections}\2</text:section>\3"),
    )
    check_report(converted(content))


def encrypted(content: bytes, suffix: str, filter: str, profile: Path) -> bytes:
    """Save a file with the password "a", which takes a macro."""
    shutil.copytree(libre_office.PROFILE, profile)
    macro = profile / "user/basic/Standard/Convert.xba"
    secret = '"EncryptionData", pairs' if "XML" in filter else '"Password", "a"'
    store = f"""Dim pairs(1) As New com.sun.star.beans.NamedValue
        pairs(0).Name = "OOXPassword" : pairs(0).Value = "a"
        pairs(1).Name = "CryptoType" : pairs(1).Value = "Standard"
        options = Array(Named("FilterName", "{filter}"), Named({secret}))
        document.storeToURL("file:///tmp/out", options)"""
    macro.write_text(re.sub(r"  Store\(.*", store, macro.read_text()))
    with pytest.MonkeyPatch.context() as patch, TemporaryFile() as source, TemporaryFile() as made:
        patch.setattr(libre_office, "PROFILE", profile)
        source.write(content)
        source.flush()
        assert libre_office.convert(source, suffix, made, "").succeeded
        made.seek(0)
        return made.read()


@types("docx", "doc", "odt")
def test_a_text_with_a_password_is_cleaned(type, tmp_path: Path):
    filter = {"docx": "MS Word 2007 XML", "doc": "MS Word 97", "odt": "writer8"}[type]
    pdf = converted(encrypted(unclean.report(), "docx", filter, tmp_path / "profile"), "a")
    # The DOCX holds the day on which it was encrypted; the others show that of the last edit.
    check_report(pdf, re.findall(DAY, pdf.text)[0] if type == "docx" else "04/03/2021")
    assert pdf.remarks == ["unlocked", *IN_TEXTS]


def workbook_as(type: str) -> bytes:
    if type == "xlsx":
        return unclean.workbook()
    content = saved_as(unclean.workbook(), "xlsx", type)
    if type == "ods":
        day = ('(office:date-value=")[^"]*', r"\g<1>2020-11-05")
        return edited(content, day, (r"Year \d{4}", "Year 2020"))
    sheet = xlrd.open_workbook(file_contents=content, logfile=io.StringIO())[0]
    content = content.replace(struct.pack("<d", sheet[2, 2].value), struct.pack("<d", 44140))
    return content.replace(sheet[3, 0].value.encode(), b"Year 2020")


@types("xlsx", "xls", "ods")
def test_a_workbook_shows_its_visible_cells_with_their_saved_values(type):
    pdf = converted(workbook_as(type))
    assert pdf.pages == ["Printed 04/03/2021 page 1 Total 42 Date 05/11/2020 Year 2020"]
    assert pdf.remarks == IN_SHEETS


@pytest.mark.long
def test_an_encrypted_formula_gives_the_day_of_the_last_edit(tmp_path: Path):
    content = edited(unclean.workbook(), ("<sheetProtection[^>]*>", ""))
    pdf = converted(encrypted(content, "xlsx", "MS Excel 97", tmp_path / "profile"), "a")
    assert "Date 04/03/2021 Year 2021" in pdf.text
    assert pdf.remarks == ["unlocked", *IN_SHEETS]


@types("xlsx", "xls", "ods")
def test_every_figure_of_a_wide_sheet_is_on_a_page_with_its_name(type):
    content = unclean.wide_workbook()
    content = content if type == "xlsx" else saved_as(content, "xlsx", type)
    if type == "ods":
        content = edited(content, ('(master-page-name=")[^"]*', r"\1Default"))
    pdf = converted(content)
    for page in pdf.pages:
        assert set(re.findall(r"(\d{4})\d\d", page)) == set(re.findall(r"Xã (\d{4})", page))
    assert len(re.findall(r"\d{6}", pdf.text)) == 90 * len(unclean.WIDE_SHEETS)
    assert "Đơn vị" not in next(page for page in pdf.pages if "Second" in page)
    assert pdf.remarks == []


@types("pptx", "ppt", "odp")
def test_a_presentation_has_only_its_shown_slides(type):
    content, day = saved_as(unclean.slides(), "fodp", type), "05/11/2020"
    if type != "ppt":
        content = edited(content, (r">\d\d?/\d\d?/\d\d<", f">{day}<"))
    pdf = converted(content)
    assert len(pdf.pages) == 1
    assert ("04/03/2021" if type == "ppt" else f"Shown Date {day}") in pdf.text
    assert pdf.remarks == ["removed_comments", "removed_hidden_slides", "removed_notes"]
