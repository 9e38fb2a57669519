"""Consent, messages and tokens, against a simulated Zalo that fails in many ways."""

import json
from datetime import date
from threading import Event
from types import SimpleNamespace

import pytest
from sqlalchemy import event

from db.engine import write
from hub.auth import accounts
from hub.auth.service import DAY, MINUTE, Door
from hub.catalogue import text
from hub.clock import localtime, machine_time
from office.administration.admin.zalo_views import PATH
from office.casework.feedback import store
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.mail import OUTBOX
from office.decisions.opinions.mail import LETTERS
from office.kit.changes import change
from office.kit.council.profile import Profile
from office.kit.derived_columns import derived_values
from office.kit.jobs.tables import jobs
from office.kit.notices import notify
from office.kit.notices.inbox import mark_read
from office.kit.rights.tables import closed_account, post, suspension, unit
from office.kit.zalo import client, parameters, tokens
from office.kit.zalo.outbox import queue_message
from office.kit.zalo.tables import account, consents, messages
from office.sessions.members.mail import Mailing, reminder_of
from office.sessions.members.rules import Delegate
from tests.hub.auth.hall import ADMIN, CLERK, SON, THE_HUB
from tests.office.casework.feedback.conftest import street
from tests.office.kit.notices.helpers import ADDRESS, smtp
from tests.support.pace import PATIENCE

__all__ = ["smtp", "street"]
slow = pytest.mark.slow
one_database = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
OWN = "/office/notices/zalo"
MESSAGE = "/message/template"
TEMPLATE = "/template/info/v2"
TOKEN = "/v4/oa/access_token"
UNUSABLE = [(200, "<html>Proxy"), (502, "<html>Proxy"), (200, ""), (200, "{}")]


class Crash(BaseException):
    pass


def refusal(code):
    return lambda _: (200, json.dumps({"error": code, "message": "No 84912345671"}))


def lose_answer(reply):
    return lambda handle: handle() and reply


def crash_at_next_statement(office):
    def crash(*_):
        raise Crash

    def fault(handle):
        event.listen(office, "engine_connect", lambda opened: crash(opened.close()), once=True)
        return handle()

    return fault


def join_group(backoffice, person):
    """Give somebody a post, because links are sent only to those who have a page."""
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        row = {"kind": "group", "name": "Tổ 1", "first_day": None, "last_day": None}
        group = tx.insert(unit, **row | derived_values(unit, row))
        first_day = date(2020, 1, 1)
        tx.insert(
            post, unit=group, person=person, rank="member", title="Tổ viên", first_day=first_day
        )


def execute(house, statement):
    with write(house.office) as connection:
        connection.execute(statement)


def tell(house, *links, due=date.min):
    with write(house.office) as connection:
        for link in links:
            notify(
                connection, CLERK, "incoming.given", machine_time(), link=link, due=due, title="Mật"
            )


@pytest.mark.both_databases
def test_a_clerk_agrees_gets_only_a_link_and_stops_from_it(backoffice, zalo):
    zalo.parameters = ["code", "link"]  # the template that earlier releases prescribed
    assert 'data-state="working"' in zalo.admin.page
    tell(backoffice, "/office")
    clerk = backoffice.clerk
    assert OWN in clerk.open("/office/notices/settings").text
    clerk.open(OWN)
    assert clerk.fill_in(OWN, phone="024 3825 1234").status_code == 400
    clerk.follow(clerk.fill_in(OWN, phone=" +84 912.345.678 "))
    tell(backoffice, "/office/jobs", "/office/guests")
    zalo.access_token = "expired"
    backoffice.work()
    assert zalo.states == ["sent", "sent", "skipped"]
    token = zalo.messages[1]["tracking_id"]
    assert zalo.messages[1] == {
        "phone": "84912345678",
        "template_id": "100001",
        "template_data": {"code": token[:6].upper(), "link": f"{backoffice.origin}/zalo/{token}"},
        "tracking_id": token,
    }
    with backoffice.office.connect() as connection:
        stored = [tuple(connection.execute(table.select()).one()) for table in (account, consents)]
    for secret in (zalo.refresh_token, zalo.access_token, "912345678"):
        assert secret not in f"{stored}{zalo.admin.open(PATH).text}"
    reader = backoffice.guest()
    assert 'href="/office/notices"' in reader.open(zalo.link).text
    tell(backoffice, "/office")
    reader.send(f"/zalo/{token}", stop="yes")
    assert zalo.run() == [8, 8]
    assert backoffice.rows(consents, "id") == []


