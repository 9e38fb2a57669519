"""Links by e-mail and reminders, with a real mail server on this machine."""

import logging
import re
from datetime import datetime, time, timedelta

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from db.tables import office
from hub.auth.doors import DAY
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.jobs import Job
from office.kit.notices.tables import notice
from office.outgoing import flow
from office.petitions.answering.reminding import REMIND, choose_days, remind
from office.petitions.answering.tables import keys, mails
from office.petitions.sending.batches import PATH
from office.petitions.sending.flow import remember_address
from tests.office.kit.files.sending import PDF
from tests.office.kit.notices.test_mail import ADDRESS, MailServer
from tests.office.petitions.sending.desk import ROADS


@pytest.fixture
def smtp():
    with MailServer() as server:
        yield server


def run(desk, smtp, now: int) -> None:
    settings = replace(smtp.settings, origins=(desk.house.origin,), tls=False)
    blank = {"id": 0, "args": {}, "owner": None, "done": 0, "progress": lambda *_: None}
    REMIND.run(Job(**blank, now=now, office=desk.house.office, settings=settings))


def link_in(words: str) -> str:
    return re.search(r"/answer/[\w-]{43}", words)[0]


def test_a_link_opens_one_letter_until_it_is_revoked(desk, smtp, caplog) -> None:
    caplog.set_level(logging.DEBUG, "office")
    caplog.set_level(logging.DEBUG, "hub")
    house, own, later = desk.house, desk.add("Sửa cầu.", ROADS), desk.add("Lắp đèn.", ROADS)
    with desk.change() as c:
        remember_address(c, ROADS, ADDRESS)
    paper = desk.send(own)
    run(desk, smtp, house.now)  # no server answers
    assert house.rows(mails, "sent_at") == [(None,)]
    smtp.start()
    for _ in range(2):
        run(desk, smtp, house.now + DAY)
    (mail,) = smtp.mails
    link, stranger = link_in(mail.get_content()), house.guest()
    second = desk.send(later)

    assert stranger.open(link).headers["referrer-policy"] == "strict-origin"
    assert "Sửa cầu." in stranger.text() and "Lắp đèn" not in stranger.text()
    for wrong in (f"{link}/{later}", f"{link}x", f"{link[:-1]}/{own}"):
        assert stranger.open(wrong).status_code == 400
    stranger.open(path := f"{link}/{own}")
    said = {"text": "Đã sửa.", "claim": "resolved", "act": "send"}
    stranger.follow(stranger.hand_in(path, "anh.pdf", PDF, **said))
    assert desk.read(own, "state") == ("answered",)
    assert stranger.open(f"{path}/files/1").content == PDF

    clerk, page = desk.clerk, f"{PATH}/{second}"
    clerk.open(page)
    clerk.fill_in(f"{page}?copy")
    copied = link_in(clerk.page)
    with house.office.connect() as connection:
        kept = [connection.execute(select(one)).all() for one in office.sorted_tables]
        assert len(connection.execute(select(keys)).all()) == 2
    ours = [one.getMessage() for one in caplog.records if one.name.startswith(("hub", "office"))]
    assert not re.search(
        f"{link[8:]}|{copied[8:]}", repr([[*map(tuple, it)] for it in kept] + ours)
    )
    assert clerk.fill_in(f"{page}?copy", act="mail", address="sai").status_code == 400
    clerk.follow(clerk.fill_in(f"{page}?copy", act="mail", address=ADDRESS))
    clerk.follow(clerk.fill_in(f"{page}?revoke2"))
    run(desk, smtp, house.now + DAY)
    assert len(smtp.mails) == 1  # what waited for a revoked link is not sent

    assert stranger.open(copied).status_code == 200
    with desk.change() as c:
        flow.annul(c, second, "Nhầm")
    assert stranger.open(copied).status_code == 400
    house.now += 92 * DAY
    assert stranger.open(link).status_code == 400
    house.now -= 92 * DAY
    assert stranger.open(link).status_code == 200
    clerk.open(f"{PATH}/{paper}")
    clerk.fill_in(f"{PATH}/{paper}?revoke1")
    assert stranger.open(link).status_code == 400


def test_each_reminder_comes_once_and_none_without_a_letter(desk) -> None:
    first, second = desk.add("Hết thuốc."), desk.add("Thiếu bác sĩ.")
    desk.send(first, second)
    (due,) = desk.read(first, "due")
    desk.add("Từ tệp cũ.", state="sent", sent_on=desk.today, due=due)

    def given(days: int, hour: int = 8) -> list[tuple]:
        at = datetime.combine(due + timedelta(days=days), time(hour), HALL_ZONE)
        before = len(desk.house.rows(notice, "key"))
        with write(desk.house.office) as connection:
            remind(connection, int(at.timestamp()) * SECOND)
        new = desk.house.rows(notice, "key", "facts")[before:]
        return [(key.rpartition("_")[2], facts["count"]) for key, facts in new]

    assert given(-6) == given(-5, hour=3) == []
    assert [given(-5), given(-5), given(-4)] == [[("soon", 2)], [], []]
    desk.amend(second, state="evaluated", result="planned", result_due=due + timedelta(days=30))
    assert [given(9), given(10)] == [[("late", 1)], []]
    with desk.change() as c:
        choose_days(c, "", "0")
    assert [given(29), given(30)] == [[], [("promise", 1)]]
