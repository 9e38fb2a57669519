"""Notices and reminders through the job queue to a real SMTP server."""

import re
from datetime import date
from operator import itemgetter

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.clock import localtime
from office.convening import mail, queries
from office.convening.tables import replies
from office.deleting.related import withdraw
from office.documents.tables import paper_items
from office.kit.changes import change
from office.kit.connections.tables import connection_status
from office.kit.notices.failures import FAILED
from office.members.rules import roster_of
from tests.hub.served import closed_port
from tests.office.convening.notices import MEETING, SUMMONS
from tests.office.documents.papers import Papers
from tests.office.members.council import (
    BY,
    SECRET,
    at,
    enclosed,
    give_addresses,
    invitation_in,
    words_of,
)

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
def test_a_changed_or_deleted_session_updates_the_same_event(office_db, postbox, send, work):
    send()
    work("11-18T09:01")
    first = invitation_in(postbox.take()["A1"])
    assert first["DESCRIPTION"].splitlines()[1] == "Chiều · 08/12/2026 · 14:00–17:00"
    send(replace(SUMMONS, events=SUMMONS.events[:1]))  # overtaken before it goes
    send(replace(SUMMONS, events=(replace(SUMMONS.events[0], starts="2026-12-08T09:00"),)))
    work("11-18T09:02")
    changed = postbox.take()["A1"]
    assert "bản sửa" in changed["Subject"]
    give_addresses(office_db, "A3")  # who has had no notice
    with change(office_db, BY, at("11-18T09:03")) as tx:
        withdraw(tx, 1)
    work("11-18T09:04")
    cancelled = postbox.take()
    assert sorted(cancelled) == ["A1", "A2"]
    events = [first, invitation_in(changed), invitation_in(cancelled["A1"])]
    assert list(map(itemgetter("UID", "METHOD", "SEQUENCE", "DTSTART", "DTEND"), events)) == [
        (first["UID"], "REQUEST", "0", "12-08 08:00", "12-08 17:00"),
        (first["UID"], "REQUEST", "2", "12-08 09:00", "12-08 11:30"),
        (first["UID"], "CANCEL", "3", "12-08 09:00", "12-08 11:30"),
    ]


@pytest.mark.slow
@on_sqlite
@pytest.mark.parametrize(
    ("first", "second", "times"),
    [
        ("2026-12-08T08:00", "2026-12-09", ("12-08 08:00", "12-09 23:59")),
        ("2026-12-08T08:00", "2026-12-09T14:00", ("12-08 08:00", "12-09 17:00")),
        ("2026-12-08", "2026-12-09T14:00", (date(2026, 12, 8), date(2026, 12, 10))),
    ],
)
def test_the_event_spans_sittings_without_hours(postbox, send, work, first, second, times):
    starts = zip(SUMMONS.events, (first, second), strict=True)
    send(replace(SUMMONS, events=tuple(replace(one, starts=day, ends="") for one, day in starts)))
    work("11-18T09:01")
    event = invitation_in(postbox.take()["A1"])
    assert (event["DTSTART"], event["DTEND"]) == times


@pytest.mark.slow
@on_sqlite
def test_notices_outlast_the_mailboxs_daily_limit(office_db, mailing, postbox, send, work):
    def status():
        with office_db.connect() as connection:
            return connection.execute(connection_status.select()).one()

    postbox.refusing = {"A1": "550 5.4.5 Daily user sending limit exceeded"}
    send()
    work("11-18T09:01")
    assert not postbox.take()  # the second was not tried
    found = delivery(office_db, mailing)
    assert [found.troubles[one.id].reason for one in found.waiting] == ["notices.mail_limit"] * 2
    assert status().failing_since
    assert status().error["reason"] == "notices.mail_limit"
    postbox.refusing = {}
    work("11-19T09:01")
    assert sorted(postbox.take()) == ["A1", "A2"]
    assert not status().failing_since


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
    with office_db.connect() as connection:
        assert connection.execute(select(*FAILED["person", "status"])).all() == [("A2", "550")]
    send()
    with office_db.connect() as connection:
        assert not connection.scalar(select(FAILED.id))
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
        connection.execute(replies.insert().values(**reply, at=1, opening=SUMMONS.events[0].starts))
    reminded = []
    for time in ("20T09", "23T09", "23T15", "24T09", "26T09", "28T09"):  # the 24th is a holiday
        work(f"11-{time}:00")
        reminded += [(time, who, mail["Subject"][:4]) for who, mail in postbox.take().items()]
    assert reminded == [("23T09", "A2", "Nhắc"), ("26T09", "A2", "Nhắc")]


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


@on_sqlite
def test_a_reply_holds_only_for_the_opening_to_which_it_was_given(office_db, send):
    def silent():
        with office_db.connect() as connection:
            return {one.id for one in mail.silent(connection, queries.issue_of(connection, 1))}

    send()
    first, *later = SUMMONS.events
    reply = {"session": 1, "person": "A1", "attends": False, "reason": "Ốm", "recorded_by": "C1"}
    with write(office_db) as connection:
        connection.execute(replies.insert().values(**reply, at=1, opening=first.starts))
    send(replace(SUMMONS, venue="Hội trường B"))
    assert "A1" not in silent()
    starts = f"{first.day}T06:45"
    moved = replace(MEETING.sittings[first.id], starts=starts)
    with office_db.connect() as connection:  # the roll does not wait for the new notice
        meetings = MEETING, replace(MEETING, sittings={**MEETING.sittings, first.id: moved})
        assert [queries.excused(connection, 1, meeting) for meeting in meetings] == [["A1"], []]
    send(replace(SUMMONS, events=(replace(first, starts=starts), *later)))
    assert "A1" in silent()
