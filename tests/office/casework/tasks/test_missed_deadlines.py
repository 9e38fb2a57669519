"""No step takes a missed deadline out of a body's figures, unless the task was an error."""

import pytest
from sqlalchemy import select

from hub.auth import service
from office.casework.tasks import extensions as task_extensions
from office.casework.tasks import operations, store
from office.casework.tasks.mergers import on_unit_merged
from office.casework.tasks.tables import extensions, reports
from office.kit.rights.tables import unit
from tests.office.casework.tasks.detail.helpers import ONE, fill
from tests.office.casework.tasks.missed_deadlines_helpers import figures
from tests.office.casework.tasks.workshop import DAY

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _within_one_month(shop):
    """The centre judges a month that is over by who led then, and the sheet by who leads now."""
    if shop.today.day == 1:
        shop.house.now += service.DAY
        shop.today += DAY


@pytest.mark.parametrize("step", ["withdraw", "reassign"])
def test_only_a_stated_error_clears_the_record(shop, step):
    shop.give(days=-1)
    clerk = shop.house.clerk
    typed = {"remark": "Thôi"} if step == "withdraw" else {"lead": str(shop.roads.unit)}
    assert fill(clerk, step, **typed) == 303
    assert "Đã thu hồi nhiệm vụ" not in clerk.text()
    assert figures(shop, shop.health) == (0, 1)
    clerk.follow(clerk.send(f"{ONE}/undo"))
    assert figures(shop, shop.health) == (0, 1)
    assert fill(clerk, step, **typed, missed="in_error") == 303
    assert figures(shop, shop.health) == (0, 0)
    assert "Giao nhầm: " in clerk.text()


def test_the_first_deadline_decides_unless_a_timely_report_is_unread(shop):
    due_today, extended, timely, late = (shop.give(days=days) for days in (0, -1, -1, -1))
    report = shop.report(timely)
    shop.report(late)
    with shop.change() as tx:
        store.amend(tx, extended, due=shop.today + DAY)
        tx.update(reports, report, day=shop.today - DAY)
        ends = [operations.cancel(tx, it, "Thôi") for it in (due_today, extended, timely, late)]
    assert ends == ["withdrawn", "not_implemented", "withdrawn", "not_implemented"]


def test_a_task_that_comes_back_counts_once(shop):
    task = shop.give(days=-1)
    for lead in (shop.roads, shop.health):
        with shop.change() as tx:
            operations.reassign(tx, task, lead)
        assert figures(shop, shop.health) == (0, 1)
        assert f'href="{ONE}"' in shop.house.clerk.open("/office/tasks/2").text
    assert figures(shop, shop.roads) == (0, 0)


def test_an_heir_takes_over_the_delay(shop):
    shop.give(days=-1)
    with shop.change() as tx:
        on_unit_merged(tx, *tx.connection.execute(select(unit).order_by(unit.c.id)).all())
    assert figures(shop, shop.roads) == (0, 1)


def test_reopening_leaves_a_former_leads_request_lapsed(shop):
    task = shop.give()
    with shop.change() as tx:
        task_extensions.ask(tx, task, shop.today + 40 * DAY, "Thiếu người")
        operations.reassign(tx, task, shop.roads)
    for step in (operations.cancel, operations.reopen):
        with shop.change() as tx:
            step(tx, task, "Xét lại")
    assert shop.house.rows(extensions, "state") == [("lapsed",)]
