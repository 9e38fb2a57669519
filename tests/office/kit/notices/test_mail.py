"""Notices through the job queue to a real SMTP server on this machine."""

import asyncio
import socket
import ssl
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import UTC, date, datetime
from email import message_from_bytes, policy
from pathlib import Path
from types import SimpleNamespace

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from msgspec.structs import replace
from sqlalchemy import Engine, select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write
from hub.auth import certificates
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
    current_workspace,
)
from office.kit.jobs import Retry, queue
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from office.kit.notices import notify, unread
from office.kit.notices.inbox import MAX_NOTICES, list_notices, mark_read
from office.kit.notices.mail import MAIL, TRIAL, enqueue_trial
from office.kit.notices.mail_check import check_server, server_failure
from office.kit.notices.sender import FAULT, Enclosure, send_all, send_mail
from office.kit.notices.tables import mailbox
from office.kit.slice import Slice
from tests.failures import expects_error
from tests.office.deadlines.test_upgrade import migrate_again
from tests.ports import free_port

ADDRESS = "lam@example.test"


def at(time: str) -> int:
    return int(datetime.fromisoformat(f"2026-12-{time}+07:00").timestamp()) * SECOND


class MailServer(ExitStack):
    def __init__(self) -> None:
        super().__init__()
        self.mails, self.answer = [], "250 OK"
        self.settings = Settings(
            origins=("https://hdnd.example.test",),
            smtp_host="127.0.0.1",
            smtp_port=free_port(),
            smtp_security="none",
            smtp_from="vp@example.test",
        )

    def start(self, **options: object) -> None:
        where = "127.0.0.1", self.settings.smtp_port
        controller = Controller(self, *where, server_hostname="mail", ready_timeout=30, **options)
        controller.start()
        self.callback(controller.stop)

    async def handle_DATA(self, server, session, envelope) -> str:
        assert envelope.rcpt_tos == [ADDRESS]
        if self.answer.startswith("250"):
            self.mails.append(message_from_bytes(envelope.content, policy=policy.default))
        return self.answer


@pytest.fixture
def smtp() -> Iterator[MailServer]:
    with MailServer() as server:
        yield server


@pytest.fixture
def work(office_db: Engine, smtp: MailServer, monkeypatch: pytest.MonkeyPatch):
    """Run the jobs that are due at a time, and return the subjects of all mails so far."""
    smtp.start()
    with write(office_db) as connection:
        box = {"person": "lam", "address": ADDRESS, "language": "vi", "muted": "units"}
        connection.execute(mailbox.insert(), box)

    def run(time: str) -> list[str]:
        monkeypatch.setattr(queue, "queue_time", lambda _: at(time))
        Worker(office_db, smtp.settings, [MAIL, TRIAL]).run_due()
        return [mail["Subject"] for mail in smtp.mails]

    return run


def tell(office: Engine, time: str, title: str, person: str = "lam", due: date | None = None):
    with write(office) as connection:
        notify(connection, person, "jobs.notice_done", at(time), link="/x", due=due, title=title)


@pytest.mark.both_databases
def test_one_digest_a_day_and_at_once_what_is_due_today(office_db, smtp, work) -> None:
    tell(office_db, "01 07:00", "đã đọc")
    tell(office_db, "01 09:00", "ngày mai", due=date(2026, 12, 2))
    tell(office_db, "01 09:00", "người khác", "khoi")
    with write(office_db) as connection:
        mark_read(connection, "lam", 1, 1, 1)
        notify(connection, "lam", "units.changed", at("01 10:00"), link="/", unit="muted")
    tell(office_db, "02 00:10", "hôm nay", due=date(2026, 12, 2))  # still the 1st in UTC
    assert work("02 00:10") == ["Đã xong: hôm nay"]
    tell(office_db, "02 06:59", "sáng sớm")
    assert len(work("02 06:59")) == 1
    assert work("02 07:00")[1:] == work("03 07:00")[1:] == ["2 thông báo chưa đọc"]
    lines = smtp.mails[1].get_content().splitlines()
    assert lines[:4] == [
        "Đã xong: ngày mai",
        "https://hdnd.example.test/x",
        "",
        "Đã xong: sáng sớm",
    ]
    with office_db.connect() as connection:  # with a job a notice, two workers would both send
        assert len(connection.execute(select(jobs)).all()) == 2


