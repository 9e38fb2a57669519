"""The days of a series, edited agendas, overlaps and pasted lists."""

from datetime import date, datetime

import pytest

from hub.meeting.kinds import Stage
from hub.meeting.sitting.outline import Outline
from hub.meeting.state.meeting import Item, Sitting
from office.planning.invitations import rules
from office.planning.invitations.forms import MeetingForm
from office.planning.invitations.rules import Holidays, Repeat, name_in_series


@pytest.mark.parametrize(
    ("first", "repeat", "expected"),
    [
        ("2026-12-29", Repeat.WEEKLY, "2027-01-19"),
        ("2026-12-29", Repeat.FORTNIGHTLY, "2027-02-09"),
        ("2026-12-22", Repeat.NTH, "2027-03-23"),
        ("2027-03-30", Repeat.NTH, "2027-06-29"),
        ("2027-05-25", Repeat.LAST, "2027-08-31"),
    ],
)
def test_third_repeat(first: str, repeat: Repeat, expected: str) -> None:
    day = rules.occurrence(date.fromisoformat(first), repeat, 3)
    assert str(day) == expected
    assert rules.steps_between(date.fromisoformat(first), day, repeat) == 3


@pytest.mark.parametrize(
    ("first", "holidays", "expected"),
    [
        (23, Holidays.MOVE, [23, 3, 7]),
        (23, Holidays.SKIP, [23, 7]),
        (23, Holidays.KEEP, [23, 30, 7]),
        (24, Holidays.MOVE, [24, 1, 8]),
    ],
)
def test_holidays(first: int, holidays: Holidays, expected: list[int]) -> None:
    def works(day: date) -> bool:
        return day.isoweekday() < 6 and day.day != 30

    days = rules.series_days(date(2027, 4, first), Repeat.WEEKLY, 3, holidays, works)
    assert [day.day for day in days] == expected


def test_items_keep_their_ids() -> None:
    titles = {"1": "Báo cáo ngân sách", "2": "Nhân sự", "3": "Việc khác"}
    items = [Item(id=key, title=title) for key, title in titles.items()]
    edited = rules.edit_agenda(items, ["Nhân sự", "Đất đai", "Báo cáo ngân sách năm"])
    assert [item.id for item in edited] == ["2", "4", "1"]


def test_a_linked_item_keeps_its_id_under_a_shorter_title_but_not_for_other_business() -> None:
    items = [Item(id="m1", title="Xem xét kiến nghị của đại biểu Hà về văn bản trả lời")]
    assert rules.edit_agenda(items, ["Kiến nghị của bà Hà"], ["m1"])[0].id == "m1"
    assert rules.edit_agenda(items, ["Đất đai"], ["7", "m1"])[0].id == "8"


def test_overlaps() -> None:
    times = [
        {"starts": "2027-01-05T08:00", "ends": "2027-01-05T10:00"},
        {"starts": "2027-01-05T08:00"},
        {"starts": "2027-01-05", "ends": "2027-01-05"},
        {"starts": "2027-01-05", "stage": Stage.CLOSED},
        {},
    ]
    outlines = {
        number: Outline(
            timetable=(Sitting(id="1", title="", **{"starts": "", "ends": ""} | fields),)
        )
        for number, fields in enumerate(times)
    }
    span = map(datetime.fromisoformat, ("2027-01-05T10:00", "2027-01-05T11:00"))
    assert rules.overlapping(outlines, *span) == [1, 2]
    assert rules.same_room("Phòng họp số 01", "phong hop 1")
    assert not rules.same_room("Phòng 1", "Phòng 10")
    assert not rules.same_room("", "")


def test_pasted_lists() -> None:
    pasted = {
        "agenda": "1. Phí;\n\n- Đất\nIII. Rừng\n4\tNước\n2027 và sau đó",
        "outside": "Lê An <An@x.vn>\n2\tVũ Hà\tGiám đốc\tha@x.vn\nĐỗ Tú - Luật sư",
    }
    form = MeetingForm("vi", pasted)
    assert form.agenda.data == ("Phí", "Đất", "Rừng", "Nước", "2027 và sau đó")
    assert form.outside.data == (
        ("Lê An", "", "an@x.vn"),
        ("Vũ Hà", "Giám đốc", "ha@x.vn"),
        ("Đỗ Tú", "Luật sư", ""),
    )


def test_repeated_items_stay_and_keep_their_own_ids() -> None:
    titles = ("Y tế", "Thảo luận", "Xây dựng", "Thảo luận", "Kết luận")
    assert MeetingForm("vi", {"agenda": "\n".join(titles)}).agenda.data == titles
    items = rules.edit_agenda([], titles)

    def ids(*edited: str) -> str:
        return "".join(item.id for item in rules.edit_agenda(items, edited))

    assert ids(*titles, "Thảo luận") == "123456"
    assert ids(*titles[2:]) == "345"
    assert ids(*titles[2:4], *titles[:2]) == "3412"


def test_a_series_gains_and_loses_one_of_two_equal_items() -> None:
    assert rules.merge_titles("xAT", "AT", "ATBT") == list("xATBT")
    assert rules.merge_titles("xATBT", "ATBT", "BT") == list("xBT")
    assert rules.merge_titles("xA", "A", "Ax") == list("xA")


def test_no_guest_is_merged_into_another() -> None:
    def errors(typed: str) -> str:
        form = MeetingForm("vi", {"outside": typed})
        form.validate()
        return "".join(form.outside.errors)

    assert "hai lần" in errors("1. Lê Văn An\n2. Lê Văn An")
    assert "nhiều người" in errors("Ông Lê Văn An, bà Đỗ Thị Hà")
    assert not errors("Lê Văn An, Văn phòng UBND, Hà Nội\nLê Văn An, Luật sư")


@pytest.mark.parametrize(
    ("name", "repeat", "expected"),
    [
        ("Giao ban", Repeat.WEEKLY, "Giao ban"),
        ("Giao ban hằng tháng", Repeat.NTH, "Giao ban tháng 3/2027"),
        ("Phiên họp Tháng 12 năm 2026 của Ban", Repeat.LAST, "Phiên họp tháng 3/2027 của Ban"),
    ],
)
def test_a_monthly_meeting_names_its_month(name: str, repeat: Repeat, expected: str) -> None:
    assert name_in_series(name, repeat, date(2027, 3, 30)) == expected
