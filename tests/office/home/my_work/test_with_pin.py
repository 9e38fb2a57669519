"""A card and PIN open a delegate's own tasks and notices, and no staff page."""

import re
from datetime import date, timedelta
from unittest.mock import patch

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from hub.auth.service import Door
from office.casework.tasks import notifications, store
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.tables import extensions, reports
from office.council.roster.operations import begin_term
from office.council.roster.tables import mandates
from office.kit.jobs.worker import Worker
from office.kit.notices import notify
from office.kit.notices.tables import mailbox
from office.kit.registry import job_kinds
from office.kit.rights.tables import post
from office.sessions.members.addresses import keep_address
from tests.hub.auth.hall import ADMIN, HA, SON, THE_HUB
from tests.hub.web.guests import where
from tests.office.casework.tasks.workshop import Workshop
from tests.office.kit.files.sending import PDF

TASK = "/my/tasks/1"


@pytest.fixture
def shop(backoffice):
    """HA sits on a committee that owes task 1. Task 2 is a department's."""
    shop = Workshop(backoffice)
    with shop.change() as tx:
        keep_address(tx, HA, "ha@example.test", "vi")
    shop.give("Thẩm tra dự thảo", 0, lead=shop.found("Ban Pháp chế", HA, "committee"))
    shop.give("Bố trí bác sĩ")
    return shop


@pytest.fixture
def head(shop):
    return shop.house.signed_in(HA, Door.SEAT)


def mailed_links(house):
    """Run the due jobs, and return the paths in each mail that they send."""
    sent = []
    settings = replace(house.doors.settings, smtp_host="localhost", smtp_from="vp@example.test")
    with patch("office.kit.notices.smtp._deliver", lambda _, mail: sent.append(mail)):
        Worker(house.office, settings, job_kinds().values()).run_due()
    return [re.findall(rf"{house.origin}(\S+)", mail.get_content()) for mail in sent]


def test_a_committees_task_is_reported_on_and_extended(shop, head):
    assert f'href="{TASK}"' in head.open("/my").text
    assert "Bố trí bác sĩ" not in head.page + head.open("/my/tasks").text
    head.open(f"{TASK}/extension")
    asked = {"asked_due": f"{shop.today + timedelta(days=9):%d/%m/%Y}", "reason": "Chờ số liệu"}
    head.follow(head.fill_in(f"{TASK}/extension", **asked))
    assert shop.house.rows(extensions, "body", "reason") == [("Ban Pháp chế", "Chờ số liệu")]
    assert 'href="/office' not in head.page

    assert "convening.css" in head.open(TASK).text  # it lays out the tabs on a phone
    head.follow(head.hand_in(TASK, "bao-cao.pdf", PDF, text="Xong.", claim="done", act="send"))
    assert shop.house.rows(reports, "owner", "state") == [(HA, "sent")]
    assert head.browser.get(f"{TASK}/files/1").content == PDF
    assert f'href="{TASK}"' not in head.open("/my").text
    assert f'href="{TASK}"' in head.open("/my/tasks").text


def test_a_pin_opens_no_other_task_and_no_staff_page(head):
    for path in ("/my/tasks/2", "/my/tasks/2/extension", "/my/tasks/2/explain"):
        assert head.open(path).status_code == 404
    for path in ("/office/work/2", "/office/tasks/2", "/office/letters", "/office"):
        assert where(head.open(path)) == "/sign-in/staff"
    assert where(head.browser.post("/office/work/1", headers={"origin": head.origin})) == (
        "/sign-in/staff"
    )


def test_a_staff_link_leads_to_the_own_page_or_to_the_notices_words(shop, head):
    for path in ("/office/work/1", "/office/tasks/1", "/my/notices/1"):
        assert where(head.open(path)) == TASK
    with shop.change() as tx:
        facts = {"code": "NV-9", "title": "Giám sát đất đai", "body": "Ban", "day": "01/02/2027"}
        notify(tx.connection, HA, "tasks.notice_given", tx.now, link="/office/units/9?a", **facts)
    own = head.follow(head.open("/office/units/9"))
    assert "Giám sát đất đai" in head.text()
    assert "cần đăng nhập cán bộ" in head.text()

    other = shop.house.signed_in(SON, Door.SEAT)
    assert where(other.open("/office/units/9")) == "/sign-in/staff"
    assert where(other.open(own)) == "/my/notices"
    script = head.browser.get("/office/units/9", headers={"sec-fetch-mode": "cors"})
    assert where(script) == "/sign-in/staff"


