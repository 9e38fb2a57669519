"""Who gets mail about each kind of work, when, and where a link or an address leads."""

from datetime import datetime, time
from urllib.parse import urlencode

import pytest

from hub.auth.service import Door
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.assignments.kinds import load_owed
from office.casework.assignments.reminders import send_reminder
from office.casework.feedback import answers
from office.casework.petitions import store as petitions
from office.casework.petitions.answering.notifications import with_accounts
from office.casework.tasks.reminders.reminders import REMINDERS
from office.council.units.addresses import remember_address
from office.council.units.tables import contacts
from office.kit.notices.mail import is_closed_address
from office.kit.notices.tables import notice
from office.sessions.members.addresses import keep_address
from tests.hub.auth.hall import ADMIN, SON
from tests.office.casework.assignments.council import links_in
from tests.office.casework.tasks.giving.helpers import instruct
from tests.office.kit.notices.helpers import MailServer

pytestmark = pytest.mark.slow

LINK_PAGES = {
    "petition": "/office/petitions/sending/1",
    "task": "/office/tasks/1/link",
    "feedback": "/office/feedback/1/link",
}
every_kind = pytest.mark.parametrize("kind", LINK_PAGES)
REGISTRY = "vanthu@example.test"
PRIVATE = "kysu@example.test"
OFFICIAL = "son@example.test"


@pytest.fixture
def send(council, monkeypatch):
    """Set the clock to 09:00. Return a function that sends all waiting mail, by address."""
    nine = datetime.combine(council.today, time(9), HALL_ZONE)
    council.house.now = int(nine.timestamp()) * SECOND
    with council.change() as tx:
        remember_address(tx, council.health.body, REGISTRY)
        keep_address(tx, SON, OFFICIAL, "vi")
    sent = {}
    smtp = MailServer()
    monkeypatch.setattr(
        "office.kit.notices.smtp._deliver",
        lambda _, mail: sent.update({mail["To"]: sent.get(mail["To"], "") + mail.get_content()}),
    )

    def run(day=0):
        sent.clear()
        for name in (
            "answering.mailing",
            "doing.mailing",
            "feedback.mailing",
            "assignments.reminding",
        ):
            council.run(day, 9, name, smtp)
        for person, at in set(council.house.rows(notice, "person", "mail_at")):
            if at and (day or at <= council.house.now):
                council.run(day, 9, "notices.mail", smtp, person=person, at=at)
        return dict(sent)

    return run


def set_account(council, act):
    admin = council.house.signed_in(ADMIN, Door.DESK)
    admin.open(f"/office/people/{SON}")
    assert admin.fill_in(f"/office/people/{SON}/{act}").status_code == 303


def press(council, page, action, **fields):
    council.house.clerk.open(page)
    assert council.house.clerk.fill_in(page + action, **fields).status_code == 303


@every_kind
def test_an_address_stays_with_its_item_unless_the_clerk_says_otherwise(council, send, kind):
    give = getattr(council, kind)
    set_account(council, "close")
    give(30)
    press(council, LINK_PAGES[kind], "?mail", address=PRIVATE)
    assert send().keys() == {REGISTRY, PRIVATE}
    press(council, LINK_PAGES[kind], "?revoke1")
    give(30)
    assert send().keys() == {REGISTRY}

    press(council, LINK_PAGES[kind], "?mail", address=PRIVATE, remember="1")
    send()
    council.task(30)
    (link,) = links_in(send()[PRIVATE])
    press(council, LINK_PAGES[kind], "?revoke_all2")
    assert council.house.guest().open(link).status_code == 400
    assert council.house.rows(contacts, "address") == [(REGISTRY,)]


def test_a_bodys_address_is_changed_on_its_page(council, send):
    set_account(council, "close")
    council.task(30)
    (link,) = links_in(send()[REGISTRY])
    page = f"/office/addresses/edit?{urlencode({'body': council.health.body})}"
    press(council, page, "", address=PRIVATE, revoke=REGISTRY)
    assert PRIVATE in council.house.clerk.open("/office/units").text
    assert council.house.guest().open(link).status_code == 400