def test_a_digest_that_the_delegation_began_carries_the_councils_notices_too(office_db, smtp, work):
    call_in_workspace(DELEGATION_WORK, tell, office_db, "01 06:00", "của Đoàn")
    tell(office_db, "01 06:30", "của Hội đồng")
    assert work("01 07:00") == ["2 thông báo chưa đọc"]


@pytest.mark.both_databases
@pytest.mark.parametrize("state", ["given_up", "cancelled"])
def test_an_upgrade_sends_the_mail_that_failed_on_the_workspace(office_db, work, state) -> None:
    tell(office_db, "01 06:00", "của Đoàn")
    args = {"person": "lam", "at": at("01 07:00")}
    fault = {"key": "jobs.fault", "values": {"error": "TypeError"}, "link": ""}
    as_released = {"args": args | {"workspace": "delegation"}, "outcome": fault, "attempts": 4320}
    with write(office_db) as connection:
        connection.execute(jobs.update().values(state=state, due_at=None, **as_released))
        connection.execute(jobs.insert().values(kind="other", args={"n": 1}, state="waiting"))
        connection.exec_driver_sql("ALTER TABLE job DROP COLUMN workspace")
        migrate_again(connection, "kit.jobs/0002_keep_workspace_apart")
        stored = connection.execute(select(jobs.c.args, jobs.c.workspace).order_by(jobs.c.id))
        assert stored.all() == [(args, "delegation"), ({"n": 1}, "council")]
    assert work("31 09:00") == (["Đã xong: của Đoàn"] if state == "given_up" else [])


def judge_notices(monkeypatch, is_outdated):
    slices = [Slice(notice_outdated=is_outdated)]
    monkeypatch.setattr("office.kit.notices.mail.slices", lambda: slices)


@pytest.mark.parametrize("first", [COUNCIL_WORK, DELEGATION_WORK])
def test_a_digest_keeps_the_work_that_only_the_other_body_sees(
    office_db, smtp, work, monkeypatch, first
):
    judge_notices(monkeypatch, lambda _, row, __: row.facts["title"] != current_workspace())
    for title in ("finished", COUNCIL_WORK, DELEGATION_WORK):
        call_in_workspace(first, tell, office_db, "01 06:00", title)
    assert work("01 07:00") == ["2 thông báo chưa đọc"]
    assert "finished" not in smtp.mails[0].get_content()


@expects_error("a mail of job 1 failed")
def test_a_faulty_notice_waits_and_the_others_go_once(office_db, work, monkeypatch):
    judge_notices(monkeypatch, lambda _, row, __: {"một": False, "ba": False}[row.facts["title"]])
    for title in ("một", "hai", "ba"):
        tell(office_db, "01 06:00", title)
    assert work("01 07:00") == work("01 07:10") == ["2 thông báo chưa đọc"]
    with office_db.connect() as connection:
        job = connection.execute(select(jobs)).one()
    assert (job.state, job.outcome["key"]) == ("waiting", FAULT)
    judge_notices(monkeypatch, lambda *_: False)
    assert work("01 07:20")[1:] == ["Đã xong: hai"]


@expects_error("a mail of job 1 failed")
def test_a_faulty_mail_holds_up_no_other_unless_the_database_fails():
    job, seen = SimpleNamespace(id=1, settings=Settings()), []

    def send(_job, error):
        if error:
            raise error
        seen.append("sent")

    def record(_job, _mail, error):
        seen.append(error.reason)

    with pytest.raises(Retry, match=FAULT):
        send_all(job, [TypeError(), None, Retry("busy")], send, record)
    with pytest.raises(SQLAlchemyError):
        send_all(job, [SQLAlchemyError(), None], send, record)
    assert seen == [FAULT, "sent", "busy"]


