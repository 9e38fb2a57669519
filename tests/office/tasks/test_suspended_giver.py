"""The Office follows the tasks of a suspended delegate, for as long as the suspension lasts."""

import pytest

from office.kit.rights.tables import suspension
from office.tasks import extensions
from office.tasks.tables import tasks
from tests.hub.auth.hall import HA, SON
from tests.office.tasks.workshop import DAY, Workshop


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
