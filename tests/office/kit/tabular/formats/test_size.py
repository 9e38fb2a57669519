"""Empty rows cost next to nothing, and what would swell is refused with its limit."""

import re
from pathlib import Path

import pytest

from office.kit.tabular import limits
from office.kit.tabular.formats import open_file
from office.kit.tabular.formats.xlsx import without_empty_rows
from office.kit.tabular.grid import Area
from office.kit.tabular.messages import format_problem
from office.kit.tabular.problems import Unreadable
from tests.office.kit.tabular.formats.made import ods, package, refusal, values, with_rows

FIRST = '<row r="1"><c r="A1"><v>1</v></c><c r="B1"/></row>'
LAST = '<row r="1048576"><c r="XFD1048576"><v>2</v></c></row>'
REPEATED = (
    '<table-row number-rows-repeated="{}">'
    '<table-cell number-columns-repeated="{}">{}</table-cell></table-row>'
)


def merged(area: str) -> str:
    return f'<mergeCells><mergeCell ref="{area}"/></mergeCells>'


def assert_names(limit: int, data: bytes) -> None:
    with pytest.raises(Unreadable) as refused:
        open_file(data)
    for language in ("vi", "en"):
        assert f" {limit} " in re.sub("[.,]", "", format_problem(refused.value.problem, language))


def test_bordered_empty_rows_never_reach_the_parser() -> None:
    empty = "".join(f'<row r="{row}"><c s="1"/><c s="1"></c></row>' for row in range(2, 45_002))
    xml = f"<sheetData>{FIRST}{empty}{LAST}{empty}</sheetData>"
    assert without_empty_rows(xml.encode()) == xml.replace(empty, "").encode()


def test_empty_rows_do_not_count_as_content() -> None:
    empty = "<row>" + '<c s="1"/>' * 60 + "</row>"
    assert len(empty) * 45_000 > limits.CONTENT_LIMIT
    assert values(with_rows(FIRST + empty * 45_000)) == [(1,)]


def test_a_million_repeated_empty_rows_are_stepped_over() -> None:
    (grid,) = open_file(ods(REPEATED.format(10**6, 16_384, "") + REPEATED.format(2, 2, "<p>x</p>")))
    assert {row.number: row.values for row in grid.rows} == dict.fromkeys(
        (1_000_001, 1_000_002), ("x", "x")
    )


def test_one_cell_far_away_keeps_its_place() -> None:
    _, last = open_file(with_rows(FIRST + LAST))[0].rows
    assert (last.number, last.values[16_383]) == (1_048_576, 2)


def test_a_whole_column_far_away_is_moved_in_rather_than_refused() -> None:
    row = '<row><c><v>1</v></c><c r="XFD1"><v>2</v></c></row>'
    assert values(with_rows(row * 1000)) == [(1, None, 2)] * 1000


def test_merged_columns_end_with_the_content() -> None:
    assert open_file(with_rows(FIRST, merged("$A:$C")))[0].merged == (Area(1, 0, 1, 2),)
    assert open_file(with_rows(FIRST, merged("A2:XFD1048576")))[0].merged == ()


@pytest.mark.parametrize("area", ["A1:XFD1048576", "A:XFD", "1:99"])
def test_huge_merged_areas_are_refused(area: str) -> None:
    assert_names(limits.MERGED_LIMIT, with_rows(FIRST + LAST, merged(area)))


@pytest.mark.slow
def test_what_would_swell_is_refused_with_its_limit() -> None:
    assert_names(limits.FILE_LIMIT // limits.MB, b"a" * (limits.FILE_LIMIT + 1))
    assert_names(limits.CELLS_LIMIT, ods(REPEATED.format(10**6, 16_384, "<p>x</p>")))
    assert_names(limits.PARTS_LIMIT, package({str(n): "" for n in range(limits.PARTS_LIMIT + 1)}))
    for limit in (limits.CONTENT_LIMIT, limits.INFLATED_LIMIT):
        assert_names(limit // limits.MB, package({"xl/workbook.xml": bytes(limit + 1)}))
    assert refusal(ods(REPEATED.format(1, 1, '<p><s c="9999999999"/></p>'))) == "too_much_content"


def test_the_docs_name_every_limit_as_the_code_has_it() -> None:
    page = (Path(__file__).parents[5] / "docs/office/file-formats.md").read_text(encoding="utf-8")
    documented = {
        name: int(number.replace(",", "")) * (limits.MB if unit else 1)
        for name, number, unit in re.findall(r"\| `(\w+_LIMIT)` \| ([\d,]+)( MB)?", page)
    }
    assert documented == {
        name: limit for name, limit in vars(limits).items() if name.endswith("_LIMIT")
    }
