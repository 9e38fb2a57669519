"""A Word document is one grid, as it would be printed."""

import pytest

from office.kit.tabular.formats import open_file
from office.kit.tabular.grid import Area, GridRow
from office.kit.tabular.limits import DEPTH_LIMIT
from office.kit.word_text import gaps
from tests.fuzz.limits import processor_limit
from tests.office.kit.tabular.formats.helpers import cell, run, table, word
from tests.office.kit.tabular.formats.made import document, refusal, saved, values
from tests.office.sessions.documents.pipeline.unclean import report


@pytest.mark.parametrize("by_libreoffice", [False, True])
def test_paragraphs_and_tables_come_in_their_order(by_libreoffice: bool) -> None:
    (grid,) = open_file(saved("document.docx") if by_libreoffice else document(), "Kỳ 7.docx")
    assert grid.rows == (
        GridRow(number=1, values=("CHƯƠNG TRÌNH",), prose=True),
        GridRow(number=2, values=("Sáng 09/7",)),
        GridRow(number=3, values=("1.", "7h30", "Báo cáo\n- Ngân sách")),
        GridRow(number=4, values=("2.", None, "Thảo luận"), struck=(2,)),
        GridRow(number=5, values=("3. Bế mạc",), prose=True),
    )
    assert (grid.name, grid.merged) == ("Kỳ 7", (Area(2, 0, 2, 2), Area(3, 1, 4, 1)))


def test_tracked_changes_are_accepted() -> None:
    changes = f"<del>{run('7')}</del><moveFrom>{run('9')}</moveFrom><ins>{run('8')}</ins>"
    rows = table("<trPr><del/></trPr>" + cell("bỏ"), cell("giữ"))
    assert values(word(f"<p>{changes}{run('h30')}</p>{rows}")) == [("8h30",), ("giữ",)]


def test_deleted_cells_and_text_hidden_by_a_style_are_not_read() -> None:
    assert values(report())[:7] == [
        (line,)
        for line in ("Heading 50%", "Body 50%", "Stays ", "Moved", "Joined", "Cell 50%", "Box 50%")
    ]
    gone = cell("bỏ", "<tcPr><cellDel/></tcPr>")
    box = f"<p><r><rPr><vanish/></rPr><txbxContent><p>{run('ẩn')}</p></txbxContent></r></p>"
    assert values(word(box + table(cell("1") + gone + cell("a")))) == [("1", "a")]


def test_content_controls_are_read_but_not_their_prompts() -> None:
    prompt = "<sdt><sdtPr><showingPlcHdr/></sdtPr><sdtContent>{}</sdtContent></sdt>"
    cells = prompt.format(cell("Chọn")) + f"<sdt><sdtContent>{cell('An')}</sdtContent></sdt>"
    assert values(word(f"<p>{prompt.format(run('Nhập'))}</p>{table(cells)}")) == [(None, "An")]


def test_a_text_box_is_read_once() -> None:
    box = f"<txbxContent><p>{run('DỰ THẢO')}</p></txbxContent>"
    assert values(word(f"<p><r><Choice>{box}</Choice><Fallback>{box}</Fallback></r></p>")) == [
        ("DỰ THẢO",)
    ]


def test_a_row_may_begin_further_right() -> None:
    rows = table(cell("1") + cell("a"), '<trPr><gridBefore val="1"/></trPr>' + cell("b"))
    assert values(word(rows)) == [("1", "a"), (None, "b")]


def test_a_table_in_a_frame_is_a_table_and_one_in_a_cell_is_text() -> None:
    inner = table(cell("a") + cell("b"))
    assert values(word(table(cell("Khung", inner)))) == [("Khung",), ("a", "b")]
    assert values(word(table(cell("1") + cell("Gồm", inner), cell("2"))))[0] == ("1", "Gồm\na b")


def test_levels_count_anew_under_each_heading_and_where_a_list_says_so() -> None:
    numbering = """<abstractNum abstractNumId="0">
        <lvl ilvl="0"><start val="3"/><numFmt val="upperRoman"/><lvlText val="%1."/></lvl>
        <lvl ilvl="1"><start val="1"/><numFmt val="lowerLetter"/><lvlText val="%1.%2)"/></lvl>
        </abstractNum>
        <num numId="1"><abstractNumId val="0"/></num><num numId="2"><abstractNumId val="0"/>
        <lvlOverride ilvl="0"><startOverride val="1"/></lvlOverride></num>"""
    entry = '<p><pPr><numPr><numId val="{}"/><ilvl val="{}"/></numPr></pPr></p>'
    body = "".join(entry.format(*place) for place in ("10", "11", "11", "10", "11", "20", "20"))
    labels = [row[0] for row in values(word(body, numbering))]
    assert labels == ["III.", "III.a)", "III.b)", "IV.", "IV.a)", "I.", "II."]


