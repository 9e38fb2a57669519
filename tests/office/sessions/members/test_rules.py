"""The roster, the days of reminders, and pasted addresses."""

from datetime import date, datetime

import pytest
from msgspec.structs import replace

from office.council.deadlines.calculator import Deadlines
from office.sessions.members.rules import Delegate, is_heading, owner_of, reminder_due, roster_of
from tests.hub.meeting.sentences import Sitting85
from tests.office.sessions.members.council import council

WORKS = Deadlines(None).works


def test_the_roster_holds_delegates_only_and_tells_namesakes_apart():
    meeting = Sitting85(council()).meeting
    twin = replace(meeting.people["A5"], name="Nguyễn Văn A4")
    roster = roster_of(replace(meeting, people={**meeting.people, "A5": twin}))
    assert [one.leads for one in roster] == [True] * 3 + [False] * 3
    labels = [one.label for one in roster[3:]]
    assert labels == ["Nguyễn Văn A4 (Tổ 4)", "Nguyễn Văn A4 (Tổ 5)", "Nguyễn Văn A6, Tổ 6"]


@pytest.mark.parametrize(
    ("last", "now", "due"),
    [
        (1, "16T09", False),
        (1, "17T06", False),  # not at night
        (1, "17T07", True),
        (17, "17T08", False),
        (1, "18T09", True),  # the server was off on the 17th
        (17, "18T09", False),
        (18, "19T09", True),
        (1, "21T09", False),
    ],
)
def test_reminders_come_three_days_and_one_day_before_the_twentieth(last, now, due):
    moment = datetime.fromisoformat(f"2026-11-{now}")
    assert reminder_due(date(2026, 11, 20), (3, 1), date(2026, 11, last), moment, WORKS) is due


@pytest.mark.parametrize(("day", "due"), [(12, False), (13, True), (14, False), (15, False)])
def test_the_reminder_for_a_monday_comes_on_friday(day, due):
    moment = datetime.fromisoformat(f"2026-11-{day}T09")
    assert reminder_due(date(2026, 11, 16), (1,), date(2026, 11, 1), moment, WORKS) is due


@pytest.mark.parametrize(
    ("line", "owner"),
    [
        ("1\tLÊ THỊ HOÀ\tTổ 2\th@x.vn", "2"),  # the running number is not a code
        ("le thi hoa <h@x.vn>", "2"),
        ("3\t Ba\u0300 Lê Thị Hòa\th@x.vn", "2"),
        ("Đ/c Trần Ba, h@x.vn", "1"),
        ("hg7; h@x.vn", "HG7"),
        ("Võ An\tHG8\th@x.vn", "HG8"),
        ("Võ An, h@x.vn", None),
        ("1\tNgười Lạ\th@x.vn", None),
    ],
)
def test_a_pasted_line_belongs_to_one_delegate_or_to_none(line, owner):
    names = {"1": "Trần Ba", "2": "Lê Thị Hòa", "HG7": "Võ An", "HG8": "Võ An"}
    found = owner_of(line, [Delegate(id=id, name=name, listed=name) for id, name in names.items()])
    assert (found and found.id) == owner


def test_a_pasted_line_that_names_the_columns_is_a_heading():
    lines = ["Họ tên\tEmail", "Lê Thị Hoa\temail@example.test", "Lê Thị Hoa\t"]
    assert [is_heading(line) for line in lines] == [True, False, False]