@slow
@one_database
def test_a_template_gets_what_it_lists_and_a_name_only_by_consent(backoffice, zalo):
    join_group(backoffice, SON)
    backoffice.clerk.open(OWN)
    assert text("vi", "zalo.terms_name") in backoffice.clerk.text()
    backoffice.clerk.fill_in(OWN, phone="0912345678")
    zalo.agree(f"person:{SON}")  # without a name, as under the earlier terms
    with write(backoffice.office) as connection:
        queue_message(connection, f"person:{SON}", "/my", "convening.sending 1 notice 0")
    zalo.queue(1)
    zalo.run()
    sent = [message["template_data"] for message in zalo.messages]
    assert [(data["customer_name"], data["notice_kind"]) for data in sent] == [
        (accounts.name_of(backoffice.doors, CLERK), "Đã đăng ký nhận tin Zalo"),
        ("Quý vị", "Thông báo triệu tập kỳ họp"),
        ("Quý vị", "Tình hình xử lý phản ánh"),
    ]
    assert sent[0]["date"] == f"{localtime(backoffice.rows(messages, 'at')[0][0]):%d/%m/%Y}"
    zalo.admin.fill_in(PATH, test="")
    assert not zalo.error


def test_values_fit_the_templates_lengths(monkeypatch):
    profile = Profile(name="Hội đồng nhân dân phường Thủ Dầu Một")
    monkeypatch.setattr(parameters, "current_profile", lambda: profile)
    listed = [{"name": "council"}, {"name": "customer_name", "maxLength": 8}, {"name": "other"}]
    lengths = parameters.lengths_in({"listParams": [*listed, {"name": "notice_kind"}]})
    message = SimpleNamespace(token="a" * 32, occasion="of another module", at=0)
    assert parameters.fill(lengths, message, "Nguyễn Văn An") == {
        "council": "HĐND phường Thủ Dầu Một",
        "customer_name": "Nguyễn …",
        "notice_kind": "Thông báo công việc",
    }


@slow
@one_database
def test_a_person_who_cannot_receive_is_no_outage_but_a_failed_payment_is(backoffice, zalo):
    for digit, code in enumerate((-110, -114, -119)):
        zalo.queue(digit)
        zalo.faults[MESSAGE] = refusal(code)
        assert zalo.run() == []
        assert not zalo.error
    assert zalo.run(60) == []
    assert zalo.states == ["refused"] * 3
    assert backoffice.rows(consents, "refused") == [(False,)] * 3
    zalo.queue(3)
    zalo.faults[MESSAGE] = refusal(-137)
    assert (zalo.run(), zalo.error) == ([], "zalo.no_money")
    assert zalo.run() == [3]


@slow
@one_database
def test_nothing_is_offered_or_queued_by_default(backoffice):
    tell(backoffice, "/office")
    assert "zalo" not in backoffice.clerk.open("/office/notices/settings").text
    backoffice.clerk.open(OWN)
    assert backoffice.clerk.fill_in(OWN, phone="0912345678").status_code == 400
    assert backoffice.rows(jobs, "kind") == []


@slow
@one_database
def test_read_notices_closed_accounts_and_old_numbers_are_left_out(backoffice, zalo):
    zalo.agree(f"person:{CLERK}")
    tell(backoffice, "/office", due=None)
    assert zalo.run(-1) == []
    assert zalo.run(24 * 60) == [8]
    reader = backoffice.guest()
    reader.open(zalo.link)
    zalo.agree(f"person:{CLERK}", "0912345671")
    reader.send(zalo.link.removeprefix(backoffice.origin), stop="yes")
    tell(backoffice, "/office")
    assert zalo.run() == [8, 1]
    tell(backoffice, "/office")
    with write(backoffice.office) as connection:
        mark_read(connection, CLERK, 0, 99, 1)
    assert zalo.run() == [8, 1]
    tell(backoffice, "/office")
    execute(backoffice, closed_account.insert().values(person=CLERK))
    assert zalo.run() == [8, 1]


