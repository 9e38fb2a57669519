"""A procedure's request is one task, which follows the procedure's lead and deadline."""

import pytest

from office.casework.tasks import extensions
from office.casework.tasks.operations import NewTask
from office.casework.tasks.requests import (
    accepted_reports,
    load_requests,
    request_origin,
    request_work,
    withdraw_requests,
)
from office.casework.tasks.tables import reports
from tests.office.casework.tasks.workshop import DAY, Workshop

KEY = "draft:1:file"


@pytest.fixture
def shop(backoffice):
    return Workshop(backoffice)


def ask(shop, days, lead=None):
    new = NewTask(title="Gửi hồ sơ", lead=lead or shop.health, due=shop.today + days * DAY)
    with shop.change() as tx:
        return request_work(tx, request_origin(KEY, "Dự thảo 1", "/office"), new)


def current(shop):
    with shop.house.office.connect() as connection:
        return load_requests(connection, [KEY])[KEY]


def test_it_follows_its_deadline_and_lead_but_keeps_time_that_was_granted(shop):
    task = ask(shop, 10)
    assert ask(shop, 5) == task
    assert shop.read(task, "due", "first_due") == (shop.today + 5 * DAY,) * 2
    with shop.change() as tx:
        later = shop.today + 20 * DAY
        extensions.decide(tx, extensions.ask(tx, task, later, "Chờ số liệu"), later)
    assert ask(shop, 8, shop.roads) == task
    assert shop.read(task, "body", "due", "first_due") == ("Sở Xây dựng", later, later - 12 * DAY)


def test_one_that_was_withdrawn_is_given_again_and_one_that_is_done_is_not(shop):
    first = ask(shop, 10)
    with shop.change() as tx:
        withdraw_requests(tx, [KEY], "Rút dự thảo")
    assert not current(shop).is_open
    second = ask(shop, 10)
    assert second != first
    report = shop.report(second)
    assert current(shop).awaits_acceptance
    shop.judge(report)
    assert ask(shop, 30) == second
    assert current(shop).is_done
    assert current(shop).task.due == shop.today + 10 * DAY


def test_a_change_names_the_reports_that_it_accepted(shop):
    report = shop.report(ask(shop, 10))
    with shop.change() as tx:
        tx.update(reports, report, text="Đã gửi.")
        assert not list(accepted_reports(tx, "draft:"))
        tx.update(reports, report, state="accepted")
        assert [(key, row.id) for key, row in accepted_reports(tx, "draft:")] == [(KEY, report)]
        assert not list(accepted_reports(tx, "review:"))
