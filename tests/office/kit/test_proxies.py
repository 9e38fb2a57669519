"""A proxy setting that cannot be used is explained, and its password is not quoted."""

import os
from base64 import b64encode
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from hub.catalogue import LANGUAGES, text
from office.kit.connections import ServiceError, http

SERVICE = "http://service.test/status"  # only the proxy gets this name


class Proxy(BaseHTTPRequestHandler):
    """Answers with the address and the credentials that it got."""

    def do_GET(self):
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(f"{self.path} {self.headers['Proxy-Authorization']}".encode())


@pytest.fixture
def port(monkeypatch):
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    with HTTPServer(("127.0.0.1", 0), Proxy) as server:
        Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server.server_port
        server.shutdown()


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("ALL_PROXY", "socks://an:secret@127.0.0.1:{port}"),
        ("ALL_PROXY", "socks5://an:secret@127.0.0.1:{port}"),
        ("HTTP_PROXY", "http://an:secret#1@127.0.0.1:{port}"),
        ("HTTP_PROXY", "http://127.0.0.1:{port}#secret@127.0.0.1:{port}"),  # reads as an address
        ("http_proxy", "an:secret/1@127.0.0.1:{port}"),
    ],
)
def test_an_unusable_proxy_is_named_as_the_cause(name, value, port, monkeypatch):
    monkeypatch.setenv(name, value.format(port=port))
    with pytest.raises(ServiceError) as failure:
        http.request("GET", SERVICE, allow_http=True)
    error = failure.value
    assert (error.reason, error.temporary, error.maybe_done) == (
        "connections.bad_proxy",
        True,
        False,
    )
    assert error.__suppress_context__
    for language in LANGUAGES:
        message = text(language, error.reason, **error.values)
        assert name.upper() in message
        assert "secret" not in message


def test_a_password_that_is_written_as_the_message_says_reaches_the_proxy(port, monkeypatch):
    monkeypatch.setenv("HTTP_PROXY", f"http://an:secret%231@127.0.0.1:{port}")
    answer = http.request("GET", SERVICE, allow_http=True).content
    assert answer == SERVICE.encode() + b" Basic " + b64encode(b"an:secret#1")


def test_a_service_on_this_machine_needs_no_proxy(port, monkeypatch):
    monkeypatch.setenv("ALL_PROXY", f"socks://127.0.0.1:{port}")
    assert http.request("GET", f"http://127.0.0.1:{port}/status").content == b"/status None"
