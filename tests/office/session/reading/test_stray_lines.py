"""An imported programme gains and loses no item without a question."""

import pytest

from tests.office.session.reading.typed import answering, programme

HEAD = "TT|Nội dung|Phút\n"


def titles(reading):
    return [item.title for item in reading.plan.agenda]


def test_the_heading_of_a_later_table_is_no_item():
    reading = programme(
        f"¶BUỔI SÁNG, NGÀY 08/12/2026: Phiên khai mạc\n{HEAD}1|Khai mạc|5\n"
        f"¶BUỔI CHIỀU, NGÀY 08/12/2026 (14:00 - 17:00): Biểu quyết và bế mạc\n{HEAD}"
        "2|Thông qua nghị quyết|5\n3|Bế mạc|5"
    )
    agenda = [(item.order, item.sitting) for item in reading.plan.agenda]
    assert (agenda, reading.review.questions) == ([(1, "B1"), (2, "B2"), (3, "B2")], ())


@pytest.mark.parametrize(
    "typed",
    [
        f"{HEAD}1|Khai mạc|5\n¶Nghe báo cáo của Tòa án\n2|Bế mạc|5",
        f"¶Nghe báo cáo của Tòa án\n{HEAD}1|Khai mạc|5\n2|Bế mạc|5",
        f"{HEAD}1|Khai mạc|5\n2|Bế mạc|5\n|Người lập biểu\n|Nghe báo cáo của Tòa án",
    ],
)
def test_a_line_that_may_be_an_item_is_asked_about(typed):
    reading = programme(typed)
    assert titles(reading) == ["Khai mạc", "Bế mạc"]
    assert "Nghe báo cáo của Tòa án" in titles(programme(typed, answering(reading, "keep")))
