"""Links by e-mail and reminders, with a real mail server on this machine."""

import logging
import re
from datetime import datetime, time, timedelta

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from db.tables import office
from hub.auth.service import DAY
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.assignments.reminders import remind
from office.kit.jobs import Job
from office.kit.notices.tables import notice
from office.outgoing import operations
from office.outgoing.recipients import add_recipients
from office.outgoing.tables import deliveries, outgoing
from office.petitions.answering.mail import MAIL_AGAIN
from office.petitions.answering.reminders import REMINDERS, choose_days
from office.petitions.answering.tables import keys, mails
from office.petitions.sending.batches import PATH
from office.units.addresses import remember_address
from tests.office.kit.files.sending import PDF
from tests.office.kit.notices.test_mail import ADDRESS, MailServer
from tests.office.outgoing.papers import kept
from tests.office.petitions.sending.desk import ROADS


@pytest.fixture
def smtp():
    with MailServer() as server:
        yield server


def run(desk, smtp, now: int) -> None:
    settings = replace(smtp.settings, origins=(desk.house.origin,), tls=False)
    blank = {"id": 0, "args": {}, "owner": None, "done": 0, "progress": lambda *_: None}
    MAIL_AGAIN.run(Job(**blank, now=now, office=desk.house.office, settings=settings))


def link_in(words: str) -> str:
    return re.search(r"/answer/[\w-]{43}", words)[0]


def mailed(desk, smtp) -> tuple[int, str]:
    """Send a petition while the mail server is away; return it with the link that comes later."""
    house, own = desk.house, desk.add("Sửa cầu.", ROADS)
    with desk.change() as tx:
        remember_address(tx, ROADS, ADDRESS)
    paper = desk.send(own)
    with desk.change() as tx:
        tx.update(outgoing, paper, place="Hương Giang", pdf=kept(tx, "a"))
        add_recipients(tx, paper, [ROADS])
    run(desk, smtp, house.now)
    assert house.rows(mails, "sent_at") == [(None,)]
    smtp.start()
    for _ in range(2):
        run(desk, smtp, house.now + DAY)
    (mail,) = smtp.mails
    return own, link_in(mail.get_content())


@pytest.mark.slow
def test_a_mailed_link_opens_one_letter_for_a_time(desk, smtp, caplog) -> None:
    caplog.set_level(logging.DEBUG)
    (own, link), stranger = mailed(desk, smtp), desk.house.guest()
    desk.send(later := desk.add("Lắp đèn.", ROADS))
    assert stranger.open(link).headers["referrer-policy"] == "strict-origin"
    assert "Sửa cầu." in stranger.text()
    assert "Lắp đèn" not in stranger.text()
    for wrong in (f"{link}/{later}", f"{link}x", f"{link[:-1]}/{own}"):
        assert stranger.open(wrong).status_code == 400
    stranger.open(path := f"{link}/{own}")
    said = {"text": "Đã sửa.", "claim": "resolved", "act": "send"}
    stranger.follow(stranger.hand_in(path, "anh.pdf", PDF, **said))
    assert desk.read(own, "state") == ("answered",)
    assert stranger.open(f"{path}/files/1").content == PDF
    with desk.house.office.connect() as connection:
        kept = [
            tuple(row) for one in office.sorted_tables for row in connection.execute(select(one))
        ]
        assert len(connection.execute(select(keys)).all()) == 1
    ours = [
        one.getMessage()
        for one in caplog.records
        if one.name.startswith(("nghitruong", "hub", "office"))
    ]
    assert link.removeprefix("/answer/") not in repr(kept + ours)
    desk.house.now += 92 * DAY
    assert stranger.open(link).status_code == 200  # the committee may still return its answer
    desk.amend(own, state="evaluated", result="planned")
    assert stranger.open(link).status_code == 200
    desk.amend(own, result="resolved")
    assert stranger.open(link).status_code == 400


@pytest.mark.slow
def test_revoking_or_annulling_closes_a_link(desk, smtp) -> None:
    (own, link), stranger, clerk = mailed(desk, smtp), desk.house.guest(), desk.clerk
    (paper,) = desk.read(own, "transfer")
    clerk.open(page := f"{PATH}/{paper}")
    clerk.fill_in(f"{page}?copy")
    copied = link_in(clerk.page)
    assert clerk.fill_in(f"{page}?copy", act="mail", address="sai").status_code == 400
    clerk.follow(clerk.fill_in(f"{page}?copy", act="mail", address=ADDRESS))
    assert "Thư đang chờ gửi" in clerk.text()
    clerk.follow(clerk.fill_in(f"{page}?revoke1"))
    run(desk, smtp, desk.house.now + DAY)
    assert len(smtp.mails) == 1  # what waited for a revoked link is not sent
    assert [stranger.open(one).status_code for one in (link, copied)] == [400, 200]
    desk.amend(own, state="answered")
    with desk.change() as tx:
        operations.annul(tx, paper, "Nhầm")
    assert stranger.open(copied).status_code == 400
    assert desk.read(own, "state") == ("answered",)


def test_an_annulment_is_mailed_without_a_link(desk, smtp) -> None:
    own, _ = mailed(desk, smtp)
    (paper,) = desk.read(own, "transfer")
    assert desk.house.rows(deliveries, "state") == [("sent",)]
    with desk.change() as tx:
        operations.annul(tx, paper, "Nhầm")
    run(desk, smtp, desk.house.now + DAY)
    said = smtp.mails[1].get_content()
    assert "đã bị hủy; không cần trả lời 1 kiến nghị" in said
    assert "/answer/" not in said
    assert said.strip().endswith("Hương Giang")


@pytest.mark.both_databases
def test_each_reminder_comes_once_and_none_without_a_letter(desk) -> None:
    first, second = desk.add("Hết thuốc."), desk.add("Thiếu bác sĩ.")
    desk.send(first, second)
    (due,) = desk.read(first, "due")
    desk.add("Từ tệp cũ.", state="sent", sent_on=desk.today, due=due)

    def given(days: int) -> list[tuple]:
        at = datetime.combine(due + timedelta(days=days), time(8), HALL_ZONE)
        before = len(desk.house.rows(notice, "key"))
        with write(desk.house.office) as connection:
            remind(connection, REMINDERS, int(at.timestamp()) * SECOND)
        new = desk.house.rows(notice, "key", "facts")[before:]
        return [(key.rpartition("_")[2], facts.get("count")) for key, facts in new]

    assert given(-6) == []
    assert [given(-5), given(-5), given(-4)] == [[("soon", 2)], [], []]
    desk.amend(second, state="evaluated", result="planned", result_due=due + timedelta(days=30))
    assert [given(9), given(10)] == [[("late", 1), ("escalated", None)], []]
    with desk.change() as tx:
        choose_days(tx, "", "0")
    assert [given(29), given(30)] == [[], [("promise", 1)]]