def test_a_pin_chooses_the_mails_topics_but_not_its_address(shop, head):
    path = head.follow(head.open("/office/notices/settings"))
    head.follow(head.fill_in(path, topic=["assignments"], address="other@example.test"))
    ((address, muted),) = shop.house.rows(mailbox, "address", "muted")
    assert address == "ha@example.test"
    assert "tasks" in muted.split()
    assert "assignments" not in muted.split()


@pytest.mark.slow
def test_a_mail_asks_for_the_card_of_somebody_without_a_password(shop):
    house = shop.house
    card = accounts.new_card(house.doors, HA, THE_HUB, house.now)
    pin = accounts.new_pin(house.doors, HA, THE_HUB, house.now)
    with shop.change() as tx:
        term = begin_term(tx, "X", "", date(2021, 7, 1))
        tx.insert(
            mandates,
            term=term.id,
            person=HA,
            name="Hà",
            sex="",
            reason="",
            first_day=date(2021, 7, 1),
        )
    ((link, footer),) = mailed_links(house)
    assert footer == "/my/notices/settings"
    visitor = house.guest()
    assert visitor.follow(visitor.open(link)) == "/sign-in"
    visitor.send("/sign-in/number", number=card)
    assert where(visitor.send("/sign-in/pin", pin=pin)) == link
    assert where(visitor.open(link)) == TASK


@pytest.mark.parametrize("has_pin", [False, True])
def test_somebody_who_cannot_sign_in_to_a_task_is_mailed_a_link(shop, has_pin):
    house, guest = shop.house, shop.house.guest()
    if has_pin:  # but no mandate, like a People's Committee's chair who attends as a guest
        accounts.new_pin(house.doors, HA, THE_HUB, house.now)
    ((link,),) = mailed_links(house)
    assert "Thẩm tra dự thảo" in guest.open(link).text
    guest.follow(
        guest.hand_in(link, "bao-cao.pdf", PDF, text="Đang làm.", claim="not_done", act="send")
    )
    assert house.rows(reports, "body", "state") == [("Ban Pháp chế", "sent")]

    with shop.change() as tx:
        task = store.get_task(tx.connection, 1)
        notifications.notify_lead(tx.connection, task, "reminders.notice_by_hand", tx.now)
    ((again,),) = mailed_links(house)
    assert guest.open(again).status_code == 200


@pytest.mark.parametrize("cause", ["post", "address", "account", "clerk"])
def test_a_personal_link_ends(shop, cause):
    house, guest = shop.house, shop.house.guest()
    ((link,),) = mailed_links(house)
    assert guest.open(link).status_code == 200
    if cause == "account":
        admin = house.signed_in(ADMIN, Door.DESK)
        admin.open(f"/office/people/{HA}")
        admin.follow(admin.fill_in(f"/office/people/{HA}/close"))
    with shop.change() as tx:
        if cause == "post":
            held = tx.connection.scalar(select(post.c.id).filter_by(person=HA))
            tx.update(post, held, last_day=shop.today - timedelta(days=1))
        elif cause == "address":
            keep_address(tx, HA, "other@example.test", "vi")
        elif cause == "clerk":
            LINKS.revoke(tx, 1)
            task = store.get_task(tx.connection, 1)
            notifications.notify_lead(tx.connection, task, "reminders.notice_by_hand", tx.now)
    assert guest.open(link).status_code == 400
    assert mailed_links(house) == []


def test_the_tasks_page_warns_until_somebody_can_open_it(shop):
    house, warning = shop.house, "không mở được nhiệm vụ"
    assert warning in house.clerk.open("/office/tasks/2").text
    assert warning in house.clerk.open("/office/tasks/2/link").text
    accounts.new_pin(house.doors, SON, THE_HUB, house.now)
    assert warning not in house.clerk.open("/office/tasks/2").text
    house.roles[SON] = frozenset()  # a PIN opens tasks only for a delegate
    assert warning in house.clerk.open("/office/tasks/2").text