def test_a_new_address_gets_the_open_work_and_the_old_links_end(council, send):
    set_account(council, "close")
    for give in (council.task, council.feedback, council.petition):
        give(30)
    council.give("Phối hợp", 30, lead=council.roads, helping=(council.health,))
    council.give("Của sở khác", 30, lead=council.roads)
    old = [*links_in(send()[REGISTRY]), council.copy_link(LINK_PAGES["task"])]
    page = f"/office/addresses/edit?{urlencode({'body': council.health.body})}"
    clerk, guest = council.house.clerk, council.house.guest()
    assert "đến địa chỉ này (4)" in clerk.open(page).text
    assert clerk.fill_in(page, address="", mail="1").status_code == 400

    press(council, page, "", address=PRIVATE, mail="1", revoke=REGISTRY)
    sent = send()
    assert REGISTRY not in sent
    new = links_in(sent[PRIVATE])
    assert sorted(link.split("/")[1] for link in new) == ["answer", "case", "task", "task"]
    assert {guest.open(link).status_code for link in new} == {200}
    assert {guest.open(link).status_code for link in old} == {400}


@every_kind
def test_a_closed_account_gets_no_mail_until_it_is_reopened(council, send, kind):
    give = getattr(council, kind)
    give(30)
    set_account(council, "close")
    assert send(1) == {}
    with council.house.office.connect() as connection:
        assert with_accounts(connection, council.house.now) == {council.roads.unit}
        assert is_closed_address(connection, OFFICIAL)
    set_account(council, "open")
    give(30)
    assert send(1).keys() == {OFFICIAL}


def test_a_task_due_today_and_its_reminder_are_mailed_at_once(council, send):
    council.task(30)
    assert send() == {}
    task = council.task(0)
    assert send().keys() == {OFFICIAL}
    for address in (OFFICIAL, REGISTRY):
        with council.change() as tx:
            rows = load_owed(tx.connection, REMINDERS.items.filter_by(id=task))
            send_reminder(tx.connection, REMINDERS, rows, "reminders.notice_by_hand", None, tx.now)
        assert send().keys() == {address}
        if address == OFFICIAL:
            set_account(council, "close")


@every_kind
@pytest.mark.parametrize("has_account", [True, False])
def test_finished_work_is_not_announced(council, send, kind, has_account):
    if not has_account:
        set_account(council, "close")
    item = getattr(council, kind)(30)
    if kind == "task":
        report = council.report(item)
        if not has_account:
            council.judge(report)
    elif kind == "feedback":
        council.answer(item)
    else:
        with council.change() as tx:
            petitions.amend(tx, item, state="answered")
    assert send(1) == {}


@pytest.mark.parametrize(
    ("kind", "theirs", "own"),
    [
        ("petition", "petitions", "answers"),
        ("task", "tasks", "work"),
        ("feedback", "feedback", "cases"),
    ],
)
def test_a_forwarded_address_leads_only_its_body_to_its_page(council, kind, theirs, own):
    getattr(council, kind)(5)
    getattr(council, kind)(5, council.roads)
    official = council.official()
    assert official.open(f"/office/{theirs}/1").headers["location"] == f"/office/{own}/1"
    assert [official.open(f"/office/{theirs}/{id}").status_code for id in (2, 3, "x")] == [403] * 3


@every_kind
def test_an_answer_on_a_revoked_link_shows_its_text(council, kind):
    getattr(council, kind)(5)
    link = council.copy_link(LINK_PAGES[kind]) + ("/1" if kind == "petition" else "")
    visitor = council.house.guest()
    visitor.open(link)
    press(council, LINK_PAGES[kind], "?revoke1")
    response = visitor.fill_in(link, text="Đã <b>vá", act="send")
    assert response.status_code == 400
    assert "Đã &lt;b&gt;vá</textarea>" in response.text


def test_mail_about_a_reopened_case_says_why_the_old_link_cannot_answer(council, send):
    set_account(council, "close")
    case = council.feedback(5)
    (link,) = links_in(send()[REGISTRY])
    visitor = council.house.guest()
    visitor.open(link)
    visitor.fill_in(link, text="Đã vá.", team="Tổ 1", no_photo="1", act="send")
    council.do(answers.publish, case)
    council.do(answers.object_to, case, "", "Vẫn hỏng")
    press(council, LINK_PAGES["feedback"], "?mail", address=PRIVATE)
    for day in (0, (council.case(case).due - council.today).days):
        mails = send(day)
        assert "phải do người khác trả lời" in mails[REGISTRY]
        assert "chỉ để xem" not in mails[PRIVATE]


def test_the_page_that_gives_tasks_warns_if_nobody_will_be_told(council):
    said = f"Giao Sở Y tế sửa trạm y tế, hoàn thành trước ngày 30/6/{council.today.year + 1}."
    instruct(council.house.clerk, said)
    assert "Không ai được báo" not in council.house.clerk.page
    set_account(council, "close")
    instruct(council.house.clerk, f"{said} Báo cáo Thường trực.")
    assert "Không ai được báo" in council.house.clerk.page
