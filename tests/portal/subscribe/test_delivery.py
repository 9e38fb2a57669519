"""Digests under outages, crashes, second workers and wrong clocks, by e-mail and by Zalo."""

import re

import pytest
from sqlalchemy import event

from db.engine import CHUNK_SIZE, write
from hub.auth.service import DAY
from office.kit.jobs import Job
from office.kit.zalo.tables import consents
from office.public.subscriptions import delivery, jobs, mail, rules, store
from office.public.subscriptions.planning import plan_digests
from office.public.subscriptions.tables import digests, subscribers, subscriptions
from tests.office.kit.notices.helpers import ADDRESS
from tests.portal.outcomes import read
from tests.support.ports import free_port

PHONE = "0912 345 678"


class Crash(BaseException):
    pass


def job_of(house) -> Job:
    context = {"now": house.now, "office": house.office, "settings": house.doors.settings}
    return Job(id=0, args={}, owner=None, done=0, progress=lambda *_: None, **context)


def titles(mails: list[str]) -> list[list[str]]:
    return [[line for line in it.splitlines() if line.startswith("Tin ")] for it in mails]


def follow_by_zalo(readers, zalo, phone=PHONE) -> str:
    readers.citizen.follow(readers.ask(address=phone))
    readers.work()
    return readers.confirm(readers.citizen.follow(readers.citizen.browser.get(zalo.link)))


@pytest.mark.slow
def test_zalo_is_confirmed_first_and_leads_to_a_page_with_the_digest(public, zalo, readers):
    citizen = readers.citizen
    link = follow_by_zalo(readers, zalo)
    readers.announce("Tin <b>một")
    hidden = readers.announce("Tin hai")
    assert readers.work(days=1) == []
    assert [it["phone"] for it in zalo.messages] == ["84912345678"] * 2
    page = citizen.follow(citizen.browser.get(zalo.link))
    assert all(it in read(citizen, page) for it in ("Tin <b>một", "Tin hai"))
    readers.withdraw(hidden)
    assert "Tin hai" not in read(citizen, page)
    readers.work(minutes=1)
    assert readers.house.rows(digests, "state") == [("sent",)]
    readers.work(days=1)
    assert len(zalo.messages) == 2
    citizen.open(page)
    assert "Đã ngừng nhận tin" in citizen.send(link, stop="all").text
    assert readers.house.rows(consents, "id") == readers.house.rows(subscribers, "id") == []


@pytest.mark.long
def test_zalo_digests_leave_room_for_other_citizens_and_do_not_pile_up(public, zalo, readers):
    links = [follow_by_zalo(readers, zalo, f"091234567{digit}") for digit in range(4)]
    zalo.messages.clear()
    readers.configure(zalo_per_day=4)
    readers.announce("Tin một")
    readers.work(days=1, minutes=1)
    assert [it["phone"][-1] for it in zalo.messages] == ["0", "1", "2"]
    assert "Không tìm thấy bản tin" in read(readers.citizen, f"{links[3]}/1", 400)
    readers.announce("Tin hai")
    readers.work(days=1, minutes=1)
    assert [it["phone"][-1] for it in zalo.messages][3:] == ["3", "0", "1"]


@pytest.mark.slow
@pytest.mark.both_databases
def test_digests_use_half_of_the_mailboxs_limit_in_any_24_hours(readers):
    for number in range(3):
        readers.follow(address=f"doc{number}@example.test")
    readers.configure(smtp_per_day=4)
    readers.announce("Tin một")
    assert len(readers.work(days=1)) == 2
    assert "nửa hạn mức" in readers.clerk().open("/office/subscriptions").text
    assert readers.work(minutes=23 * 60) == []
    assert titles(readers.work(minutes=60)) == [["Tin một"]]
    assert len({mail["To"] for mail in readers.smtp.mails[3:]}) == 3


@pytest.mark.slow
def test_the_providers_limit_is_not_held_against_a_subscriber(readers):
    readers.follow()
    readers.announce("Tin một")
    readers.smtp.answer = "550 5.4.5 Daily user sending limit exceeded"
    assert readers.work(days=1) == []
    assert readers.house.rows(subscribers, "failures") == [(0,)]
    readers.smtp.answer = "250 OK"
    assert titles(readers.work(minutes=10)) == [["Tin một"]]


@pytest.mark.slow
def test_an_outage_loses_nothing_and_ends_in_one_digest_a_day(readers):
    readers.follow()
    port = readers.smtp.settings.smtp_port
    readers.configure(smtp_port=free_port())
    readers.announce("Tin một")
    withdrawn = readers.announce("Tin rút lại")
    readers.announce("Tin chưa đến giờ", shows_at=readers.house.now + 100 * DAY)
    readers.ask(address="moi@example.test")
    assert readers.work(days=1) == []
    readers.announce("Tin hai")
    readers.withdraw(withdrawn)
    assert readers.work(days=2) == []
    readers.configure(smtp_port=port)
    assert titles(readers.work(minutes=10)) == [[], ["Tin một"]]  # the invitation goes first
    assert readers.work(minutes=10) == []
    assert titles(readers.work(days=1)) == [["Tin hai"]]


