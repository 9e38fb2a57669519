"""The technicians' personal accounts, and the networks from which their page opens."""

import re
from contextlib import ExitStack

import pyotp
import pytest
from starlette.testclient import TestClient

from hub.meeting.base import SECOND, UserError
from nghitruong.province import settings as province_settings
from nghitruong.province.commands import environment
from nghitruong.province.control import control_application
from nghitruong.province.page import TechnicianPage
from nghitruong.province.province import Province
from nghitruong.province.sign_in import SignIn
from tests.hub.auth.hall import START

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
