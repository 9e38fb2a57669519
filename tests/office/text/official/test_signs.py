"""A draft's text says what its Word file shows, or names what is missing."""

import subprocess

import pypdfium2 as pdfium
import pytest

from office.decisions.record.resolutions.checks import gap_checks
from office.decisions.record.resolutions.text.fragments import Fragment
from office.kit.fonts import printable
from office.kit.word_text import gaps
from office.sessions.documents.compare.summary import diffs_of
from office.sessions.documents.fulltext.rules import page_terms_of
from office.sessions.documents.rendering.page import process_page
from office.text.official.files import read_draft
from tests.office.text.official.signs import (
    FRACTION,
    LINES,
    RAISED,
    font,
    math,
    run,
    symbol,
    word_file,
)
from tests.support.machine import needs

OLD = font(".VnTime")


def read(*paragraphs):
    return [block.text for block in read_draft(word_file(*paragraphs))[1] if block.text]


def test_signs_are_kept_and_can_be_printed():
    mixed = math("f", num="1", den="2").replace("<m:f>", "<m:r><m:t>2</m:t></m:r><m:f>")
    lines = LINES | {
        "Tỷ lệ (17+b)/43 mỗi năm.": FRACTION,
        "2(1/2)": mixed,
        "(1+r)ⁿ": math("sSup", e="1+r", sup="n"),
        "³√(2a)": math("rad", deg="3", e="2a"),
        "∫₀¹ x": math("nary", sub="0", sup="1", e="x"),
        "25°C, 7ʰ": run("25") + run("o", RAISED) + run("C, 7") + run("h", RAISED),
        "m³": run("m") + run("3", '<w:position w:val="6"/>'),
        "☑√": symbol("F0FE", "Wingdings") + symbol("F0D6"),
        "5 µm": run("5 µm"),
    }
    assert read(*lines.values()) == [printable(line, "serif") for line in lines] == list(lines)


def test_a_page_with_an_index_is_found_by_plain_figures_too():
    assert {"co₂", "co·2"} <= set(page_terms_of("Khí CO₂").split())


def test_signs_are_not_taken_for_letters_of_an_old_font():
    line = run("Héi ®ång nh©n d©n: 10", OLD) + run("1", OLD + RAISED) + symbol("F06D")
    assert read(line + run("m", OLD)) == ["Hội đồng nhân dân: 10¹µm"]


@pytest.mark.parametrize(
    ("content", "note"),
    [
        (symbol("F021", "Webdings"), gaps.SYMBOL),
        (math("m", mr="1"), gaps.EQUATION),
        ("<w:r><w:instrText>EQ \\f(1,2)</w:instrText></w:r>", gaps.EQUATION),
        ("<w:r><w:object/></w:r>", gaps.OBJECT),
        (f"<w:r><w:rPr>{RAISED}</w:rPr><w:footnoteReference/></w:r>", gaps.FOOTNOTE),
        (f"<w:r><w:txbxContent><w:p>{run('5%')}</w:p></w:txbxContent></w:r>", gaps.TEXT_BOX),
        (f"<w:r><w:txbxContent/><w:txbxContent>{run('5%')}</w:txbxContent></w:r>", gaps.TEXT_BOX),
    ],
)
def test_what_is_no_text_is_named_in_its_place(content, note):
    block = read_draft(word_file(run("Mức thu ") + content))[1][0]
    [point] = gap_checks([Fragment("p1", block)])
    assert (point.matter.text, point.keys) == (f"Mức thu {note}", ["p1"])
    assert read(run("Mức thu") + f"<w:del>{content}</w:del>") == ["Mức thu"]


def convert(file, ending):
    profile = f"-env:UserInstallation={file.parent.as_uri()}/profile"
    command = ["soffice", profile, "--headless", "--convert-to", ending, file.name]
    subprocess.run(command, cwd=file.parent, check=True, capture_output=True)
    return file.with_suffix(f".{ending}")


def printed(file):
    with pdfium.PdfDocument(convert(file, "pdf")) as pdf:
        return process_page(pdf[0], [], False, []).paragraphs


def texts_of(paragraphs):
    return [" ".join(word.text for word in words) for words in paragraphs]


@pytest.mark.slow
@needs("libreoffice")
def test_the_pages_that_libreoffice_prints_say_the_same(tmp_path):
    shares = [run("Có ") + math("f", num=a, den=b) + run(".") for a, b in ("13", "23", "31")]
    mixed = shares[0].replace("<m:f>", "<m:r><m:t>2</m:t></m:r><m:f>")
    power = run("Mức ") + math("sSup", e="10", sup="-6")
    underlined = run("100", '<w:u w:val="single"/>'), run("200")
    content = *shares, mixed, power, *LINES.values(), FRACTION, *underlined
    (draft := tmp_path / "draft.docx").write_bytes(word_file(*content))
    page = printed(draft)
    assert texts_of(page) == read(*content)
    for other, share in zip(page[1:3], ("2/3", "3/1"), strict=True):
        lines = diffs_of([page[:1]], [[other]])
        assert [line.new.text for line in lines if line.counts and line.new] == [f"Có {share}."]
    assert f"Tỷ lệ {gaps.PICTURE} mỗi năm." in texts_of(printed(convert(draft, "doc")))
