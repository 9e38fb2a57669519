"""The technicians' personal accounts, and the networks from which their page opens."""

import re
from contextlib import ExitStack
from typing import get_args

import pyotp
import pytest
from starlette.testclient import TestClient

from hub.auth import audit
from hub.catalogue import catalogue
from hub.errors import UserError
from hub.meeting.base import SECOND
from nghitruong.province import settings as province_settings
from nghitruong.province.actions import Name
from nghitruong.province.commands import environment
from nghitruong.province.control import control_application
from nghitruong.province.page import TechnicianPage
from nghitruong.province.province import Province
from nghitruong.province.sign_in import SignIn
from tests.hub.auth.hall import START
from tests.office.administration.admin.audit.collector import Collector
from tests.office.administration.admin.audit.reading import csv_rows
from tests.support.machine import needs

ORIGIN = "https://quan-tri.hdnd.example"
PASSWORD = "Mật khẩu số 1 dài"
VALUES = {"name": "tỉnh Hương Giang", "domain": "hdnd.example", "organ_id": "H99.01"}


class Server:
    def __init__(self, folder, stack, **values):
        province = Province(province_settings.create(folder, VALUES | values))
        province.register_own()
        self.now = START
        self.page = page = TechnicianPage(province, SignIn())
        page.technicians.now = lambda: self.now
        stack.callback(page.technicians.close)
        control = control_application(province, page.sign_in, page.technicians)
        self.shell = stack.enter_context(TestClient(control))
        self.browser = stack.enter_context(
            TestClient(page.application(), base_url=ORIGIN, follow_redirects=False)
        )

    def set_up(self):
        link = self.shell.post("/account", content="nam").text
        form = self.browser.get(link).text
        self.phone = pyotp.TOTP(re.search(r"<code>([A-Z2-7 ]+)</code>", form)[1].replace(" ", ""))
        fields = {"secret": field(form, "secret"), "password": PASSWORD, "again": PASSWORD}
        assert self.browser.post(link, data=fields).status_code == 400
        assert self.browser.post(link, data=fields | {"code": self.code()}).status_code == 303
        assert self.browser.get(link).status_code == 403

    def code(self):
        self.now += 30 * SECOND
        return self.phone.at(self.now // SECOND)

    def sign_in(self, code):
        fields = {"login": "nam", "old_password": PASSWORD, "old_code": code}
        return self.browser.post("/sign-in", data=fields).status_code

    def status(self, path="/", **headers):
        return self.browser.get(path, headers=headers).status_code


def field(page, name):
    return re.search(rf'name="{name}" value="([^"]+)"', page)[1]


@pytest.fixture
def serve(tmp_path):
    with ExitStack() as stack:
        yield lambda **values: Server(tmp_path, stack, **values)


def test_the_first_account_replaces_the_link_and_needs_its_phone(serve):
    server = serve()
    unused = server.shell.post("/link").text
    server.set_up()
    assert server.shell.post("/link").text == "province.account_needed"
    token = field(server.browser.get("/").text, "token")
    server.browser.post("/out", data={"token": token})
    assert server.status() == 403
    server.browser.post(unused)
    assert server.status() == 403
    assert server.sign_in("") == 403
    assert (server.sign_in(server.code()), server.status()) == (303, 200)
    server.shell.request("DELETE", "/account", content="nam")
    assert (server.status(), server.sign_in(server.code())) == (403, 403)
    assert server.shell.post("/account", content="../x").text == "province.bad_login"


def test_a_level_ends_an_idle_sign_in_expires_the_password_and_binds_the_councils(serve):
    server = serve(security_level=3)
    assert server.shell.post("/link").status_code == 409
    province = server.page.province
    assert environment(province.settings, province.own.record)["NGHITRUONG_SECURITY_LEVEL"] == "3"
    server.set_up()
    assert server.status() == 200
    server.now += 240 * SECOND
    assert server.status("/progress") == 200
    server.now += 60 * SECOND
    assert server.status() == 403
    for _ in range(2):
        server.now += 30 * 86_400 * SECOND
        assert server.sign_in(server.code()) == 303
    assert server.browser.get("/").headers["location"] == "/password"
    fields = {
        "token": field(server.browser.get("/password").text, "token"),
        "old_password": PASSWORD,
        "old_code": server.code(),
        **dict.fromkeys(("password", "again"), f"{PASSWORD}!"),
    }
    assert server.browser.post("/password", data=fields).status_code == 303
    assert server.status() == 200


def test_the_page_opens_only_from_the_named_networks(serve, tmp_path):
    server = serve(admin_networks="198.51.100.0/24")
    link = server.shell.post("/link").text
    assert server.status(link) == 403
    assert server.status(link, **{"x-forwarded-for": "203.0.113.9"}) == 403
    assert server.status(link, **{"x-forwarded-for": "198.51.100.4"}) == 200
    with pytest.raises(UserError):
        province_settings.parse(tmp_path, VALUES | {"admin_networks": "office"})


def test_the_log_names_who_did_what_and_can_be_filtered_and_exported(serve):
    server = serve()
    server.set_up()
    own = server.page.province.own.record.name
    token = field(server.browser.get("/").text, "token")
    for fields in ({"action": "quota", "quota_mb": "900"}, {"action": "move_in", "code": "zq-zq"}):
        headers = {"x-forwarded-for": "198.51.100.4"}
        server.browser.post(
            "/act", data={"token": token, "council": own, **fields}, headers=headers
        )
    quota = {"action": "quota", "council": own, "quota_mb": 800}
    server.shell.post("/?actor=shell:nam", json=quota)
    server.browser.get("/links.csv")

    def rows(query: str) -> list[list[str]]:
        return csv_rows(server.browser.get(f"/log/export?language=en&{query}"))

    assert [[*row[2:6], row[7]] for row in rows("action=administered")] == [
        ["shell:nam", "Save the quota", own, "value: 900 → 800", ""],
        ["nam (nam)", "Save the quota", own, "value: 5120 → 900", "198.51.100.4"],
    ]
    [refused] = rows("action=refused&person=nam")
    assert "Move in" in refused[6]
    assert "zq" not in str(rows("")).lower()
    assert len(rows("object=links.csv")) == 1
    page = server.browser.get("/log?person=nam&action=administered").text
    assert ("5120 → 900" in page, "900 → 800" in page) == (True, False)
    assert server.status("/log/export?from=never") == 303
    server.browser.post("/out", data={"token": token})
    assert (server.status("/log"), server.status("/log/export")) == (403, 403)


def test_every_action_has_words_for_the_log():
    assert {f"province.do_{name}" for name in get_args(Name)} <= catalogue("vi").keys()


@pytest.mark.slow
@needs("rsyslogd")
def test_the_log_reaches_a_collector_that_was_down(serve, tmp_path_factory, monkeypatch):
    collector = Collector(tmp_path_factory.mktemp("syslog") / "collector")
    monkeypatch.setenv("SSL_CERT_FILE", str(collector.certificate))
    server = serve(syslog_host="127.0.0.1", syslog_port=collector.port)
    server.set_up()
    log = server.page.audit_log
    log.log_settings(server.page.province.settings)
    log.forward()
    assert "does not take the log" in server.browser.get("/log?language=en").text
    collector.start()
    try:
        log.forward()
        server.shell.request("DELETE", "/account", content="nam")
        log.forward()
        count = len(audit.entries(server.page.technicians.auth))
        bodies = [body for _, body in collector.received(count)]
    finally:
        collector.stop()
    assert [body["id"] for body in bodies] == [str(number + 1) for number in range(count)]
    assert {"setting": "syslog_host"} in [body["details"] for body in bodies]
    assert log.failure is None
