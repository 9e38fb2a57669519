"""Exchange and text messages reach their own server, and nothing else."""

from http.server import BaseHTTPRequestHandler
from io import BytesIO
from socketserver import TCPServer
from threading import Thread

import pytest

from hub.settings import Settings
from office.casework.feedback.messages.gateway import send_text
from office.kit.jobs import Retry
from office.papers.exchange.ends.axis import AxisEnd
from office.papers.exchange.ends.port import Away, Rejected, Unanswered


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.requests.append((self.path, self.headers["Authorization"]))
        self.rfile.read(min(int(self.headers["Content-Length"]), 1000))
        self.wfile.write(self.server.answer)


@pytest.fixture
def server():
    with TCPServer(("127.0.0.1", 0), Handler) as server:
        server.requests, server.url = [], f"http://127.0.0.1:{server.server_address[1]}"
        Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
        yield server
        server.shutdown()


def text(server) -> None:
    settings = Settings(
        sms_url=f"{server.url}/sms?v=1", sms_header="Authorization: Key a ", sms_accepted="taken"
    )
    send_text(settings, "0912345678", "Xin chao", "1")


def test_proxy_variables_and_redirects_are_ignored(server, monkeypatch):
    # The server is its own proxy. A request to a proxy would have a whole URL for its path.
    for name in ("http_proxy", "all_proxy"):
        monkeypatch.setenv(name, server.url)
    monkeypatch.setenv("no_proxy", "")
    server.answer = b"HTTP/1.0 307 Moved\r\nLocation: /elsewhere\r\n\r\n"
    with pytest.raises(Away, match=r"ends\.failing"):
        AxisEnd(server.url, "H1", "token ").probe()
    with pytest.raises(Retry, match=r"messages\.refused"):
        text(server)
    assert server.requests == [("/getReceivedEdocList", "Bearer token"), ("/sms?v=1", "Key a")]


def test_a_text_is_not_sent_again_because_its_answer_is_cut_short(server):
    server.answer = b"HTTP/1.0 200 OK\r\nContent-Length: 99\r\n\r\ntaken"
    text(server)
    assert len(server.requests) == 1


def test_a_server_that_hangs_up_on_a_large_package_is_heard(server):
    server.answer = b"HTTP/1.0 413 Large\r\nContent-Length: 0\r\n\r\n"
    with pytest.raises(Rejected):
        AxisEnd(server.url, "H1").send(BytesIO(bytes(20 << 20)), "edoc")


def test_a_package_that_may_have_arrived_is_told_from_one_that_was_not_sent(server):
    server.answer = b""
    with pytest.raises(Unanswered, match=r"ends\.cut_off"):
        AxisEnd(server.url, "H1").send(BytesIO(b"<a/>"), "edoc")
    server.shutdown()
    server.server_close()
    with pytest.raises(Away, match=r"ends\.port_closed") as caught:
        AxisEnd(server.url, "H1").send(BytesIO(b"<a/>"), "edoc")
    assert caught.type is Away
