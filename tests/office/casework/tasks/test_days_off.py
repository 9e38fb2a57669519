"""A deadline on a day off has a note wherever it is set, asked for or read."""

from datetime import date

import pytest

from office.casework.tasks import extensions
from office.council.deadlines.days_off import day_off_note
from office.council.deadlines.tables import days
from office.kit.derived_columns import empty_text_values
from tests.office.casework.tasks.giving.helpers import edit, instruct

TET, NOTE = date(2050, 1, 25), "25/01/2050 rơi vào ngày nghỉ (Mùng ba Tết"


def test_holidays_weekends_and_the_days_of_the_office(shop):
    def note(day):
        return day_off_note(shop.house.office, "vi", date(2027, 2, day))

    assert "(Mùng ba Tết Nguyên Đán). Ngày làm việc liền trước là 03/02/2027" in note(8)
    assert "(Thứ Bảy)" in note(20)
    assert "sát Tết" in day_off_note(shop.house.office, "vi", date(2050, 1, 20))
    assert note(11) == note(16) == ""
    with shop.change() as tx:
        for day, works in ((16, False), (20, True)):
            tx.insert(days, **empty_text_values(days) | {"day": date(2027, 2, day), "works": works})
        tx.insert(days, day=TET, works=False, note="")
    assert "theo lịch của cơ quan" in note(16)
    assert note(20) == day_off_note(shop.house.office, "vi", date(2050, 1, 20)) == ""


@pytest.mark.slow
def test_giving_correcting_and_extending(shop):
    clerk, official = shop.house.clerk, shop.official()

    def noted(visitor, path):
        assert visitor.open(path).status_code == 200
        return NOTE in visitor.text()

    address = instruct(clerk, "Sở Y tế sửa trạm trước ngày 25/1/2050.")
    assert NOTE in clerk.text()
    assert noted(clerk, edit(clerk, address, "Sửa trạm"))
    given, extended = shop.give(due=TET), shop.give()
    redate = f"/office/tasks/{extended}/decide/redate"
    assert not noted(clerk, redate)
    clerk.fill_in(redate, due="25/1/2050", check="1")
    assert NOTE in clerk.text()
    with shop.change() as tx:
        extensions.ask(tx, extended, TET, "Thiếu vốn.")
    for task in (given, extended):
        assert noted(clerk, f"/office/tasks/{task}")
        assert noted(official, f"/office/work/{task}")
