"""The step of a supervision, its lateness, its bar, and the shape of its papers."""

from datetime import date

import pytest

from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.rules import last_day_before
from office.oversight.supervision.progress import StatusText
from office.oversight.supervision.rules import SupervisionStatus, Tally, share_of_year
from office.oversight.supervision.tables import Supervision
from office.text.official.document import Paragraph, Picture, Style, Table
from office.text.official.prose import blocks_of, demands_in, words_of

TODAY, FIRST, LAST = date(2027, 7, 30), date(2027, 6, 1), date(2027, 11, 30)
NOTICED = {"notice": date(2027, 5, 20)}
CONCLUDED = {"conclusion": date(2027, 7, 28)}


def standing(report_due=None, closed_on=None, **more) -> SupervisionStatus:
    row = {"id": 1, "first_day": FIRST, "last_day": LAST}
    row |= {"report_due": report_due, "closed_on": closed_on}
    usual = {"people": 3, "issued": NOTICED, "notice_by": date(2027, 8, 25)}
    supervision = Supervision.from_mapping(dict.fromkeys(Supervision.__struct_fields__) | row)
    return SupervisionStatus(supervision=supervision, today=TODAY, **usual | more)


@pytest.mark.parametrize(
    ("facts", "step", "phrase"),
    [
        ({"people": 0, "issued": {}}, "delegation", "Thông báo trước 25/8"),
        ({"issued": {}, "notice_by": date(2027, 7, 29)}, "notice", "Thông báo chậm 1 ngày"),
        ({"issued": {}, "signing": {"notice"}}, "notice", "Thông báo chờ ký, cấp số"),
        (
            {"answers": Tally(13, 15, 2), "visits": Tally(0, 9, 9)},
            "outline",
            "13 trong 15 cơ quan đã nộp báo cáo",
        ),
        (
            {"answers": Tally(13, 15, 2), "visits": Tally(4, 9, 5)},
            "visits",
            "Khảo sát 4 trong 9 nơi",
        ),
        ({"answers": Tally(13, 15, 2, 2), "report_due": TODAY}, "report", "Báo cáo trước 30/7"),
        ({"signing": {"plan", "conclusion"}}, "report", "Kết luận chờ ký, cấp số"),
        ({"report_due": date(2027, 7, 18)}, "report", "Báo cáo chậm 12 ngày"),
        ({"issued": {"report": TODAY}}, "conclusion", "Kết luận trước 30/11"),
        ({"issued": CONCLUDED}, "tasks", "Kết luận đã ký, chưa nhiệm vụ nào được giao"),
        (
            {"issued": CONCLUDED, "tasks": Tally(9, 11, 2, 1)},
            "tasks",
            "9 trong 11 nhiệm vụ hoàn thành, 1 nhiệm vụ quá hạn",
        ),
        (
            {"closed_on": TODAY, "tasks": Tally(9, 11)},
            "closed",
            "Đã xong, 9 trong 11 nhiệm vụ hoàn thành",
        ),
    ],
)
def test_a_supervision_says_how_far_it_is(facts, step, phrase):
    found = standing(**facts)
    assert (found.step, StatusText("vi", found).phrase) == (step, phrase)


def test_the_bar_is_full_only_as_far_as_something_has_happened():
    assert standing().bar == (FIRST, TODAY, LAST)
    assert standing(issued={}).bar == (FIRST, FIRST, LAST)
    assert standing(issued=CONCLUDED).bar == (FIRST, *[date(2027, 7, 28)] * 2)
    assert [standing(issued=it).running for it in ({}, NOTICED, CONCLUDED)] == [False, True, False]
    days = date(2026, 3, 1), date(2027, 6, 30), date(2028, 1, 5)
    assert [share_of_year(it, 2027) for it in days] == [0, 50, 100]


def test_notice_is_counted_back_to_a_working_day():
    deadlines = Deadlines(None)
    assert deadlines.before("supervision_notice", date(2026, 9, 9)).day == date(2026, 8, 28)
    assert deadlines.before("supervision_notice", date(2026, 9, 13)).day == date(2026, 9, 3)
    found = last_day_before(date(2026, 9, 9), 5, working=True, works=deadlines.works)
    assert found == date(2026, 8, 28)


def test_lines_become_parts_and_tables_and_back():
    words = "Căn cứ luật;\nI. Kết quả\nXã | Hộ\nƯu Lộc | 42\nII. ĐỀ XUẤT, KIẾN NGHỊ\n1. Sửa | xây."
    blocks = blocks_of(words)
    assert blocks[:2] == (
        Paragraph("Căn cứ luật;", Style.BASIS),
        Paragraph("I. Kết quả", Style.PART),
    )
    assert blocks[2] == Table(("Xã", "Hộ"), (("Ưu Lộc", "42"),))
    assert words_of([*blocks, Picture(b"", "")]) == words
    assert demands_in(f"{words}\nIII. TỔ CHỨC THỰC HIỆN\nBáo cáo.") == "1. Sửa | xây."
    assert demands_in("Giao Sở Y tế.") == "Giao Sở Y tế."