def test_only_who_has_the_office_is_led_to_its_settings(office_db, smtp, work) -> None:
    with write(office_db) as connection:
        notify(connection, "lam", "jobs.notice_done", at("01 06:00"), link="/tablet", title="a")
    work("01 07:00")
    tell(office_db, "02 06:00", "b")
    work("02 07:00")
    assert ["/office/notices/settings" in one.get_content() for one in smtp.mails] == [False, True]


def test_a_busy_server_is_tried_again_and_without_one_nothing_fails(office_db, smtp, work) -> None:
    tell(office_db, "01 06:00", "một")
    smtp.answer = "451 later"
    assert work("01 07:00") == []
    smtp.answer = "250 OK"
    assert work("01 07:01") == ["Đã xong: một"]
    tell(office_db, "01 08:00", "hai")
    smtp.settings = Settings()
    assert len(work("02 07:00")) == 1
    with office_db.connect() as connection:
        assert list(connection.scalars(select(jobs.c.state))) == ["done", "done"]


@expects_error("is given up: notices.mail_refused")
def test_mail_is_retried_every_ten_minutes_for_thirty_days(office_db, smtp, work) -> None:
    tell(office_db, "01 06:00", "một")
    smtp.answer = "451 later"
    with write(office_db) as connection:
        connection.execute(jobs.update().values(attempts=30 * 24 * 6 - 2))
    for time, expected in (
        ("31 06:50", ("waiting", at("31 07:00"))),
        ("31 07:00", ("given_up", None)),
    ):
        work(time)
        with office_db.connect() as connection:
            assert connection.execute(select(jobs.c.state, jobs.c.due_at)).one() == expected


def test_a_server_that_timed_out_is_not_waited_for_again_at_once(smtp, monkeypatch) -> None:
    monkeypatch.setattr("office.kit.notices.smtp.TIMEOUT", 0.05)
    monkeypatch.setattr("office.kit.notices.smtp._skip_until", {})
    with socket.create_server(("127.0.0.1", smtp.settings.smtp_port)) as silent:
        for _ in range(2):
            with pytest.raises(Retry, match="unreachable"):
                send_mail(smtp.settings, ADDRESS, "a", "b")
        silent.setblocking(False)
        silent.accept()[0].close()
        with pytest.raises(BlockingIOError):
            silent.accept()


def test_a_test_mail_that_is_given_up_becomes_a_notice(office_db, smtp, work) -> None:
    for smtp.answer in ("250 OK", "550 no such user"):
        with write(office_db) as connection:
            enqueue_trial(connection, "lam", ADDRESS, "en", at("01 09:00"))
        assert work("01 09:00") == ["A test mail from Nghị Trường"]
    with office_db.connect() as connection:
        assert list_notices(connection, "lam")[0].key == "jobs.notice_given_up"
        assert "550 no such user" in str(connection.scalars(select(jobs.c.outcome)).all())


def test_only_the_newest_notices_of_each_person_are_kept(office_db: Engine) -> None:
    tell(office_db, "01 09:00", "ở lại", "khoi")
    with write(office_db) as connection:
        for number in range(MAX_NOTICES + 1):
            notify(connection, "lam", "jobs.notice_done", number, link="/", title="")
        assert (unread(connection, "lam"), unread(connection, "khoi")) == (MAX_NOTICES, 1)
        assert list_notices(connection, "lam")[-1].at == 1


