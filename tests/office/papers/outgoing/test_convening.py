"""A convening notice takes its number from the register, or brings a typed one into it."""

import pytest
from msgspec.structs import asdict

from hub.errors import UserError
from office.papers.outgoing import operations
from office.papers.outgoing.recipients import deliveries_of
from office.papers.outgoing.series import SUMMONS, next_number
from office.papers.outgoing.tables import outgoing
from office.planning.convening import queries, registration
from office.planning.convening.mail import store_details
from tests.office.papers.outgoing.helpers import notice
from tests.office.papers.outgoing.papers import DAY, on
from tests.office.papers.registers.desk import fill
from tests.office.planning.convening.views_helpers import NOTICE, opened


def test_a_notice_without_a_number_waits_and_is_told_the_one_it_gets(office_db):
    with on(office_db) as tx:
        registration.record_sending(tx, 1, notice(""), DAY)
        paper = registration.enter(tx, 1, notice(""))
        operations.issue(tx, paper, next_number(tx.connection, SUMMONS, DAY), None)
        typed = queries.load_details(tx.connection, 1)
        assert (typed["number"], typed["day"]) == ("01/GTT-HĐND", DAY)
        registration.record_sending(tx, 1, notice(typed["number"]), DAY)
        assert [it.id for it in tx.connection.execute(outgoing.select())] == [paper]
        assert [it.sent_on for it in deliveries_of(tx.connection, [paper])[paper]] == [DAY]


def test_a_typed_number_is_entered_once_and_given_to_no_other_paper(office_db):
    with on(office_db) as tx:
        for typed in ("Số: 1/GTT-HĐND", "01/GTT-HĐND"):
            registration.record_sending(tx, 1, notice(typed), DAY)
        assert [it.notation for it in tx.connection.execute(outgoing.select())] == ["01/GTT-HĐND"]
        assert next_number(tx.connection, SUMMONS, DAY).number == 2
        with pytest.raises(UserError, match="number_used"):
            registration.record_sending(tx, 2, notice("01/GTT-HĐND"), DAY)


@pytest.mark.slow
def test_a_clerk_numbers_the_notice_on_its_own_page(office):
    clerk = opened(office)
    assert "Nên lấy số trước" in clerk.open(NOTICE).text
    page = clerk.follow(clerk.send(f"{NOTICE}/number"))
    clerk.follow(clerk.send("/office/outgoing/1/do/number"))
    assert clerk.follow(clerk.answer) == page == f"{NOTICE}?paper=1"
    assert 'form="send"' in clerk.page
    assert 'value="01/GTT-HĐND"' in clerk.open(f"{NOTICE}/details").text
    assert "Nên lấy số trước" not in clerk.open(NOTICE).text
    clerk.open("/office/outgoing/1/annul")
    clerk.fill_in("/office/outgoing/1/annul", reason="Nhầm")
    assert "Số 01/GTT-HĐND đã hủy" in clerk.open(NOTICE).text
    assert 'class="key gold" form="register"' in clerk.page
    clerk.follow(clerk.send(f"{NOTICE}/number"))
    clerk.follow(clerk.send("/office/outgoing/2/do/number"))
    assert "đã hủy" not in clerk.open(NOTICE).text
    assert 'value="02/GTT-HĐND"' in clerk.open(f"{NOTICE}/details").text


def test_a_notice_loses_only_the_number_that_was_annulled(office_db):
    with on(office_db) as tx:
        for typed in ("7/GTT-HĐND", "Số: 8/GTT-HĐND"):
            store_details(tx, 1, asdict(notice(typed).details))
            registration.record_sending(tx, 1, notice(typed), DAY)
        for paper, left in ((1, "Số: 8/GTT-HĐND"), (2, "")):
            operations.annul(tx, paper, "Nhầm")
            assert queries.load_details(tx.connection, 1)["number"] == left


@pytest.mark.slow
def test_the_register_says_how_a_notice_was_sent_without_a_mail_server(office):
    clerk = opened(office)
    fill(clerk, f"{NOTICE}/details", number="12/GTT-HĐND")
    clerk.open(NOTICE)
    clerk.follow(clerk.send(NOTICE))
    clerk.open("/office/outgoing")
    assert "Đã gửi" in clerk.text()
    assert "Đã có trên trang của đại biểu" in clerk.text()