@pytest.mark.slow
def test_a_refused_digest_is_made_up_for_and_a_dead_address_is_erased(readers, monkeypatch):
    monkeypatch.setattr(rules, "MAX_FAILURES", 2)
    readers.follow()
    readers.announce("Tin một")
    for readers.smtp.answer, days in (("451 later", 1), ("550 lam@example.test is full", 0)):
        assert readers.work(days, minutes=10) == []
    page = readers.clerk().open("/office/subscriptions").text
    assert all(f'id="mail-{name}">1<' in page for name in ("failed", "unreachable"))
    readers.smtp.answer = "250 OK"
    readers.announce("Tin hai")
    assert [sorted(it) for it in titles(readers.work(days=1))] == [["Tin hai", "Tin một"]]
    readers.smtp.answer = "550 no such user"
    readers.announce("Tin ba")
    readers.work(days=1)
    assert readers.house.rows(subscribers, "failures") == [(1,)]
    readers.work(days=1)
    readers.work(minutes=7 * 60)
    assert readers.house.rows(subscribers, "id") == []


@pytest.mark.slow
def test_a_second_worker_adds_nothing_and_a_crash_repeats_only_the_same_message(
    readers, monkeypatch
):
    house = readers.house
    readers.follow()
    readers.announce("Tin một")
    readers.smtp.meanwhile = lambda: jobs.SEND.run(job_of(house))
    assert titles(readers.work(days=1)) == [["Tin một"]]

    def crash(*_):
        raise Crash

    for owner, step, copies in ((mail, "send_digest", 1), (delivery, "_close", 2)):
        readers.smtp.mails.clear()
        readers.announce(f"Tin {step}")
        house.now += DAY
        with monkeypatch.context() as patch:
            patch.setattr(owner, step, crash)
            with pytest.raises(Crash):
                jobs.SEND.run(job_of(house))
        readers.work(minutes=10)
        mails = readers.smtp.mails
        assert titles([it.get_content() for it in mails]) == [[f"Tin {step}"]] * copies
        assert len({it["Message-ID"] for it in mails}) == 1


@pytest.mark.slow
def test_a_clock_that_jumps_and_returns_loses_and_repeats_nothing(readers):
    readers.follow()
    readers.announce("Tin một")
    assert titles(readers.work(days=400)) == [["Tin một"]]
    assert readers.work(days=-400) == []
    readers.announce("Tin hai")
    assert titles(readers.work(days=1)) == [["Tin hai"]]
    readers.announce("Tin ba")
    assert readers.work(days=-1) == readers.work(days=1) == []
    assert titles(readers.work(days=1)) == [["Tin ba"]]


@pytest.mark.long
def test_a_long_digest_links_to_the_rest(readers, monkeypatch):
    monkeypatch.setattr(mail, "MAX_LINES", 1)
    link = readers.follow()
    for title in ("Tin một", "Tin hai"):
        readers.announce(title)
    [digest] = readers.work(days=1)
    assert (len(titles([digest])[0]), f"{link}/1" in digest) == (1, True)
    assert all(it in read(readers.citizen, f"{link}/1") for it in ("Tin một", "Tin hai"))
    assert "chỉ được lưu" in read(readers.citizen, f"{link}/2", 400)
    readers.work(days=rules.DIGEST_DAYS - 1)
    readers.work(days=2)
    assert readers.house.rows(digests, "id") == []


@pytest.mark.long
def test_twenty_thousand_digests_are_planned_in_short_transactions(readers):
    house, count = readers.house, 20_000
    key = store.key_of(house.doors.settings)
    readers.follow()
    with write(house.office) as connection:
        [one] = connection.execute(subscribers.select()).mappings()
        [followed] = connection.execute(subscriptions.select()).mappings()
        ids = range(2, count + 1)
        rows = [{**one, "id": id, "address_hash": key.digest("", b"%d" % id)} for id in ids]
        connection.execute(subscribers.insert(), rows)
        rows = [{**followed, "id": id, "subscriber": id} for id in ids]
        connection.execute(subscriptions.insert(), rows)
    readers.announce("Tin một")
    house.now += DAY
    commits = []
    event.listen(house.office, "commit", commits.append)
    plan_digests(job_of(house))
    assert len(house.rows(digests, "id")) == count
    assert count // CHUNK_SIZE <= len(commits) < count // 100


@pytest.mark.slow
def test_the_past_is_no_news_although_no_digest_was_ever_planned(readers):
    readers.follow(address="first@example.org")
    readers.announce("Tin cũ")
    readers.follow()
    readers.announce("Tin mới")
    readers.work(days=1)
    digest = [mail for mail in readers.smtp.mails if mail["To"] == ADDRESS][-1]
    assert re.findall("Tin cũ|Tin mới", digest.get_content()) == ["Tin mới"]
    assert digest["Subject"].startswith(digest["From"].addresses[0].display_name)
