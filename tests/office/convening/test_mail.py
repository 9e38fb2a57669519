"""Notices and reminders through the job queue to a real SMTP server."""

import re
from datetime import date

import pytest
from msgspec.structs import replace

from db.engine import write
from hub.clock import localtime
from office.convening import mail, queries
from office.convening.tables import replies
from office.documents.tables import paper_items
from office.kit.changes import change
from office.members.rules import roster_of
from tests.hub.served import closed_port
from tests.office.convening.notices import MEETING, SUMMONS
from tests.office.documents.papers import Papers
from tests.office.members.council import BY, SECRET, at, enclosed, give_addresses, words_of

ROSTER = roster_of(MEETING)
on_sqlite = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)


@pytest.fixture
def send(office_db, mailing):
    give_addresses(office_db, "A1", "A2")

    def press(summons=SUMMONS, time="11-18T09:00"):
        with change(office_db, BY, at(time)) as tx:
            issue, day = mail.publish(tx, 1, summons, ROSTER), localtime(at(time)).date()
            mail.mailing(issue).send(tx.connection, mailing, issue.occasion, ROSTER, day)

    return press


def delivery(office, settings):
    with office.connect() as connection:
        issue = queries.issue_of(connection, 1)
        return mail.mailing(issue).delivery(connection, settings, issue.occasion, ROSTER)


def events_in(mail) -> list[tuple[str, ...]]:
    found = r"UID:(\S+)\s+SEQUENCE:(\d+).*?DTSTART:(\S+).*?STATUS:(\w+)"
    return re.findall(found, enclosed(mail, ".ics").decode(), re.S)


@pytest.mark.slow
@pytest.mark.both_databases
def test_each_gets_their_own_notice_once(office_db, mailing, postbox, send, work):
    papers = Papers(office_db, mailing)
    papers.add(["Một"], item="5", title="Báo cáo riêng", to=["A2"])
    papers.add(["Hai"], title="Bản nháp", issued=False)
    send()
    send()
    with change(office_db, BY, 1) as tx:  # after the key was pressed
        tx.insert(paper_items, session=1, item="2")
    work("11-18T09:01")
    mails = postbox.take()
    first, second = (words_of(enclosed(mails.pop(one), ".docx")) for one in ("A1", "A2"))
    assert not mails
    assert "Kính gửi: Đại biểu Nguyễn Văn A1, Tổ 1" in first
    assert "08 giờ 00 ngày 08 tháng 12 năm 2026" in first
    assert ["Báo cáo riêng" in text for text in (first, second)] == [False, True]
    assert not re.search(rf"{SECRET}|Bộ Chỉ huy|Thảo luận|Bản nháp|\[", first + second)
    assert first.count("Nội dung mật") == 2
    assert [one.id for one in delivery(office_db, mailing).unreached] == ["A3", "A4", "A5", "A6"]
    give_addresses(office_db, "A3")
    send()
    work("11-18T10:00")
    ((person, mail),) = postbox.take().items()
    assert person == "A3"
    assert "https://hdnd.example.test/my/convening/1" in mail.get_body().get_content()


@pytest.mark.slow
@on_sqlite
def test_a_changed_notice_updates_the_same_events(postbox, send, work):
    send()
    work("11-18T09:01")
    (morning, *_), (afternoon, *_) = events_in(postbox.take()["A1"])
    send(replace(SUMMONS, events=SUMMONS.events[:1]))  # overtaken before it goes
    send(replace(SUMMONS, events=(replace(SUMMONS.events[0], starts="2026-12-08T09:00"),)))
    work("11-18T09:02")
    mail = postbox.take()["A1"]
    assert "bản sửa" in mail["Subject"]
    assert events_in(mail) == [
        (morning, "2", "20261208T020000Z", "CONFIRMED"),
        (afternoon, "2", "20261208T070000Z", "CANCELLED"),
    ]


@on_sqlite
def test_one_bad_mailbox_holds_up_nobody(office_db, mailing, postbox, send, work):
    give_addresses(office_db, "A3")
    send()
    with closed_port() as port:
        work("11-18T09:01", replace(mailing, smtp_port=port))
    assert delivery(office_db, mailing).troubles["A3"].reason == "notices.mail_unreachable"
    postbox.refusing = {"A1": "452 Full", "A2": "550 Unknown"}
    work("11-18T09:10")
    assert [*postbox.take()] == ["A3"]
    postbox.refusing = {}
    work("11-18T09:20")
    assert [*postbox.take()] == ["A1"]
    found = delivery(office_db, mailing)
    assert [one.id for one in found.due] == [*found.troubles] == ["A2"]
    send()
    work("11-18T09:30")
    assert [*postbox.take()] == ["A2"]


@pytest.mark.slow
@on_sqlite
def test_reminders_go_on_the_councils_days_to_the_silent(office_db, postbox, send, work):
    send()
    work("11-18T09:01")
    postbox.take()
    with write(office_db) as connection:
        reply = {"session": 1, "person": "A1", "attends": True, "reason": "", "recorded_by": "A1"}
        connection.execute(replies.insert().values(**reply, at=1))
    reminded = []
    for time in ("23T09", "24T09", "24T15", "25T09", "26T09", "28T09"):
        work(f"11-{time}:00")
        reminded += [(time, who, mail["Subject"][:4]) for who, mail in postbox.take().items()]
    assert reminded == [("24T09", "A2", "Nhắc"), ("26T09", "A2", "Nhắc")]


@on_sqlite
def test_no_reminder_is_made_up_on_the_opening_day(postbox, send, work):
    send(replace(SUMMONS, details=replace(SUMMONS.details, answer_by=SUMMONS.first_day)))
    work("11-18T09:01")
    postbox.take()
    work("12-08T09:00")
    assert not postbox.take()


@on_sqlite
def test_a_notice_that_waited_until_after_the_session_is_dropped(postbox, send, work):
    send()
    work("12-09T09:00")
    assert not postbox.take()


@on_sqlite
def test_a_session_brought_forward_takes_its_deadline_along(office_db, send):
    send(replace(SUMMONS, details=replace(SUMMONS.details, answer_by=date(2026, 12, 20))))
    with office_db.connect() as connection:
        summons = queries.draft_of(connection, 1, MEETING, date(2026, 11, 20), "vi")
    assert summons.details.answer_by == date(2026, 12, 8)


@on_sqlite
def test_replies_are_due_a_week_before_the_opening(office_db):
    with office_db.connect() as connection:
        summons = queries.draft_of(connection, 1, MEETING, date(2026, 11, 10), "vi")
    assert summons.details.answer_by == date(2026, 12, 1)