@pytest.mark.parametrize("typed", ["a\r\nCc: x@example.test", "=?utf-8?q?a=0ACc:_x@example.test?="])
def test_typed_text_makes_no_header(smtp: MailServer, typed: str) -> None:
    smtp.start()
    send_mail(smtp.settings, ADDRESS, typed, typed)
    assert "Cc" not in smtp.mails[0]
    assert "Cc:" in smtp.mails[0]["Subject"]


def test_a_server_that_is_down_or_cannot_encrypt_gets_nothing(smtp: MailServer) -> None:
    with pytest.raises(Retry, match="unreachable"):
        send_mail(smtp.settings, ADDRESS, "a", "b")
    smtp.start()
    with pytest.raises(Retry, match="insecure"):
        send_mail(replace(smtp.settings, smtp_security="starttls"), ADDRESS, "a", "b")
    assert not smtp.mails


@pytest.mark.filterwarnings("ignore:Session.login_data")  # aiosmtpd warns about its own use
@pytest.mark.parametrize(("security", "option"), [("starttls", "tls"), ("tls", "ssl")])
@expects_error("SMTP session exception", always=False)
def test_the_password_goes_to_a_trusted_server_only(
    smtp: MailServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, security: str, option: str
) -> None:
    pair = certificates.ensure_server(tmp_path, "HĐND", ["127.0.0.1"], datetime.now(UTC))
    context, logins = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH), []
    context.load_cert_chain(pair.certificate, pair.key)
    smtp.start(
        authenticator=lambda *given: logins.append(given[-1]) or AuthResult(success=True),
        auth_require_tls=False,
        **{f"{option}_context": context},
    )
    settings = replace(smtp.settings, smtp_security=security, smtp_user="vp", smtp_password="pw")
    with pytest.raises(UserError, match="insecure"):
        send_mail(settings, ADDRESS, "a", "b")
    monkeypatch.setenv("SSL_CERT_FILE", str(certificates.authority_file(tmp_path)))
    send_mail(settings, ADDRESS, "a", "b")
    assert (logins, len(smtp.mails)) == ([(b"vp", b"pw")], 1)


@pytest.mark.slow
def test_headers_arrive_unchanged_wherever_they_are_folded(smtp) -> None:
    smtp.start()
    sender = "van-phong@van-phong-doan-dbqh-va-hdnd.uy-ban-nhan-dan-tinh.example.test"
    settings = replace(smtp.settings, smtp_from=sender)
    title = "Giấy triệu tập kỳ họp thứ 9 HĐND tỉnh khóa XIX, nhiệm kỳ 2026 - 2031 (về đầu tư công)"
    subjects = [f"{'x' * shift} {title} {title}" for shift in range(1, 80, 2)]
    subjects += ["Plain", "A long one " * 12 + "ends", "x" * 200]
    for subject in subjects:
        files = [Enclosure(f"{subject}.pdf", "application/pdf", b"1")]
        send_mail(settings, ADDRESS, subject, title, files)
    assert [mail["Subject"] for mail in smtp.mails] == subjects
    for mail, subject in zip(smtp.mails, subjects, strict=True):
        assert next(mail.iter_attachments()).get_filename() == f"{subject}.pdf"
        assert mail["From"] == f"Nghị Trường <{sender}>"
        assert dict(mail.raw_items())["Message-ID"].startswith("<")


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        ("550-5.4.5 Daily user sending limit exceeded.\r\n550 5.4.5 gsmtp", "limit"),
        ("554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "limit"),
        ("552 5.2.2 The recipient's mailbox is over quota", "refused"),
    ],
)
def test_only_the_senders_quota_is_an_outage(smtp: MailServer, answer: str, reason: str) -> None:
    smtp.start()
    smtp.answer = answer
    with pytest.raises(UserError, match=f"mail_{reason}") as caught:
        send_mail(smtp.settings, ADDRESS, "a", "b")
    is_outage = reason == "limit"
    assert isinstance(caught.value, Retry) == is_outage
    assert bool(server_failure(smtp.settings, caught.value)) == is_outage


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        ("550 5.7.30 Basic authentication is not supported for Client Submission", "passwords_off"),
        ("535 5.7.139 SmtpClientAuthentication is disabled for the Tenant", "passwords_off"),
        ("535 5.7.139 Authentication unsuccessful, the credentials were incorrect", "password"),
    ],
)
def test_a_provider_without_passwords_is_named(smtp: MailServer, answer: str, reason: str) -> None:
    refusal = AuthResult(success=False, handled=False, message=answer)
    smtp.start(authenticator=lambda *_: refusal, auth_require_tls=False)
    with pytest.raises(UserError) as caught:
        check_server(replace(smtp.settings, smtp_user="vp", smtp_password="pw"))
    assert caught.value.reason.partition(".mail_")[2] == reason


