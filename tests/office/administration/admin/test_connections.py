"""The HTTP client, the page of connections and their health check."""

import logging
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from io import BytesIO
from threading import Event, Thread

import pytest
from msgspec.structs import replace

from db.engine import write
from hub.auth.service import MINUTE
from hub.catalogue import LANGUAGES, text
from office.administration.admin import connection_views
from office.administration.admin.connections import declared_connections
from office.administration.admin.health import checks
from office.administration.admin.health.alerts import problem_id
from office.administration.admin.health.installation import Installation
from office.administration.admin.pages import CONNECTIONS_PATH as PATH
from office.administration.admin.pages import SETTINGS_PATH
from office.administration.admin.settings_views import LISTED
from office.kit.connections import ServiceError, http, record_error, record_success
from office.kit.connections.tables import connection_status
from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.worker import Worker
from office.kit.notices.sender import deliver_mail
from office.kit.stored_settings.allowed import GROUPS, SECRETS, SERVICE_URLS
from tests.office.administration.admin.settings_helpers import SERVER, administrator, effective
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.slow
TOKEN = "zq/secret+1"
EXCHANGE = f"{PATH}/exchange"
AXIS = {"exchange_organ_id": "H99.01", "exchange_url": "https://a.test", "exchange_token": TOKEN}
BUSY = ServiceError("connections.unavailable", "<b>Bảo trì {0}", status=503)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.paths.append(self.path)
        if self.server.reply is None:
            self.server.finished.wait(PATIENCE)
            return
        status, body, headers = self.server.reply
        self.send_response_only(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)


@pytest.fixture
def service():
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.url = f"http://127.0.0.1:{server.server_port}"
        server.paths = []
        server.reply = None
        server.finished = Event()
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.finished.set()
        server.shutdown()


def failure(url, **options):
    with pytest.raises(ServiceError) as caught:
        http.request("GET", url, **options).check().json()
    error = caught.value
    assert all("zq" not in text(language, error.reason, **error.values) for language in LANGUAGES)
    return error.reason.removeprefix("connections."), error.temporary, error.maybe_done


@pytest.mark.parametrize(
    ("reply", "expected"),
    [
        ((200, b"\n<!DOCTYPE html><p>Blocked", {}), ("web_page", True, True)),
        ((403, b"<h1>Blocked", {"Content-Type": "text/html"}), ("web_page", True, False)),
        ((200, b"", {}), ("empty", True, True)),
        ((200, b'["zq"]', {}), ("unreadable", True, True)),
        ((200, b"{}", {"Content-Length": "9"}), ("interrupted", True, True)),
        ((200, b" " * 101, {}), ("too_large", False, True)),
        ((307, b"", {"Location": "/other"}), ("redirected", True, False)),
        ((401, b"expired: zq/secret+1", {}), ("denied", False, False)),
        ((400, b"key=zq%2Fsecret%2B1", {}), ("refused", False, False)),
        ((429, rb'"zq\/secret+1"', {}), ("unavailable", True, False)),
        ((504, b"", {}), ("unavailable", True, True)),
    ],
)
def test_a_bad_reply_is_explained_without_the_secret(service, reply, expected):
    service.reply = reply
    assert failure(service.url, headers={"Authorization": f"Bearer {TOKEN}"}, limit=100) == expected
    assert service.paths == ["/"]


def test_requests_that_get_no_reply(service, monkeypatch):
    assert failure(service.url, headers={"Key": "zq\n"})[0] == "bad_characters"
    assert failure(service.url.removeprefix("http://"))[0] == "bad_url"
    assert failure(service.url, timeout=0.2) == ("timeout", True, True)
    monkeypatch.setattr(http, "LOOPBACK", ())
    assert failure(service.url) == ("plain_http", False, False)


def test_a_good_reply_is_decoded_or_streamed_and_not_logged(service, caplog):
    caplog.set_level(logging.DEBUG)
    service.reply = (200, b'\xef\xbb\xbf{"a": 1}', {"Content-Type": "text/html"})
    url = http.join_url(f" {service.url}// ", "/list?key=zq")
    assert http.request("GET", url).check().json() == {"a": 1}
    file = BytesIO()
    assert http.request("GET", url, into=file).content == b""
    assert file.getvalue() == service.reply[1]
    assert service.paths == ["/list?key=zq"] * 2
    assert "zq" not in caplog.text


