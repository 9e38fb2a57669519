"""A council enters its own limits and days, and a session takes the calendar's."""

from datetime import date

import pytest

from hub.clock import localtime, machine_time
from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.room import compare
from office.council.deadlines.rules import DAY
from office.council.deadlines.tables import days, rules
from tests.office.secretariat import Secretariat

LIMITS, CALENDAR, UNDO = (f"/office/deadlines{it}" for it in ("", "/calendar", "/undo?undo"))


@pytest.mark.both_databases
def test_a_rule_follows_the_last_and_can_be_taken_back(backoffice):
    clerk, new = backoffice.clerk, f"{LIMITS}/new"
    clerk.open(f"{new}?code=petition_local")
    assert clerk.fill_in(new, days="0", basis="QĐ 7").status_code == 400
    clerk.fill_in(new, days="25")
    clerk.fill_in(new, days="20", unit="working")
    clerk.follow(clerk.fill_in(new, days="15", first_day="1/1/2027"))
    said = clerk.text()
    assert "20 ngày làm việc QĐ 7 30/11/2026 Đang áp dụng" in said
    assert "15 ngày QĐ 7 01/01/2027 Sắp áp dụng" in said
    assert "25 ngày QĐ 7 30/11/2026 Đã thay thế" in said
    assert "khoản 1 Điều 50 20/02/2025 Áp dụng trước đây" in said
    clerk.follow(clerk.fill_in(UNDO))
    assert backoffice.rows(rules, "days") == [(25,), (20,)]


@pytest.mark.slow
def test_the_calendar_shows_swapped_days_and_takes_a_councils_own(backoffice):
    clerk, new = backoffice.clerk, f"{CALENDAR}/new"
    clerk.open(f"{LIMITS}?year=x")
    assert "Thứ Bảy 22/8 · Làm việc" in clerk.text()
    assert "chưa biết lịch hoán đổi" not in clerk.text()
    clerk.open(new)
    assert clerk.fill_in(new, first_day="2/3/2099", last_day="2/5/2099", note="Lũ").is_client_error
    clerk.fill_in(new, last_day="4/3/2099")
    clerk.follow(clerk.fill_in(new, last_day="", kind="works"))
    assert "chưa biết lịch hoán đổi ngày nghỉ năm 2099" in clerk.text()
    assert backoffice.rows(days, "works") == [(True,), (False,), (False,)]
    clerk.follow(clerk.fill_in(f"{CALENDAR}/drop?2"))
    assert len(backoffice.rows(days, "id")) == 2
    assert "year=2099" in clerk.follow(clerk.fill_in(UNDO))
    with backoffice.office.connect() as connection:
        deadlines = Deadlines(connection)
    assert not deadlines.works(date(2099, 3, 3))
    room = compare(deadlines.works, "09-02 2026-09-03", date(2026, 8, 1))
    assert room.missing.startswith("2026-08-31 2026-09-01 2026-11-24")
    assert (room.extra, room.worked) == ("2026-09-03", "2026-08-22")


def test_a_session_says_how_it_differs_and_takes_the_calendars_days(office: Secretariat) -> None:
    clerk, settings = office.opens().visitor("C1"), "/office/bodies/council"
    today = localtime(machine_time()).date()
    week = {"first_day": f"{today + 20 * DAY}", "last_day": f"{today + 26 * DAY}", "note": "Lũ"}
    clerk.open(f"{CALENDAR}/new")
    clerk.fill_in(f"{CALENDAR}/new", **week)
    for page in (LIMITS, settings):
        assert f'href="{settings}?calendar#days_off"' in clerk.open(page).text
    clerk.open(f"{settings}?calendar")
    assert clerk.fill_in(f"{settings}/settings/change").status_code == 303
    for page in (LIMITS, settings):
        assert "?calendar" not in clerk.open(page).text
