"""A changed cell is named by its row and column, in the comparison and in an item's brief."""

import pytest

from office.home.item_briefs.changes import select_changes
from office.home.item_briefs.paragraphs import read_paragraphs
from office.sessions.documents.compare.summary import diffs_of
from office.sessions.documents.compare.table import name_cells

HEAD = "STT|Cấp học|Phường|Xã miền núi"
ROWS = ("1|Mầm non|120.000|35.000", "2|Tiểu học|90.000|30.000", "3|Trung học|150.000|50.000")


def page(*rows):
    """Print each row's cells side by side."""
    return [
        [
            (word, 400 + 800 * column + 150 * at, 400 + 100 * line, 130, 60)
            for at, word in enumerate(cell.split())
        ]
        for line, row in enumerate(rows)
        for column, cell in enumerate(row.split("|"))
        if cell
    ]


def changes(old, new):
    lines = diffs_of(old, new)
    extract = select_changes(lines, read_paragraphs(old), read_paragraphs(new))
    assert extract.total == len(extract.quotations)
    names = [name for line in lines for name in name_cells("en", line)]
    return names, [(it.fate, *it.lead, it.text) for it in extract.quotations]


@pytest.mark.parametrize("above", ["PHỤ LỤC", "Điều 1. Mức thu như sau:"])
def test_a_changed_amount_has_its_row_and_column(above):
    new = [row.replace("120.000", "110.000") for row in ROWS]
    assert changes([page(above, HEAD, *ROWS)], [page(above, HEAD, *new)]) == (
        ["Row “Mầm non”, column “Phường”"],
        [("changed", "Mầm non", "Phường: 120.000 110.000")],
    )


def test_a_table_keeps_its_head_on_the_next_page_and_an_empty_cell_shifts_nothing():
    old, new = ([page("PHỤ LỤC", HEAD, *ROWS), page(f"4|Nghề||{n}.000")] for n in (20, 25))
    assert changes(old, new)[0] == ["Row “Nghề”, column “Xã miền núi”"]


def test_a_removed_row_is_one_line_of_the_brief():
    old, new = ([page("PHỤ LỤC", HEAD, *rows)] for rows in (ROWS, ROWS[:2]))
    assert changes(old, new)[1] == [
        ("removed", "Trung học", "Cấp học: Trung học\nPhường: 150.000\nXã miền núi: 50.000")
    ]


def test_a_letterhead_and_a_signature_are_no_table():
    old, new = (
        [page("HĐND|CỘNG HÒA XÃ HỘI", f"Số: {n}|ngày {n}", "Xong.", f"Nơi nhận:|Ông {n}")]
        for n in (1, 2)
    )
    assert not any(line.cells for line in diffs_of(old, new))
