"""Readers get a PDF without hidden content, and the clerk is told. The original stays."""

import pytest
from pikepdf import Name

from tests.office.sessions.documents.pipeline.mill import said
from tests.office.sessions.documents.redaction.files import (
    BOX,
    SCAN,
    SECRET,
    annotate,
    build,
    everything_in,
    hiding_everywhere,
    images_in,
    lightest_in_area,
    line,
    picture_of,
    text_of,
)

pytestmark = pytest.mark.no_cover


@pytest.mark.slow
def test_nothing_hidden_is_in_the_text_or_the_pdf(mill):
    made = mill.made(original := hiding_everywhere())
    assert said(made) == [f"redaction.removed_{it}" for it in ("text", "attachments", "comments")]
    assert made.remarks[0]["values"] == {"pages": "1, 2"}
    assert SECRET not in mill.text(made.id)
    assert SECRET.encode() not in everything_in(mill.file(made.pdf))
    assert text_of(mill.file(made.pdf)) == "Bao cao Bao cao Ket luan Bao cao"
    assert mill.file(made.source) == original


@pytest.mark.slow
def test_the_pixels_under_a_bar_are_gone_though_another_page_lists_the_scan(mill):
    original = build(f"{SCAN} {BOX} f", "", scan=picture_of(build(line())))
    assert [lightest_in_area(one) for one in images_in(original)] == [255]
    [image] = images_in(mill.file(mill.made(original).pdf))
    assert lightest_in_area(image) < 16


@pytest.mark.slow
def test_a_cleaned_map_stays_sharp(mill):
    def enlarge(pdf):
        pdf.pages[0].MediaBox = [0, 0, 1684, 1191]

    [image] = images_in(mill.file(mill.made(build(line(before="1 g"), edit=enlarge)).pdf))
    assert image.width > 4000


@pytest.mark.slow
def test_a_replaced_page_is_not_turned_again_by_the_page_tree(mill):
    def inherit(pdf):
        pdf.Root.Pages.Rotate, pdf.Root.Pages.Resources = 90, pdf.pages[0].Resources
        del pdf.pages[0].Resources

    original = build(f"{SCAN} {BOX} f", scan=picture_of(build(line())), edit=inherit)
    made = mill.made(original)
    [page], cleaned = mill.pages(made.id), mill.file(made.pdf)
    shown = picture_of(cleaned)
    assert shown.width / shown.height == pytest.approx(page.width / page.height, abs=0.01)
    assert [one.size for one in images_in(cleaned)] == [(page.width, page.height)]


@pytest.mark.slow
def test_what_layout_cuts_off_is_removed_without_an_alarm(mill):
    cropped, narrow_cell = f"q 0 700 595 142 re W n {SCAN} Q", "65 595 30 20 re W n"
    pages = cropped, line(f"Xa      {SECRET}", narrow_cell)
    made = mill.made(build(*pages, scan=picture_of(build(f"{BOX} f"))))
    assert [one for one in said(made) if "redaction" in one] == []
    assert [lightest_in_area(one) > 240 for one in images_in(mill.file(made.pdf))] == [True, True]
    assert SECRET.encode() not in everything_in(mill.file(made.pdf))


@pytest.mark.slow
def test_a_value_without_an_appearance_is_drawn_into_the_pdf(mill):
    field = annotate("Widget", FT=Name.Tx, T="name", V="Nguyễn Thị Hường")
    made = mill.made(build("", edit=field))
    assert (said(made), text_of(mill.file(made.pdf))) == ([], "Bao cao Nguyễn Thị Hường")
