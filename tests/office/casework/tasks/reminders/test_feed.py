"""The calendar at a secret address."""

import re

from hub.auth import accounts
from office.casework.tasks import extensions
from office.casework.tasks.reminders.feed import PATH
from office.casework.tasks.reminders.tables import feeds
from office.kit.rights.tables import post
from tests.hub.auth.hall import SON, THE_HUB
from tests.office.casework.tasks.workshop import DAY, Workshop


def subscribe(who) -> str:
    who.open(PATH)
    who.follow(who.fill_in(PATH))
    return re.findall(r'value="[^"]*(/calendar/[^"]+)"', who.page)[0]


def test_it_has_what_the_person_may_see_just_now(shop: Workshop) -> None:
    own = shop.give("Kè; đê\r\nEND:VEVENT")
    shop.give("Của sở khác", lead=shop.roads)
    shop.judge(shop.report(shop.give("Đã xong")))
    house, phone, later = shop.house, shop.house.guest(), shop.today + 50 * DAY
    address, clerks = subscribe(shop.official()), subscribe(house.clerk)
    with shop.change() as tx:
        extensions.decide(tx, extensions.ask(tx, own, later, "Mưa"), later)
    answer = phone.open(address)
    lines = answer.text.splitlines()
    assert answer.headers["content-type"].startswith("text/calendar")
    assert lines.count("END:VEVENT") == 1
    assert {f"DTSTART;VALUE=DATE:{later:%Y%m%d}", "SEQUENCE:1"} <= set(lines)
    assert "SUMMARY:Hạn NV-0001: Kè\\; đê END:VEVENT" in lines
    assert f"/office/work/{own}" in answer.text
    assert phone.open(clerks).text.count("BEGIN:VEVENT") == 2
    assert house.clerk.open(f"{PATH}/ics").text.count("/office/tasks/") == 4
    with shop.change() as tx:
        tx.update(post, 1, last_day=shop.today - DAY)
    assert "VEVENT" not in phone.open(address).text
    accounts.set_closed(house.doors, SON, True, THE_HUB, house.now)
    assert phone.open(address).status_code == 404


def test_a_revoked_address_stays_closed_and_none_is_stored(shop: Workshop) -> None:
    son, phone = shop.official(), shop.house.guest()
    first = subscribe(son)
    with shop.house.office.connect() as connection:
        assert first.split("/")[2] not in str(connection.execute(feeds.select()).all())
    son.follow(son.fill_in(f"{PATH}?revoke"))
    assert phone.open(first).status_code == 404
    second = subscribe(son)
    assert [phone.open(it).status_code for it in (first, second)] == [404, 200]
