"""The Office hears of what waits for a giver who is suspended or has no password."""

import pytest

from office.casework.tasks import extensions
from office.casework.tasks.tables import tasks
from office.kit.rights.tables import suspension
from tests.hub.auth.hall import HA, SON
from tests.office.casework.tasks.workshop import DAY, Workshop


@pytest.mark.slow
def test_a_request_for_time_waits_on_the_offices_today_while_its_giver_is_suspended(backoffice):
    def waits() -> bool:
        return f'href="/office/tasks/{task}"' in backoffice.clerk.open("/office").text

    shop = Workshop(backoffice)
    group, task = shop.found("Tổ 1", HA, "group"), shop.give()
    with shop.change(SON) as tx:
        tx.update(tasks, task, owner=HA, owner_unit=group.unit)
        extensions.ask(tx, task, shop.today + 60 * DAY, "Thiếu người")
    assert not waits()
    with shop.change() as tx:
        days = {"first_day": shop.today - 9 * DAY, "paper": "12", "end_paper": ""}
        suspended = tx.insert(suspension, person=HA, **days)
    assert waits()
    with shop.change() as tx:
        tx.update(suspension, suspended, last_day=shop.today - DAY, end_paper="13")
    assert not waits()


@pytest.mark.slow
def test_today_names_a_giver_until_they_have_a_password(backoffice):
    def is_named() -> bool:
        backoffice.clerk.open("/office")
        return "1 nhiệm vụ chờ Nguyễn Minh Kim Hà quyết định" in backoffice.clerk.text()

    shop = Workshop(backoffice)
    committee, task = shop.found("Ban Pháp chế", HA, "committee"), shop.give()
    with shop.change(SON) as tx:
        tx.update(tasks, task, owner=HA, owner_unit=committee.unit)
    assert not is_named()
    with shop.change(SON) as tx:
        extensions.ask(tx, task, shop.today + 60 * DAY, "Thiếu người")
    assert is_named()
    backoffice.staff(HA)
    assert not is_named()