@slow
@one_database
def test_a_suspended_delegate_is_sent_no_link(backoffice, zalo):
    join_group(backoffice, SON)
    zalo.agree(f"person:{SON}")
    days = {"first_day": date(2020, 1, 1), "paper": "12", "end_paper": ""}
    execute(backoffice, suspension.insert().values(person=SON, **days))
    for occasion, sent in (("while suspended", []), ("afterwards", [8])):
        with write(backoffice.office) as connection:
            assert queue_message(connection, f"person:{SON}", "/my", occasion)
        assert zalo.run() == sent
        execute(backoffice, suspension.delete())


@slow
def test_a_delegate_without_mail_gets_each_letter_once(backoffice, zalo):
    join_group(backoffice, SON)
    delegate = backoffice.signed_in(SON, Door.SEAT)
    delegate.open("/my/zalo")
    delegate.follow(delegate.fill_in("/my/zalo", phone="0912345678"))
    mailing = Mailing(LETTERS, 1, "/my/opinions/1")
    day = date(2026, 12, 1)
    roster = [Delegate(id=SON, name="Sơn", listed="Sơn")]
    with write(backoffice.office) as connection:
        for occasion in ("request", "request", reminder_of(day)):
            mailing.send(connection, backoffice.doors.settings, occasion, roster, day)
        assert mailing.last_day(connection) == day
    assert zalo.run() == [8, 8, 8]
    assert 'href="/my/opinions/1"' in backoffice.guest().open(zalo.link).text
    delegate.follow(delegate.fill_in("/my/zalo", stop="yes"))
    assert text("vi", "zalo.not_agreed") in delegate.text()


@slow
@one_database
def test_a_link_holder_is_told_of_mail_but_not_of_its_key(backoffice, zalo, street, smtp):
    names = ("smtp_host", "smtp_port", "smtp_security", "smtp_from")
    zalo.configure(**{name: getattr(smtp.settings, name) for name in names})
    smtp.start()
    case = street.routed()
    with street.change() as tx:
        link = LINKS.grant(tx, case, store.get_case(tx.connection, case).body, ADDRESS)
        path = f"/case/{LINKS.keys.new(tx.connection, link, tx.now)}"
        OUTBOX.post(tx.connection, link, "feedback.notice_given", {}, tx.now)
    holder = backoffice.guest()
    assert holder.open(f"{path}x/zalo").status_code >= 400
    assert f"{path}/zalo" in holder.open(path).text
    holder.open(f"{path}/zalo")
    holder.follow(holder.fill_in(f"{path}/zalo", phone="0912345678"))
    backoffice.work()
    assert zalo.states == ["sent", "sent"]
    assert "/case/" not in holder.open(zalo.link).text
    assert text("vi", "zalo.read_mail") in holder.text()


@slow
@one_database
def test_only_a_fresh_answer_to_this_session_connects(backoffice, zalo):
    first = zalo.refresh_token
    callback = zalo.grant_permission()
    for wrong in (f"{callback}é", callback.replace("code=", "error="), callback.split("?")[0]):
        assert zalo.admin.open(wrong).status_code == 400
    backoffice.now += 31 * MINUTE
    assert zalo.admin.open(callback).status_code == 400
    backoffice.now -= 31 * MINUTE
    assert zalo.refresh_token == first
    for _ in range(2):
        zalo.admin.follow(zalo.admin.open(callback))
        assert not zalo.error
    zalo.parameters = ["title"]
    zalo.admin.fill_in(PATH, test="")
    assert zalo.error == "zalo.template_parameters"
    zalo.configure(zalo_secret="wrong")
    zalo.admin.fill_in(PATH, test="")
    assert zalo.error == "zalo.connect_again"
    zalo.configure(zalo_api_url=f"{backoffice.doors.settings.zalo_oauth_url}/other")
    zalo.admin.fill_in(PATH, test="")
    assert zalo.error == "zalo.not_connected"
    zalo.admin.send(f"{PATH}/disconnect")
    backoffice.work()
    assert set(backoffice.rows(jobs, "due_at")) == {(None,)}
    assert backoffice.signed_in(ADMIN, Door.DESK).open(callback).status_code == 400