@pytest.mark.parametrize(
    ("answer", "is_ours"),
    [
        ("553 5.7.1 <vp@example.test>: Sender address rejected: not owned by user", True),
        ("554 5.7.1 <lam@example.test>: Relay access denied", True),
        ("554 5.7.1 <unknown[10.0.0.2]>: Client host rejected: Access denied", True),
        ("530 5.7.0 Must issue a STARTTLS command first", True),
        ("554 5.2.252 SendAsDenied; vp not allowed to send as hdnd", True),
        ("550 5.1.1 <lam@example.test>: Recipient address rejected: User unknown", False),
        ("550 5.1.1 Recipient address rejected: User unknown in relay recipient table", False),
        ("552 5.2.2 Mailbox full", False),
    ],
)
def test_a_refusal_of_our_sender_is_the_servers_fault_and_is_retried(smtp, answer, is_ours):
    async def refuse(*_):
        return answer

    smtp.handle_RCPT = refuse
    smtp.start()
    with pytest.raises(UserError, match="mail_refused") as caught:
        send_mail(smtp.settings, ADDRESS, "a", "b")
    failure = server_failure(smtp.settings, caught.value)
    assert (isinstance(caught.value, Retry), bool(failure)) == (is_ours, is_ours)
    assert not failure or (failure.reason, failure.values["answer"]) == (
        "admin.mail_sender",
        answer[:3],
    )


def test_mail_waits_while_our_password_is_refused(smtp):
    refusal = AuthResult(success=False, handled=False, message="535 5.7.8 Bad credentials")
    smtp.start(authenticator=lambda *_: refusal, auth_require_tls=False)
    with pytest.raises(Retry, match="sign_in_refused"):
        send_mail(replace(smtp.settings, smtp_user="vp", smtp_password="pw"), ADDRESS, "a", "b")


@pytest.mark.slow
def test_a_server_may_take_long_over_the_message_itself(smtp, monkeypatch):
    monkeypatch.setattr("office.kit.notices.smtp.TIMEOUT", 2)
    monkeypatch.setattr("office.kit.notices.smtp._skip_until", {})
    accept = smtp.handle_DATA

    async def scan(server, session, envelope):
        await asyncio.sleep(2.5)
        return await accept(server, session, envelope)

    smtp.handle_DATA = scan
    smtp.start()
    send_mail(smtp.settings, ADDRESS, "a", "b")
    assert len(smtp.mails) == 1
    monkeypatch.setattr("office.kit.notices.smtp.MESSAGE_TIMEOUT", 0.1)
    with pytest.raises(Retry, match="unconfirmed"):
        send_mail(smtp.settings, ADDRESS, "a", "b")


def test_mail_waits_for_a_server_that_takes_only_tokens(smtp: MailServer) -> None:
    smtp.auth_XOAUTH2 = lambda *_: None
    smtp.start(auth_exclude_mechanism=["LOGIN", "PLAIN"], auth_require_tls=False)
    with pytest.raises(Retry, match="passwords_off"):
        send_mail(replace(smtp.settings, smtp_user="vp", smtp_password="pw"), ADDRESS, "a", "b")
