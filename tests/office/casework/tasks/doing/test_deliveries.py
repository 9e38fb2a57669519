"""A paper counts as sent to the body whose task carries it, once that body can read it."""

import pytest

from office.casework.tasks.operations import NewTask
from office.casework.tasks.requests import request_origin, request_work
from office.papers.outgoing.reached import names_body
from office.papers.outgoing.tables import deliveries
from tests.hub.auth.hall import SON
from tests.office.casework.tasks.doing.helpers import POWER, deliver, smtp
from tests.office.papers.outgoing.papers import issued

__all__ = ["smtp"]


def ask(shop, *leads):
    recipients = (*(f"Giám đốc {lead.body}" for lead in leads), "Thường trực HĐND")
    with shop.change() as tx:
        paper = issued(tx, "paper", recipients=recipients)
        for lead in leads:
            new = NewTask(title="Báo cáo", lead=lead, due=shop.today)
            request_work(tx, request_origin(lead.body, "Công văn", "/office"), new, paper=paper)


def states(shop):
    return [state for (state,) in shop.house.rows(deliveries, "state")]


@pytest.mark.slow
@pytest.mark.parametrize(("has_password", "state"), [(True, "sent"), (False, "unsent")])
def test_an_account_counts_if_somebody_can_sign_in_to_it(shop, has_password, state):
    if has_password:
        shop.house.staff(SON)
    ask(shop, shop.health, shop.roads)
    shop.house.work()
    assert states(shop) == [state, "unsent", "unsent"]


@pytest.mark.slow
def test_a_link_counts_once_the_mail_server_has_taken_it(shop, smtp):
    ask(shop, POWER)
    assert deliver(shop, smtp) == []
    assert states(shop) == ["unsent", "unsent"]
    smtp.start()
    assert deliver(shop, smtp, 1)
    assert states(shop) == ["sent", "unsent"]


@pytest.mark.parametrize(
    ("line", "body", "is_meant"),
    [
        ("Sở Y tế (để thực hiện)", "Sở Y tế", True),
        ("Trưởng Ban Pháp chế", "Ban Pháp chế", True),
        ("Chủ tịch Ủy ban nhân dân tỉnh", "UBND tỉnh Hương Giang", True),
        ("Ủy ban nhân dân", "UBND xã Ưu Lộc", False),
        ("UBND tỉnh Nghệ An", "UBND tỉnh Hương Giang", False),
        ("Sở Y tế, Sở Tài chính", "Sở Y tế", False),
        ("Sở Y tế (bản giấy)", "Sở Y tế", False),
        ("Các Ban của HĐND", "Ban Pháp chế", False),
    ],
)
def test_a_line_must_mean_that_body_alone(line, body, is_meant):
    assert names_body(line, body) == is_meant
