"""Messages through a real SMTP server and a real HTTP gateway on this machine."""

import json
import re
import secrets
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from urllib.parse import parse_qs

import pytest
from msgspec.structs import replace

from hub.auth.service import MINUTE
from nghitruong.demo.office.feedback_messages import link_to_judge
from office.casework.feedback import answers, dispatch
from office.casework.feedback.identity import Contact
from office.casework.feedback.intake import Report, join
from office.casework.feedback.links import find_key_holder
from office.casework.feedback.messages.erasure import erase_contacts
from office.casework.feedback.messages.tables import mails, texts
from office.casework.feedback.rules import Reason
from office.casework.feedback.tables import reporters
from tests.office.casework.feedback.messages.helpers import run
from tests.office.kit.notices.helpers import ADDRESS, smtp

__all__ = ["smtp"]
PHONE = Contact(phone="0912 345 678")


class Taking(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["content-length"])).decode()
        status, answer = self.server.answer
        if answer == b"taken":
            self.server.got.append((self.headers["x-key"], body))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *_) -> None:
        pass


@pytest.fixture
def gateway(street):
    with HTTPServer(("127.0.0.1", 0), Taking) as server:
        server.got, server.answer = [], (200, b"taken")
        url = f"http://127.0.0.1:{server.server_port}/send"
        street.house.set(sms_url=url, sms_header="X-Key: abc", sms_accepted="taken")
        Thread(target=server.serve_forever, args=(0.02,)).start()
        yield server
        server.shutdown()


def sent(street, table=texts) -> list[tuple[int, str]]:
    return [(who, key) for who, key, at in street.house.rows(table, "link", "key", "sent_at") if at]


@pytest.mark.both_databases
def test_mail_waits_for_its_server_and_brings_a_link_that_opens_the_case(street, smtp):
    names = ("smtp_host", "smtp_port", "smtp_security", "smtp_from")
    case = street.routed(contact=Contact(email=ADDRESS), language="en")
    run(street)  # no server is set
    street.house.set(**{it: getattr(smtp.settings, it) for it in names})
    run(street)  # it is set and absent
    smtp.start()
    smtp.answer = f"535 {ADDRESS} is not signed in"
    run(street)
    street.house.clerk.open("/office/feedback/messages?waiting=1")
    assert "535" in street.house.clerk.text()
    assert ADDRESS not in street.house.clerk.page
    smtp.answer = "250 OK"
    street.answer(case)
    street.do(answers.publish, case)
    run(street)
    run(street)
    assert [it["subject"].split()[-1] for it in smtp.mails] == ["received", "answered"]
    link = re.search(r"http\S+", smtp.mails[1].get_content())[0]
    assert link == link_to_judge(street.house.site)
    with street.house.office.connect() as connection:
        assert find_key_holder(connection, street.seal, case, link).decides
        assert find_key_holder(connection, street.seal, case, link[:-1]) is None
    assert link.partition("#k=")[2] not in str(street.house.rows(mails, *mails.c.keys()))


def test_texts_outlast_a_failing_gateway_and_reach_all_who_follow(street, gateway):
    case, twin = street.routed(contact=PHONE), street.reported(contact=Contact(phone="0987654321"))
    street.reported(contact=Contact(phone="+4915112345678"))
    with street.change() as tx:
        join(tx, street.seal, case, Report(key=secrets.token_hex(16), contact=PHONE))
    for gateway.answer in ((503, b""), (200, b"no credit"), (302, b"")):
        run(street)
    assert sent(street) == []
    gateway.answer = 200, b"taken"
    street.do(dispatch.merge, twin, case)
    street.do(dispatch.ask, case, "Cột số mấy?")
    run(street)
    street.do(dispatch.resume, case, "")
    street.answer(case)
    street.do(answers.publish, case)
    run(street)
    receipts = [(1, "receipt"), (2, "receipt"), (4, "receipt")]
    news = [(2, "merged"), (1, "question"), (1, "answer"), (2, "followed"), (4, "followed")]
    assert sent(street) == receipts + news
    told = [json.loads(body) for _, body in gateway.got]
    assert (gateway.got[0][0], told[0]["to"], len(told)) == ("abc", "84912345678", 8)
    assert all(it["text"].isascii() and len(it["text"]) <= 160 for it in told)


@pytest.mark.slow
def test_what_is_undone_spam_or_too_much_is_not_sent(street, gateway):
    street.house.set(sms_body="n={local}&m={text}", sms_per_day=6)
    undone, spam, first, second, *_ = [street.reported(contact=PHONE) for _ in range(7)]
    run(street)
    assert len(gateway.got) == 5
    with street.change() as mistake:
        dispatch.reject(mistake, undone, Reason.OUT_OF_SCOPE, "")
    street.do(dispatch.reject, spam, Reason.SPAM, "")
    run(street, minutes=0)
    with street.change() as tx:
        tx.undo(mistake.id)
    for case in (first, second):
        street.do(dispatch.reject, case, Reason.COMPLAINT, "Đến nơi tiếp công dân.")
    run(street)
    assert sent(street)[5:] == [(3, "rejection")]
    assert parse_qs(gateway.got[-1][1])["n"] == ["0912345678"]
    street.house.now += 61 * MINUTE
    street.house.app.state.site = replace(street.house.site, auth=street.house.doors)
    street.house.clerk.open("/office")
    assert "đã chờ hơn một giờ" in street.house.clerk.text()
    street.pass_days(1)
    run(street)
    assert sent(street)[6:] == [(4, "rejection")]


def test_a_contact_is_erased_ninety_days_after_its_case_has_ended(street):
    ended, going, twin = (street.routed(contact=PHONE) for _ in range(3))
    street.do(dispatch.merge, twin, going)
    street.do(dispatch.reject, ended, Reason.OUT_OF_SCOPE, "")
    run(street, minutes=0)
    for days, kept in ((89, [1, 2, 3]), (1, [2, 3])):
        street.pass_days(days)
        run(street, erase_contacts, 0)
        assert [id for id, it in street.house.rows(reporters, "id", "contact") if it] == kept
        assert sorted({it for (it,) in street.house.rows(texts, "link")}) == kept
