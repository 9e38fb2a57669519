"""What a Word file changes of the record is found, however its lines were moved or reworded."""

import pytest

from office.official.prose import blocks_of
from office.paperwork.figures import find_differences

COUNT = "Có 3 phiếu tán thành, 2 phiếu không tán thành vào ngày 05/01/2027."
TABLE = "Thành viên | Ý kiến\nHồ Văn An | Tán thành"


def found(uploaded, facts=f"{COUNT}\n{TABLE}", text=""):
    differences = find_differences(facts, text, blocks_of(uploaded))
    return [(it.recorded[:10], it.in_figures) for it in differences]


def test_moved_and_added_lines_and_the_closing_sign_are_no_difference():
    assert found(f"{TABLE}\nThêm 7 ý.\n{COUNT}/.") == []


@pytest.mark.parametrize(
    ("line", "in_figures"),
    [
        ("Có 4 phiếu tán thành, 2 phiếu không tán thành vào ngày 05/01/2027.", True),
        ("Có 2 phiếu tán thành, 3 phiếu không tán thành vào ngày 05/01/2027.", True),
        ("Có 33 phiếu tán thành, 2 phiếu không tán thành vào ngày 05/01/2027.", True),
        ("Có 3 phiếu tán thành, 2 phiếu không tán thành vào ngày 06/01/2027.", True),
        ("Một câu khác hẳn, với 3, 2 và 05/01/2027.", True),
        ("", True),
        ("Kết quả: có 03 phiếu tán thành và 02 phiếu không tán thành, ngày 5/1/2027.", False),
    ],
)
def test_a_changed_line_says_whether_its_figures_hold(line, in_figures):
    assert found(f"{line}\n{TABLE}") == [("Có 3 phiếu", in_figures)]


def test_a_changed_vote_is_shown_although_it_has_no_figure():
    assert found(f"{COUNT}\n{TABLE.replace('Tán', 'Không tán')}") == [("Hồ Văn An ", False)]


def test_the_editable_text_may_be_reworded_and_renumbered_but_keeps_its_figures():
    text = "1. Giao Văn phòng theo dõi.\n2. Gửi báo cáo trước ngày 10/02/2027, mức 1.050 đồng."
    reworded = "1. Gửi báo cáo chậm nhất ngày 10/02/2027, mức 1.050 đồng."
    assert found(reworded, "", text) == []
    assert found(reworded.replace("1.050", "1.50"), "", text) == [("2. Gửi báo", True)]
