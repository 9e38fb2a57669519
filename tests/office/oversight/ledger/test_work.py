"""From a promise's task to the voters' word, and back to the body when they deny it."""

import re
from html import unescape

import pytest

from office.casework.tasks.tables import tasks
from office.kit.rights import Policy
from office.oversight.ledger import operations
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises, words
from tests.hub.auth.hall import SON
from tests.office.casework.petitions.likeness.said import raised
from tests.office.casework.tasks.workshop import DAY, Workshop
from tests.office.oversight.ledger import hall
from tests.office.oversight.ledger.helpers import done_for

LEDGER = "/office/ledger"


@pytest.fixture
def shop(backoffice) -> Workshop:
    return Workshop(backoffice)


@pytest.mark.both_databases
def test_a_promise_is_reported_done_denied_by_voters_and_returned(shop):
    house, clerk = shop.house, shop.house.clerk
    hall.hold(house.doors.engine)
    follow(house.office, house.doors.settings)
    [(promise,)] = house.rows(promises, "id")
    task, page = done_for(shop, f"promise:{promise}"), f"{LEDGER}/thread?promise={promise}"
    clerk.open(page)
    for said in ("Đã làm <i>xong", "bien-ban.pdf", "2.150 trong 2.150 m kè", "Chưa hỏi"):
        assert said in clerk.text()
    evidence = re.search(r'href="([^"]+)">bien-ban.pdf', clerk.page)[1]
    assert clerk.browser.get(evidence).content.startswith(b"%PDF")
    form = f"{page.replace(':', '%3A')}&heard={task}"
    for remark, refusal in (("", "còn thiếu gì"), ("Gọi 0912345678", "số điện thoại")):
        clerk.fill_in(form, place="xã Ưu Lộc", word="not_done", remark=remark)
        assert refusal in clerk.refusal()
    clerk.follow(clerk.fill_in(form, word="done", remark=""))
    assert "Trả lại Sở Y tế" not in clerk.text()
    clerk.follow(clerk.fill_in(form, place="xa uu loc", word="not_done", remark="Còn 360 m."))
    assert house.rows(words, "word") == [("not_done",)]
    only_whoever_assigned_it_returns_it(shop, task, page)


def only_whoever_assigned_it_returns_it(shop, task: int, page: str):
    house, clerk = shop.house, shop.house.clerk
    member = house.committee(SON)[0]
    member.open(page)
    assert "Còn 360 m." in member.text()
    assert "Ghi ý kiến cử tri" not in member.text()
    assert "Trả lại" not in member.text()
    clerk.open(LEDGER)
    clerk.follow(clerk.fill_in(LEDGER))
    status, remark = shop.read(task, "status", "remark")
    assert (status, "Còn 360 m." in remark) == ("unsatisfactory", True)
    assert shop.notices(SON)[-1] == "changed"
    told = len(shop.notices(SON))
    clerk.follow(clerk.fill_in(f"{LEDGER}?undo"))
    assert shop.notices(SON)[told - 1 :] == ["changed"]  # in place of the unread one
    assert shop.read(task, "status", "done_on") == ("done", shop.today)


@pytest.mark.slow
def test_a_petition_with_a_task_is_in_the_picture_and_first_when_denied(shop):
    office, clerk = shop.house.office, shop.house.clerk
    raised(office, "Trạm bơm hỏng.", confirmation="asked")
    raised(office, "Chưa ai hỏi.")
    task = done_for(shop, f"petition:{(bridge := raised(office, 'Cầu treo mục ván.'))}")
    clerk.open(page := f"{LEDGER}/thread?petition={bridge}")
    clerk.fill_in(f"{page}&heard={task}", place="thôn 5", word="not_done", remark="Vẫn mục.")
    clerk.open(LEDGER)
    assert clerk.text().index("Cầu treo") < clerk.text().index("Trạm bơm")
    assert "Chưa ai hỏi" not in clerk.text()
    assert "Nhiệm vụ được giao: 1" in clerk.page
    clerk.open(f"{LEDGER}?having=task")
    assert ("Cầu treo" in clerk.text(), "Trạm bơm" in clerk.text()) == (True, False)


@pytest.mark.slow
def test_an_extension_hides_nothing_and_an_undo_needs_the_right_of_its_act(shop, monkeypatch):
    clerk, bridge = shop.house.clerk, raised(shop.house.office, "Cầu treo mục ván.")
    task = done_for(shop, f"petition:{bridge}")
    with shop.change() as tx:
        tx.update(tasks, task, first_due=shop.today - 3 * DAY)
    clerk.open(LEDGER)
    assert ("đã gia hạn đến" in clerk.text(), "trễ 3 ngày" in clerk.text()) == (True, True)
    clerk.open(page := f"{LEDGER}/thread?petition={bridge}")
    clerk.follow(clerk.fill_in(f"{page}&heard={task}", place="thôn 5", word="done", remark=""))
    monkeypatch.setitem(operations._UNDONE_BY, words.name, Policy())
    [undo] = re.findall(r'action="([^"]*undo)"', clerk.page)
    assert clerk.fill_in(unescape(undo)).status_code >= 400
    assert shop.house.rows(words, "word") == [("done",)]
