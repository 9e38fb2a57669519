"""A deputy comments with card and PIN, and that sign-in opens nothing else of the delegation."""

import io
from datetime import timedelta

import pytest

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.auth.service import DAY, Door
from hub.clock import localtime
from office.administration.delegation.bills.tables import bills, comments
from office.casework.letters.reception.tables import days as receptions
from office.kit.changes import change
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.rights.tables import post
from tests.hub.web.guests import HA, where
from tests.office.administration.delegation.helpers import THEIRS

BILL = "/my/bills/1"
TODO = "Góp ý dự thảo Luật Đất đai"
CLERK = ActingUser("VP01", "")


@pytest.fixture
def deputy(house):
    """The delegation's head, who is no member of the council."""
    card = accounts.new_card(house.doors, "QH01", CLERK, house.now)
    pin = accounts.new_pin(house.doors, "QH01", CLERK, house.now)
    visitor = house.guest()
    visitor.open("/sign-in")
    visitor.send("/sign-in/number", number=card)
    assert where(visitor.send("/sign-in/pin", pin=pin)) == "/my"
    return visitor


def test_no_to_do_leads_to_a_page_that_is_only_for_the_councils_delegates(house, deputy) -> None:
    reception = dict.fromkeys(("kind", "place", "points", "note", "host", "uid"), "")
    reception |= {"day": localtime(house.now).date(), "starts": "08:00", "ends": "23:59"}
    with change(house.office, CLERK, house.now) as tx:
        tx.insert(receptions, person="QH01", cancelled=False, sequence=0, changed_at=0, **reception)
    assert deputy.browser.get("/my/reception").status_code == 403
    assert TODO in deputy.open("/my").text
    assert "/my/reception" not in deputy.page


def test_a_deputy_comments_corrects_and_withdraws(house, deputy) -> None:
    ((due,),) = house.rows(bills, "due")
    assert TODO in deputy.open("/my").text
    assert f"{due:%d/%m/%Y}" in deputy.page
    assert "tái định cư" not in deputy.open(BILL).text  # the others' comments
    deputy.follow(deputy.fill_in(BILL, article="79a", text="Bỏ"))
    assert "Về Điều 79a" in deputy.page
    assert house.rows(comments, "owner", "author")[-1] == ("QH01", "Tôn Thất Bảo Lân")
    assert TODO not in deputy.open("/my").text
    assert "Đã góp ý" in deputy.open("/my/bills").text

    assert 'value="79a"' in deputy.open(f"{BILL}?comment=4").text
    deputy.fill_in(f"{BILL}?comment=4", article="80", text="Giữ")
    assert house.rows(comments, "article", "article_letter", "text")[-1] == (80, None, "Giữ")
    deputy.open(f"{BILL}?comment=4")
    assert where(deputy.fill_in(f"{BILL}/remove?comment=4")) == BILL
    assert TODO in deputy.open("/my").text


def test_the_to_do_ends_with_the_deadline(house) -> None:
    for days, is_asked in ((30, True), (1, False)):
        house.now += days * DAY
        assert (TODO in house.signed_in("QH01", Door.SEAT).open("/my").text) is is_asked
        assert (TODO in house.signed_in("QH01", Door.DESK).open("/office").text) is is_asked


def test_a_deputy_reads_the_drafts_own_files(house, deputy) -> None:
    digest = save_file(house.office, house.doors.settings, io.BytesIO(b"79a"), house.now)
    with change(house.office, CLERK, house.now) as tx:
        attach(tx, "bill", 1, digest, "du-thao.txt")
        attach(tx, "letter", 1, digest, "don.txt")
    assert f'href="{BILL}/files/1"' in deputy.open(BILL).text
    assert deputy.browser.get(f"{BILL}/files/1").content == b"79a"
    assert deputy.browser.get(f"{BILL}/files/2").status_code == 404


def test_a_pin_opens_no_staff_page_and_no_other_comment(house, deputy) -> None:
    for path in (*THEIRS, "/office", "/office/letters/writers/1"):
        assert where(deputy.browser.get(path)) == "/sign-in/staff", path
    assert where(deputy.browser.get("/office/bills/1")) == BILL
    assert deputy.browser.get("/my/messages").status_code == 403
    assert deputy.open(f"{BILL}?comment=1").status_code == 404
    assert deputy.open("/account").status_code == 200
    assert deputy.send("/sign-out?door=seat").status_code == 303


def test_only_serving_deputies_have_these_pages(house, deputy) -> None:
    assert house.signed_in(HA, Door.SEAT).open(BILL).status_code == 403
    with change(house.office, CLERK, house.now) as tx:
        tx.update(post, 1, last_day=localtime(house.now).date() - timedelta(days=1))
    assert deputy.open(BILL).status_code == 403


@pytest.mark.slow
def test_a_submitted_report_takes_no_more_comments(house, deputy) -> None:
    deputy.open(BILL)
    house.clerk.open("/office/papers/bill/1")
    house.clerk.fill_in("/office/papers/bill/1/submit", signer="QH02")
    assert deputy.fill_in(BILL, text="Muộn").status_code == 400
    assert "không nhận thêm ý kiến" in deputy.open(BILL).text
    assert TODO not in deputy.open("/my").text
