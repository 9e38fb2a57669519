"""Somebody enters an absence; the deputy takes over and those who give tasks are warned."""

from datetime import date

import pytest

from hub.auth.service import Door
from office.casework.tasks.reminders.absence import absence_warning
from office.casework.tasks.reminders.absence_views import PATH
from office.kit.rights.tables import absences, deputy, post
from office.kit.tabular.cells import format_value
from tests.hub.auth.hall import HA, SON
from tests.office.casework.tasks.workshop import DAY, Workshop

pytestmark = pytest.mark.slow


def employ(shop: Workshop, person: str) -> None:
    with shop.change() as tx:
        held = {"rank": "member", "title": "Chuyên viên", "first_day": date(2020, 1, 1)}
        tx.insert(post, unit=shop.health.unit, person=person, **held)


def away(shop: Workshop, who, first: int, last: int, **more: str):
    who.open(PATH)
    days = {"first_day": shop.today + first * DAY, "last_day": shop.today + last * DAY}
    return who.fill_in(PATH, **{name: format_value(day) for name, day in days.items()}, **more)


def warned(shop: Workshop, person: str, days: int) -> str:
    with shop.house.office.connect() as connection:
        return absence_warning(connection, "vi", shop.health.unit, person, shop.today + days * DAY)


def test_the_deputy_is_told_and_the_giver_warned_until_it_is_removed(shop: Workshop) -> None:
    employ(shop, HA)
    son, clerk = shop.official(), shop.house.clerk
    son.follow(away(shop, son, 0, 5, deputy=HA))
    shop.give(days=5, person=SON)
    shop.give("Không trùng", days=6, person=SON)
    assert shop.notices(HA).count("given") == 2
    assert "Nguyễn Minh Kim Hà làm thay" in warned(shop, SON, 5)
    assert warned(shop, SON, 6) == warned(shop, HA, 5) == warned(shop, "", 5) == ""
    assert "1 nhiệm vụ đến hạn lúc tôi vắng" in son.open("/office").text
    assert "1 nhiệm vụ tôi giao đến hạn" in clerk.open("/office").text
    assert "Bố trí &lt;b&gt;bác sĩ" in clerk.open(PATH).text
    assert "Không trùng" not in clerk.page

    ha = shop.house.signed_in(HA, Door.DESK)
    assert "Cao Đình Quốc Sơn" in ha.open(PATH).text
    assert ha.fill_in(PATH, remove="1").status_code == 404
    son.open(PATH)
    son.follow(son.fill_in(f"{PATH}?remove=1"))
    assert shop.house.rows(deputy, "id") == shop.house.rows(absences, "id") == []
    son.follow(son.fill_in(f"{PATH}?undo"))
    assert shop.house.rows(deputy, "person") == [(HA,)]
    with shop.change() as tx:
        tx.delete(deputy, 1)
    assert "chưa có người làm thay" in warned(shop, SON, 5)


def test_a_body_is_missed_without_its_head_or_all_its_people(shop: Workshop) -> None:
    employ(shop, HA)
    son, ha = shop.official(), shop.house.signed_in(HA, Door.DESK)
    away(shop, son, 2, 5)
    for days, more, why in (
        ((5, 7), {}, "Trùng với"),
        ((9, 8), {}, "trước ngày bắt đầu"),
        ((-9, -8), {}, "đã qua"),
        ((9, 400), {}, "một năm"),
        ((9, 10), {"deputy": "admin"}, "trong danh sách"),
    ):
        assert why in away(shop, son, *days, **more).text
    ha.follow(away(shop, ha, 5, 6, deputy=SON))
    assert "Người làm thay cũng vắng" in ha.page
    assert "hôm đó cũng vắng" in warned(shop, HA, 5)
    assert "hôm đó cũng vắng" not in warned(shop, HA, 6)
    assert (warned(shop, "", 4), warned(shop, "", 5).count("rơi vào lúc")) == ("", 2)
    with shop.change() as tx:
        tx.update(post, 1, rank="head")
    assert "Sơn vắng" in warned(shop, "", 4)
    shop.give(days=4)
    assert "1 nhiệm vụ đến hạn lúc tôi vắng" in son.open("/office").text
    assert "lúc tôi vắng" not in ha.open("/office").text