def test_a_wrapped_web_page_is_not_passed_over() -> None:
    assert refusal(word(f"<p>{run('Chương trình')}</p><altChunk/>")) == "web_page"


def chapters_and_articles(article: str) -> str:
    return (
        '<abstractNum abstractNumId="0">'
        '<lvl ilvl="0"><start val="1"/><lvlText val="Chương %1"/></lvl>'
        f'<lvl ilvl="1"><start val="1"/>{article}<lvlText val="Điều %2"/></lvl></abstractNum>'
        '<num numId="1"><abstractNumId val="0"/></num>'
    )


@pytest.mark.parametrize(
    ("restart", "last"),
    [("", "Điều 1"), ('<lvlRestart val="1"/>', "Điều 1"), ('<lvlRestart val="0"/>', "Điều 2")],
)
def test_articles_may_run_on_through_chapters(restart: str, last: str) -> None:
    item = '<p><pPr><numPr><ilvl val="{}"/><numId val="1"/></numPr></pPr></p>'
    data = word("".join(map(item.format, (0, 1, 0, 1))), chapters_and_articles(restart))
    assert values(data) == [("Chương 1",), ("Điều 1",), ("Chương 2",), (last,)]


def test_a_style_takes_the_level_that_names_it() -> None:
    styles = (
        '<style styleId="Dieu"><pPr><numPr><numId val="1"/></numPr></pPr></style>'
        '<style styleId="Dam"><basedOn val="Dieu"/></style>'
    )
    body = "".join(f'<p><pPr><pStyle val="{name}"/></pPr></p>' for name in ("Dieu", "Dam"))
    data = word(body, chapters_and_articles('<pStyle val="Dieu"/>'), styles)
    assert values(data) == [("Điều 1",), ("Điều 2",)]


def test_nesting_is_limited() -> None:
    def nested(depth: int) -> bytes:
        more = depth - len(["document", "body", "p", "r", "t"])
        return word("<p>" + "<ins>" * more + run("Phí") + "</ins>" * more + "</p>")

    assert values(nested(DEPTH_LIMIT)) == [("Phí",)]
    assert refusal(nested(DEPTH_LIMIT + 1)) == "damaged"


def test_a_symbol_that_is_half_a_letter_leaves_a_note() -> None:
    assert values(word('<p><r><sym font="Arial" char="D800"/></r></p>')) == [(gaps.SYMBOL,)]


@pytest.mark.slow
@pytest.mark.no_cover
def test_a_row_of_thousands_of_merged_cells_is_read_in_time() -> None:
    row = "<tc/>" * 50_000 + "<tc><tcPr><hMerge/></tcPr></tc>" * 50_000
    with processor_limit(15):
        assert values(word(table(cell("Phí") + row))) == [("Phí",)]


def test_thousands_of_styles_based_on_each_other_are_read_in_time() -> None:
    styles = (f'<style styleId="{n}"><basedOn val="{n + 1}"/></style>' for n in range(10_000))
    paragraph = f'<p><pPr><pStyle val="0"/></pPr>{run("Phí")}</p>'
    with processor_limit():
        assert values(word(paragraph * 200, styles="".join(styles))) == [("Phí",)] * 200


def test_a_list_of_thousands_of_levels_is_read_in_time_and_has_short_labels() -> None:
    levels = f'<lvl ilvl="0"><lvlText val="{"%1" * 5000}"/></lvl>'
    levels += "".join(f'<lvl ilvl="{n}"/>' for n in range(1, 20_000))
    numbering = f'<abstractNum abstractNumId="1">{levels}</abstractNum>'
    numbering += '<num numId="1"><abstractNumId val="1"/></num>'
    with processor_limit():
        rows = values(word('<p><pPr><numPr><numId val="1"/></numPr></pPr></p>' * 900, numbering))
    assert len(rows) == 900
    assert all(len(label) < 300 for (label,) in rows)
