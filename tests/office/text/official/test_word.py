"""A DOCX comes back as it went out, its keys survive editing, and others' files are read too."""

import io
import subprocess
import unicodedata
import zipfile
from copy import deepcopy

import docx
import pytest
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn

from hub.errors import UserError
from office.text.official.document import Paragraph, Picture, Style, Table
from office.text.official.files import official_docx, read_blocks, read_returned
from tests.fuzz.limits import processor_limit
from tests.office.kit.tabular.formats import helpers as bare
from tests.office.text.official.papers import BLOCKS, minutes, png
from tests.office.text.official.word_helpers import saved
from tests.support.machine import needs

ONE, TWO, THREE = (Paragraph(f"Đoạn {word}.", key=word) for word in ("một", "hai", "ba"))


def edited(edit):
    """Return keys and texts after an edit of three paragraphs, which it gets as XML."""
    file = docx.Document(io.BytesIO(official_docx(minutes(blocks=(ONE, TWO, THREE), annexes=()))))
    edit(*(one._p for one in file.paragraphs if one.text.startswith("Đoạn")))
    return [(one.key, one.text) for one in read_blocks(saved(file))]


def unmarked(paragraph):
    for mark in paragraph.xpath("w:bookmarkStart | w:bookmarkEnd"):
        paragraph.remove(mark)
    return paragraph


def typed(paragraph, text):
    paragraph.r_lst[0].text = text
    return paragraph


def split(one, two, three):
    two.addnext(rest := typed(unmarked(deepcopy(two)), "hai."))
    rest.append(two.find(qn("w:bookmarkEnd")))
    typed(two, "Đoạn")


def typed_before(one, two, three):
    two.addprevious(new := typed(unmarked(deepcopy(two)), "Mới."))
    new.insert(1, two.find(qn("w:bookmarkStart")))


def merged(one, two, three):
    one.extend(two[1:])
    two.getparent().remove(two)


def merged_tracked(one, two, three):
    one.pPr.append(mark := OxmlElement("w:rPr"))
    mark.append(OxmlElement("w:del"))


def deleted(one, two, three):
    """Word may leave the bookmark at the start of the next paragraph."""
    three[1:1] = two.xpath("w:bookmarkStart | w:bookmarkEnd")
    two.getparent().remove(two)
    typed(three, "Sửa.")


def tracked(one, two, three):
    run = two.r_lst[0]
    for tag, inside in (("w:ins", typed(deepcopy(two), "Sửa.").r_lst[0]), ("w:del", deepcopy(run))):
        run.addnext(change := OxmlElement(tag))
        change.append(inside)
    two.remove(run)


def copied(one, two, three):
    one.addprevious(unmarked(deepcopy(two)))
    typed(two, "Sửa.")


A, B, C = ((one.key, one.text) for one in (ONE, TWO, THREE))
EDITS = {
    "split": (split, [A, ("hai", "Đoạn"), ("", "hai."), C]),
    "typed before": (typed_before, [A, ("", "Mới."), B, C]),
    "merged": (merged, [("một", "Đoạn một.Đoạn hai."), C]),
    "merged, tracked": (merged_tracked, [("một", "Đoạn một.Đoạn hai."), C]),
    "deleted": (deleted, [A, ("ba", "Sửa.")]),
    "tracked": (tracked, [A, ("hai", "Sửa."), C]),
    "copied": (copied, [("", B[1]), A, ("hai", "Sửa."), C]),
    "copied with its bookmark": (lambda a, b, c: c.addnext(deepcopy(a)), [A, B, C, ("", A[1])]),
    "moved": (lambda a, b, c: c.addnext(unmarked(a)), [B, C, A]),
    "typed over": (lambda a, b, c: typed(unmarked(b), "Sửa."), [A, ("hai", "Sửa."), C]),
    "decomposed": (lambda a, b, c: typed(a, unicodedata.normalize("NFD", A[1])), [A, B, C]),
}


@pytest.mark.parametrize(("edit", "expected"), EDITS.values(), ids=EDITS)
def test_keys_survive_editing(edit, expected):
    assert edited(edit) == expected


def test_the_body_comes_back_without_the_form_and_the_annexes():
    blocks = (*BLOCKS, Picture(png(), "Sơ đồ"), Table((), (("a", "b"),), (0.5, 0.5)))
    assert read_returned(official_docx(minutes(blocks=blocks))).blocks == list(blocks)


def test_the_file_has_the_page_and_styles_of_the_decree():
    file = docx.Document(io.BytesIO(official_docx(minutes(signers=minutes().signers[1:]))))
    page = file.sections[0]
    assert (round(page.left_margin.mm), round(page.right_margin.mm)) == (30, 15)
    assert page.different_first_page_header_footer
    assert "PAGE" in page.header._element.xml
    assert page.first_page_footer.paragraphs[0].text == page.footer.paragraphs[0].text == "DỰ THẢO"
    by_text = {one.text: one for one in file.paragraphs}
    heading = by_text["I. THÀNH PHẦN"].style
    assert (heading.name, heading.font.name) == ("Heading 1", "Times New Roman")
    assert by_text[BLOCKS[-1].text].paragraph_format.keep_with_next