def test_every_group_has_a_page_and_every_connection_starts_off(backoffice):
    services = declared_connections()
    assert {*LISTED, *services} == set(GROUPS)
    admin = administrator(backoffice, SETTINGS_PATH)
    assert admin.page.count('data-state="off"') == len(services)
    for name in services:
        assert admin.open(f"{PATH}/{name}").status_code == 200
        admin.fill_in(f"{PATH}/{name}", test="")
        assert admin.refusal() in (
            text("vi", "admin.connection_incomplete"),
            text("vi", "admin.mail_incomplete"),
        )
    assert text("vi", "doors.no_page") in admin.open(f"{PATH}/general").text
    assert "exchange_url" in admin.open("/office/admin/settings/exchange").text


def test_every_secret_is_bound_to_an_address():
    for destination in SECRETS.values():
        assert {*SERVICE_URLS, "smtp_host"} & set(destination)


def test_a_test_uses_the_saved_secret_and_only_at_its_address(backoffice, monkeypatch):
    calls = []

    def check(_office, settings):
        calls.append((settings.exchange_url, settings.exchange_token))
        if len(calls) == 1:
            raise BUSY

    services = {"exchange": replace(declared_connections()["exchange"], test=check)}
    monkeypatch.setattr(connection_views, "declared_connections", lambda: services)
    admin = administrator(backoffice, EXCHANGE)
    admin.follow(admin.fill_in(EXCHANGE, test="", **AXIS | {"exchange_token": f" {TOKEN} "}))
    assert 'data-state="failing"' in admin.page
    assert TOKEN not in admin.page
    assert admin.fill_in(EXCHANGE, test="", exchange_url="https://b.test").status_code == 400
    admin.open(SETTINGS_PATH)
    admin.follow(admin.fill_in(SETTINGS_PATH, test="exchange"))
    assert 'data-state="working"' in admin.page
    assert "&lt;b&gt;Bảo trì {0}" in admin.page
    assert calls == [("https://a.test", TOKEN)] * 2
    admin.open(EXCHANGE)
    admin.follow(admin.fill_in(EXCHANGE, exchange_url="https://b.test", exchange_token="new"))
    assert 'data-state="untested"' in admin.page
    assert (
        text("vi", "admin.connection_test_failed")
        in admin.open("/office/audit?action=changes").text
    )


def test_a_lasting_failure_is_a_health_problem(backoffice):
    def finding(**values):
        settings = replace(backoffice.doors.settings, **values)
        installation = Installation(settings, now, "en", running=True)
        installation.office = office
        installation.has_database = lambda _name: True
        return next(checks.check_connections(installation))

    office = backoffice.office
    now = backoffice.now
    record_error(office, "exchange", now, BUSY)
    assert finding(**AXIS).status == "warning"
    record_error(office, "exchange", now + 15 * MINUTE, BUSY)
    lasting = finding(**AXIS)
    assert lasting.status == "problem"
    assert BUSY.answer in lasting.message("en")
    assert problem_id("connections", lasting) == "connections:connection_failed:exchange"
    assert finding().status == "unused"
    record_success(office, "exchange", now + 16 * MINUTE)
    assert finding(**AXIS).status == "ok"
    record_error(office, "exchange", now + 17 * MINUTE, BUSY)
    assert finding(**AXIS).status == "warning"


@expects_error("is given up: notices.mail_unreachable")
def test_real_mail_sets_the_status_but_a_refused_message_does_not(backoffice):
    kind = JobKind("notices.trial", lambda job: deliver_mail(job, ADDRESS, "A", "B"), attempts=1)

    def send():
        with write(backoffice.office) as connection:
            enqueue(connection, kind)
        Worker(backoffice.office, effective(backoffice), [kind]).run_due()
        return admin.open(SETTINGS_PATH).text

    admin = administrator(backoffice, f"{PATH}/mail")
    with MailServer() as server:
        admin.fill_in(f"{PATH}/mail", **SERVER, smtp_port=str(server.settings.smtp_port))
        assert 'data-state="failing"' in send()
        server.start()
        assert 'data-state="working"' in send()
        server.answer = f"550 not for {ADDRESS}"
        assert 'data-state="working"' in send()
    with backoffice.office.connect() as connection:
        error = connection.execute(connection_status.select()).one().error
    assert error["reason"] == "admin.mail_port_closed"
