"""A body without an account works on a link, with a real mail server on this machine."""

import re
from urllib.parse import urlencode

import pytest
from msgspec.structs import replace

from hub.auth.service import DAY
from hub.errors import UserError
from office.kit.hooks import Origin
from office.kit.jobs import Job
from office.kit.rights.bodies import Body
from office.tasks import operations
from office.tasks.doing.mail import MAIL_AGAIN
from office.tasks.doing.tables import mails
from office.tasks.tables import reports
from office.units.addresses import remember_address
from tests.failures import expects_error
from tests.office.kit.files.sending import PDF
from tests.office.kit.notices.test_mail import ADDRESS, MailServer

POWER = Body("Công ty Điện lực")


@pytest.fixture
def smtp(shop):
    with shop.change() as tx:
        remember_address(tx, POWER.body, ADDRESS)
    with MailServer() as server:
        yield server


def deliver(shop, smtp, days: int = 0) -> list[str]:
    settings = replace(smtp.settings, origins=(shop.house.origin,), tls=False)
    blank = {"id": 0, "args": {}, "owner": None, "done": 0, "progress": lambda *_: None}
    now = shop.house.now + days * DAY
    MAIL_AGAIN.run(Job(**blank, now=now, office=shop.house.office, settings=settings))
    return [one.get_content() for one in smtp.mails]


def link_in(words: str) -> str:
    return re.search(r"/task/[\w-]{43}", words)[0]


@pytest.mark.slow
@expects_error("a mail of job 0 failed")
def test_a_faulty_mail_fails_its_job_and_goes_later(shop, smtp, monkeypatch):
    smtp.start()
    shop.give("Thay cột điện", lead=POWER)
    with monkeypatch.context() as faulty:
        faulty.setattr("office.kit.notices.smtp.send_mail", None)
        with pytest.raises(UserError, match="mail_fault"):
            deliver(shop, smtp)
    assert "TypeError" in shop.house.rows(mails, "failure")[0][0]
    (given,) = deliver(shop, smtp, 1)
    assert "Thay cột điện" in given


@pytest.mark.slow
def test_a_mail_server_that_is_away_loses_nothing(shop, smtp):
    task, moved = shop.give("Thay cột điện", lead=POWER), shop.give(lead=POWER)
    shop.judge(shop.report(task, body=POWER), accepted=False)
    with shop.change() as tx:
        operations.reassign(tx, moved, shop.roads)
        undone = operations.NewTask(title="Nhầm", lead=POWER, due=shop.today)
    with shop.change() as tx:
        operations.give(tx, Origin(source="", subject="", source_title=""), undone)
    with shop.change() as again:
        again.undo(tx.id)
    assert deliver(shop, smtp) == deliver(shop, smtp, 1) == []
    smtp.start()
    deliver(shop, smtp, 2)
    given, returned = deliver(shop, smtp, 3)
    assert "Thay cột điện" in given
    assert "Chưa đủ." in returned
    assert shop.house.rows(mails, "next_at") == [(None,)] * 5
    stranger = shop.house.guest()
    assert [stranger.open(link_in(one)).status_code for one in (given, returned)] == [200, 200]
    assert stranger.open(f"{link_in(given)}x").status_code == 400
    stranger.open(link := link_in(given))
    stranger.follow(stranger.hand_in(link, "a.pdf", PDF, text="Xong.", claim="done", act="send"))
    assert shop.house.rows(reports, "body", "state")[1:] == [(POWER.body, "sent")]
    shop.house.now += 93 * DAY
    assert stranger.open(link).status_code == 200  # its report may still be returned
    shop.judge(2)
    assert stranger.open(link).status_code == 400