@pytest.mark.long
@pytest.mark.timeout(240)
@needs("libreoffice")
def test_keys_survive_saving_in_libre_office(tmp_path):
    (tmp_path / "a.docx").write_bytes(official_docx(minutes()))
    command = ["soffice", f"-env:UserInstallation={(tmp_path / 'profile').as_uri()}", "--headless"]
    command += ["--convert-to", "docx:MS Word 2007 XML", "--outdir", "saved", "a.docx"]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True, timeout=200)
    again = (tmp_path / "saved/a.docx").read_bytes()
    assert read_blocks(again) == list(BLOCKS)
    assert b'w:name="_nt3"' in zipfile.ZipFile(io.BytesIO(again)).read("word/document.xml")


def foreign(sign):
    file = docx.Document()
    file.add_table(1, 2).rows[0].cells[1].text = "CỘNG HÒA…\nĐộc lập - Tự do - Hạnh phúc"
    for line in ("NGHỊ QUYẾT", "Về học phí", "_____", "HỘI ĐỒNG NHÂN DÂN TỈNH", "DỰ THẢO"):
        file.add_paragraph(line).alignment = WD_ALIGN_PARAGRAPH.CENTER
    file.add_paragraph().add_run("Căn cứ Luật Giáo dục;").italic = True
    article = file.add_paragraph()
    article.add_run("Điều 1.").bold = True
    article.add_run(" Mức thu")
    article.add_run(" cũ").font.strike = True
    file.add_paragraph("Mầm non.", "List Number")
    file.add_paragraph().add_run("Héi ®ång nh©n d©n").font.name = ".VnTime"
    sign(file)
    file.add_paragraph().add_run("PHỤ LỤC").bold = True
    file.add_table(2, 1).cell(1, 0).text = "120.000"
    file.add_picture(io.BytesIO(png("RGBA")))
    return saved(file)


def in_a_table(file):
    left, right = file.add_table(1, 2).rows[0].cells
    left.text, right.text = "Nơi nhận:\n- Lưu: VT.", "CHỦ TỊCH"


def in_lines(file):
    for line in ("TM. HỘI ĐỒNG NHÂN DÂN", "Lê Văn An", "Nơi nhận:", "- Lưu: VT."):
        file.add_paragraph(line)


@pytest.mark.parametrize("sign", [in_a_table, in_lines])
def test_of_another_office_s_file_the_body_and_its_annex_are_read(sign):
    *blocks, picture = read_blocks(foreign(sign))
    assert blocks == [
        Paragraph("HỘI ĐỒNG NHÂN DÂN TỈNH", Style.CENTRED),
        Paragraph("Căn cứ Luật Giáo dục;", Style.BASIS),
        Paragraph("Điều 1. Mức thu", bold=("Điều 1.",)),
        Paragraph("1. Mầm non."),
        Paragraph("Hội đồng nhân dân"),
        Paragraph("PHỤ LỤC", Style.PART),
        Table(("",), (("120.000",),), (1.0,)),
    ]
    assert picture.png[25] == 2  # RGB, without transparency


def zipped(body, name="word/document.xml"):
    with zipfile.ZipFile(made := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as package:
        package.writestr(name, f"<document><body>{body}</body></document>")
    return made.getvalue()


BROKEN = {
    "official.not_word": lambda: zipped("", "xl/workbook.xml"),
    "official.old_word": lambda: b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1",
    "official.too_long": lambda: zipped("<p/>" * 100_001),
    "office.import.file_too_big": lambda: bytes(11 << 20),
    "office.import.file_cut_off": lambda: zipped("")[:60],
    "office.import.file_damaged": lambda: zipped("<a>" * 5000 + "</a>" * 5000),
}


@pytest.mark.parametrize("reason", BROKEN)
def test_a_file_that_cannot_be_read_is_refused_with_its_cause(reason):
    with pytest.raises(UserError) as refused:
        read_returned(BROKEN[reason]())
    assert refused.value.reason == reason


def test_a_table_that_declares_thousands_of_columns_is_read_in_time():
    columns = '<gridCol w="1000"/>' * 60_000
    file = bare.word(f"<tbl><tblGrid>{columns}</tblGrid><tr>{bare.cell('Phí')}</tr></tbl>")
    with processor_limit():
        assert read_blocks(file) == [Table(("Phí",), ())]


@pytest.mark.parametrize("count", [1, 2])
def test_a_recipient_that_is_typed_in_any_style_comes_back(count):
    paper = minutes(blocks=(ONE,), signers=minutes().signers[:count], recipients=("Sở A", "Sở B"))
    file = docx.Document(io.BytesIO(official_docx(paper)))
    for at, line in enumerate(file.element.xpath("//w:p[starts-with(w:r/w:t, '- Sở')]")):
        line.addnext(file.add_paragraph(("Ban C", "- Ban D")[at])._p)
    returned = read_returned(saved(file))
    assert returned.recipients == ("- Sở A;", "Ban C", "- Sở B.", "- Ban D")
    assert [block.text for block in returned.blocks] == [ONE.text]