@slow
@one_database
def test_messages_outlast_outages_and_one_refusal_blocks_no_other(backoffice, zalo):
    zalo.queue(1)
    for reply in UNUSABLE:
        zalo.faults[TEMPLATE] = lose_answer(reply)
        assert zalo.run() == []
        assert zalo.error.startswith("connections.")
    for fault in (lambda _: (503, "<html>"), refusal(-144), refusal(-115)):
        zalo.faults[MESSAGE] = fault
        assert zalo.run() == []
    assert "-115 No 84…" in zalo.admin.open(PATH).text
    zalo.faults[MESSAGE] = refusal(-124)
    assert zalo.run() == [1]
    for code, digits in ((-118, (2, 3)), (-1, (4, 5))):
        zalo.queue(*digits)
        zalo.faults[MESSAGE] = refusal(code)
        assert zalo.run()[-1] == digits[1]
    assert zalo.run(21) == [1, 3, 5, 4]
    assert ("reader:2", True) in backoffice.rows(consents, "recipient", "refused")
    zalo.configure(zalo_per_day=4)
    zalo.queue(6)
    zalo.agree(f"person:{CLERK}")
    tell(backoffice, "/office")
    assert zalo.run()[4:] == [8]
    assert zalo.run(25 * 60)[4:] == [8, 6]
    zalo.queue(7)
    zalo.run(8 * 24 * 60)
    assert zalo.states[-1] == "expired"


@slow
@one_database
def test_only_an_administrator_repeats_what_zalo_may_have_taken(backoffice, zalo, monkeypatch):
    zalo.queue(1, 2, 3, 4, 5, 6, 7)
    for reply in UNUSABLE:
        zalo.faults[MESSAGE] = lose_answer(reply)
        zalo.run()
    zalo.faults[MESSAGE] = crash_at_next_statement(backoffice.office)
    with pytest.raises(Crash):
        zalo.run()
    arrived = Event()
    finished = Event()

    def stall(_handle):
        arrived.set()
        finished.wait(PATIENCE)
        return 200, ""

    zalo.faults[MESSAGE] = stall
    with monkeypatch.context() as patch:
        zalo.faults[TEMPLATE] = lambda handle: patch.setattr(client, "TIMEOUT", 0.5) or handle()
        zalo.run()
    finished.set()
    assert arrived.wait(PATIENCE)
    assert zalo.error == "connections.timeout"
    assert zalo.run(60) == [1, 2, 3, 4, 5, 7]
    assert zalo.states == ["unconfirmed"] * 6 + ["sent"]
    execute(backoffice, messages.update().where(messages.c.id >= 6).values(sent_at=1))
    zalo.admin.open(PATH)
    zalo.admin.send(f"{PATH}/resend")
    assert zalo.run() == [1, 2, 3, 4, 5, 7, 6]


@slow
def test_a_second_worker_neither_refreshes_nor_sends_the_same(zalo):
    seen = []

    def run_another(handle):
        seen.append(zalo.run())
        return handle()

    zalo.queue(1, 2)
    zalo.access_token = "expired"
    zalo.faults = {TOKEN: run_another, MESSAGE: run_another}
    assert zalo.run() == [2, 1]
    assert seen == [[], [2]]


@slow
@one_database
def test_the_refresh_token_is_kept_alive_and_survives_a_crash(backoffice, zalo, monkeypatch):
    backoffice.work()
    (due_at,) = [at for (at,) in backoffice.rows(jobs, "due_at") if at]
    assert round((due_at - machine_time()) / DAY) == 7
    monkeypatch.setattr(tokens, "queue_time", lambda _: due_at)
    zalo.faults[TOKEN] = crash_at_next_statement(backoffice.office)
    with pytest.raises(Crash):
        zalo.run()
    renewed = zalo.refresh_token
    zalo.queue(1)
    due_at += tokens.LEASE
    assert zalo.run() == [1]
    assert zalo.refresh_token == renewed
    due_at += 7 * DAY
    zalo.run()
    assert zalo.refresh_token != renewed
    assert not zalo.error


@slow
@one_database
def test_a_lost_refresh_needs_the_administrator_only_if_zalo_acted(zalo):
    zalo.queue(1)
    zalo.access_token = "expired"
    zalo.faults[TOKEN] = lambda _: (502, "<html>")
    assert zalo.run() == []
    assert zalo.run() == [1]
    zalo.queue(2)
    zalo.access_token = "expired"
    zalo.faults[TOKEN] = lose_answer((200, ""))
    zalo.run()
    assert zalo.run() == [1]
    assert zalo.error == "zalo.connect_again"
    zalo.connect()
    assert zalo.run() == [1, 2]