@pytest.mark.slow
def test_a_link_ends_when_the_task_changes_hands_but_takes_what_was_typed(shop, smtp):
    task, stranger = shop.give(lead=POWER), shop.house.guest()
    smtp.start()
    stranger.open(link := link_in(deliver(shop, smtp)[0]))
    with shop.change() as tx:
        operations.reassign(tx, task, shop.roads)
    assert stranger.hand_in(link, "a.exe", b"MZ\0\1", text="Đã thay").status_code == 400
    assert "Đã thay</textarea>" in stranger.page
    assert stranger.hand_in(link, "a.pdf", PDF, text="Đã thay 3 cột.", act="send").is_success
    assert "đã được giữ lại và chuyển đến Văn phòng" in stranger.text()
    assert shop.house.rows(reports, "body", "text") == [(POWER.body, "Đã thay 3 cột.")]
    assert shop.house.clerk.open(f"/office/tasks/{task}/files/1").content == PDF
    for below in ("", "/files/1", "/extension"):
        assert stranger.open(link + below).status_code == 400
    assert "Đường dẫn của nhiệm vụ này đã đóng" in deliver(shop, smtp)[1]
    with shop.change() as tx:
        operations.reassign(tx, task, POWER)
    new = link_in(deliver(shop, smtp)[2])
    assert [stranger.open(one).status_code for one in (link, new)] == [400, 200]


@pytest.mark.slow
def test_the_office_mails_copies_and_revokes_links(shop, smtp):
    task, clerk, stranger = shop.give(lead=Body("Bưu điện")), shop.house.clerk, shop.house.guest()
    assert "chưa được báo" in clerk.open(f"/office/tasks/{task}").text
    clerk.open(page := f"/office/tasks/{task}/link")
    clerk.fill_in(f"{page}?copy")
    copied = link_in(clerk.page)
    assert clerk.fill_in(f"{page}?mail", address="sai").status_code == 400
    clerk.follow(clerk.fill_in(f"{page}?mail", address=ADDRESS))
    assert "Thư đang chờ gửi" in clerk.open(f"/office/tasks/{task}").text
    clerk.open(page)
    smtp.start()
    (mail,) = deliver(shop, smtp)
    clerk.fill_in(f"{page}?revoke2")
    assert [stranger.open(one).status_code for one in (link_in(mail), copied)] == [400, 200]
    shop.give(lead=Body("Bưu điện"))
    assert deliver(shop, smtp) == [mail]  # the address went with its link


@pytest.mark.slow
def test_a_body_that_co_operates_reports_on_its_own_link(shop, smtp):
    task, stranger, clerk = shop.give(helping=(POWER,)), shop.house.guest(), shop.house.clerk
    shop.report(task, text="Của Sở Y tế.")
    smtp.start()
    stranger.open(link := link_in(deliver(shop, smtp)[0]))
    assert "Của Sở Y tế." not in stranger.text()
    stranger.follow(stranger.fill_in(link, text="Đã kéo điện.", claim="partly_done", act="send"))
    assert stranger.open(f"{link}/extension").status_code == 400
    assert stranger.open(f"{link}/explain").status_code == 404
    shop.judge(2, accepted=False)
    assert "Chưa đủ." in deliver(shop, smtp)[1]
    page, whose = f"/office/tasks/{task}/link", urlencode({"body": POWER.body})
    forms, _, log = clerk.open(page).text.partition('id="link-log"')
    assert ADDRESS not in forms
    assert ADDRESS in log  # which covers all bodies of the task
    assert ADDRESS in clerk.open(f"{page}?{whose}").text.partition('id="link-log"')[0]
    with shop.change() as tx:
        operations.set_helpers(tx, task, ())
    assert stranger.open(link).status_code == 400


@pytest.mark.slow
def test_a_link_questions_done_without_the_amount(shop, smtp):
    shop.give(lead=POWER, amount=42)
    stranger = shop.house.guest()
    smtp.start()
    stranger.open(link := link_in(deliver(shop, smtp)[0]))
    stranger.hand_in(link, "a.pdf", PDF, text="Xong.", claim="done", act="send")
    assert "Đã xong toàn bộ chưa?" in stranger.text()
    assert shop.house.rows(reports, "state") == [("draft",)]
