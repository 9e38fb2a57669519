"""A programme after its changes, its days, and subjects that are alike."""

from datetime import date

import pytest

from office.oversight.supervision.year import rules
from office.oversight.supervision.year.rules import Period
from office.oversight.supervision.year.tables import ProgrammeProposal

MARCH, MAY = date(2027, 3, 1), date(2027, 5, 1)


def proposal(id, number, action="add", target=None, day=MARCH):
    days = {"first_day": day, "last_day": day}
    values = {"id": id, "round": number, "action": action, "target": target, "reason": "Bão"} | days
    return ProgrammeProposal.from_mapping(
        dict.fromkeys(ProgrammeProposal.__struct_fields__) | values
    )


def test_only_adopted_rounds_count():
    rows = [proposal(1, 0), proposal(2, 0), proposal(3, None)]
    rows += [proposal(4, 1, "move", 1, MAY), proposal(5, 2, "drop", 2)]

    def lines(*adopted):
        found = rules.activities_of(rows, adopted)
        return {id: (line.first_day, line.dropped) for id, line in found.items()}

    assert lines(0) == {1: (MARCH, ""), 2: (MARCH, "")}
    assert lines(0, 1, 2) == {1: (MAY, ""), 2: (MARCH, "Bão")}
    assert lines(1, 2) == {}
    assert [rules.open_round(adopted) for adopted in ((), (0, 1), (1,))] == [0, 2, 0]


def test_months_and_sessions():
    assert rules.month_of(2027, 13) == (date(2028, 1, 1), date(2028, 1, 31))
    assert rules.months_before(date(2028, 2, 29), 24) == date(2026, 2, 28)
    assert rules.coincide(Period(MARCH, MAY), Period(MAY, MAY))
    assert not rules.coincide(rules.year_of(2026), Period(MARCH, MAY))
    openings = [date(2026, 7, 8), date(2026, 12, 9), date(2027, 7, 7), date(2028, 7, 5)]
    assert rules.adopting_session(openings, 2027) == date(2026, 12, 9)
    assert rules.adopting_session(openings, 2028) is None
    assert rules.reporting_session(openings, 2025) == date(2026, 7, 8)


USUAL = "Việc thực hiện chính sách, pháp luật về {} trên địa bàn tỉnh giai đoạn 2021-2025"


# The pairs are model-labelled.
@pytest.mark.parametrize(
    ("first", "other", "same"),
    [
        (USUAL.format("bảo vệ môi trường"), "Công tác bảo vệ môi trường", True),
        (USUAL.format("đào tạo nghề"), "DAO TAO NGHE cho lao dong nong thon", True),
        (
            "Quản lý đất công dôi dư sau sắp xếp",
            "Quản lý, sử dụng đất công sau sắp xếp đơn vị hành chính",
            True,
        ),
        ("Cấp nước sạch nông thôn", "Các công trình nước sạch ở nông thôn", True),
        (USUAL.format("bảo vệ môi trường"), USUAL.format("bảo vệ trẻ em"), False),
        (USUAL.format("giáo dục mầm non"), USUAL.format("an toàn thực phẩm"), False),
        ("Quản lý, sử dụng đất công", "Quản lý, sử dụng vốn đầu tư công", False),
        ("Cấp nước sạch nông thôn", "Đường giao thông nông thôn", False),
        ("Giám sát", "Giám sát", False),
    ],
)
def test_a_subject_is_compared_without_its_usual_words(first, other, same):
    assert rules.same_topic(first, other) is same
