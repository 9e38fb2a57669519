"""Real processes fail: the axis for a day, and the worker in the middle of a package."""

import json
import pickle
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from threading import Event, Thread
from urllib.parse import urlsplit

import pytest
from msgspec.structs import replace

from db.engine import write
from office.kit.jobs import queue
from office.kit.text import format_timestamp
from office.papers.exchange.outbox import wake
from office.papers.exchange.simulator.server import running
from office.papers.exchange.tables import PATH, link, outbox
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import rounds, two_councils
from tests.office.papers.exchange.outages_helpers import HOUR, TITLES, check_arrived_once, let_pass
from tests.office.papers.registers.desk import read
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE

pytestmark = [on_sqlite, pytest.mark.no_cover, pytest.mark.timeout(180)]


@contextmanager
def killed_at_the_end(*words: object) -> Iterator[subprocess.Popen]:
    command = [sys.executable, "-m", "nghitruong", *map(str, words)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        try:
            yield process
        finally:
            process.kill()


@contextmanager
def axis_process(folder, port: int = 0) -> Iterator[str]:
    with killed_at_the_end(
        "exchange", "simulate", "--state", folder, "--port", port, "--json"
    ) as it:
        yield json.loads(it.stdout.readline())["url"]


@pytest.mark.long
def test_the_axis_is_killed_and_stays_away_for_a_day(tmp_path, office_db, bundled, monkeypatch):
    with ExitStack() as stack:
        with axis_process(tmp_path / "axis") as url:
            us, them = stack.enter_context(two_councils(tmp_path, office_db, exchange_url=url))
            rounds(us, them)
            them.send(them.issue("đang trên Trục"))
            them.round()
        for title in TITLES:
            us.send(us.issue(title))
        us.round()
        ((since,),) = us.rows(link, "away_since")
        for _ in range(24):
            let_pass(monkeypatch, HOUR)
            assert us.work()
        assert us.rows(link, "polled_at")[0][0] - since >= 24 * HOUR
        for page in ("/office", PATH, f"{PATH}/out/1", "/office/outgoing/3"):
            assert f"Trục mất kết nối từ {format_timestamp(since)}" in read(us.clerk, page)
            assert "3 gói chờ gửi được giữ nguyên" in us.clerk.text()
        with axis_process(tmp_path / "axis", urlsplit(url).port):
            let_pass(monkeypatch, HOUR)
            us.work()  # nobody presses anything
            rounds(them, us)
        check_arrived_once(us, them, TITLES)
        check_arrived_once(them, us, ["đang trên Trục"])
        assert "mất kết nối" not in read(us.clerk, PATH)


def test_the_log_has_one_line_at_each_change(tmp_path, office_db, bundled, caplog):
    share = tmp_path / "share"
    with two_councils(tmp_path, office_db, exchange_folder=str(share)) as (us, _):
        rounds(us, us)
        share.mkdir()
        rounds(us, us)
    gone, back = (
        it.getMessage() for it in caplog.records if it.name == "office.papers.exchange.rounds"
    )
    assert f"{share} cannot be reached" in gone
    assert "works again" in back


class Line(ThreadingTCPServer):
    """Carries calls to the axis, and stalls the second of one operation at a chosen point."""

    def __init__(self, axis: tuple[str, int], operation: str, point: str) -> None:
        super().__init__(("127.0.0.1", 0), Carrier)
        self.axis, self.operation, self.points = axis, operation, iter(("", point))
        self.stalled, self.freed = Event(), Event()
        self.url = f"http://127.0.0.1:{self.server_address[1]}"


class Carrier(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        line = self.server
        point = next(line.points, "") if self.path == line.operation else ""
        head = "".join(f"{name}: {value}\r\n" for name, value in self.headers.items())
        body = self.rfile.read(int(self.headers["Content-Length"]))
        with socket.create_connection(line.axis, PATIENCE) as axis, axis.makefile("rb") as back:
            axis.sendall(f"{self.requestline}\r\n{head}\r\n".encode())
            axis.sendall(body[:-20] if point == "call" else body)
            answer = b"" if point == "call" else back.read()
            self.wfile.write(answer[:-20] if point == "answer" else answer)
            if point:
                line.stalled.set()
                line.freed.wait(PATIENCE)


def kill_the_worker(council, line: Line) -> None:
    with write(council.office) as connection:
        wake(connection)
    Thread(target=line.serve_forever, daemon=True).start()
    try:
        with killed_at_the_end("work", "--watched") as worker:
            pickle.dump(replace(council.doors.settings, exchange_url=line.url), worker.stdin)
            worker.stdin.flush()
            assert line.stalled.wait(PATIENCE)
    finally:
        line.freed.set()
        line.shutdown()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("operation", "point"),
    [
        ("/sendEdoc", "answer"),  # the axis has it, and we do not know
        pytest.param("/sendEdoc", "call", marks=pytest.mark.long),
        pytest.param("/getEdoc", "answer", marks=pytest.mark.long),
        pytest.param("/updateStatus", "call", marks=pytest.mark.long),  # we have it, and so has it
    ],
)
@expects_error("is given up: jobs.worker_died", always=False)
def test_a_killed_worker_loses_and_doubles_nothing(
    tmp_path, office_db, bundled, monkeypatch, operation, point
):
    with (
        running(tmp_path / "axis") as axis,
        two_councils(tmp_path, office_db, exchange_url=axis.url) as (us, them),
    ):
        rounds(us, them)
        for title in TITLES:
            us.send(us.issue(title))
        victim = us if operation == "/sendEdoc" else them
        if victim is them:
            us.round()
        with Line(axis.server_address, operation, point) as line:
            kill_the_worker(victim, line)
        for _ in range(2):  # its lease ends, and the next round comes long before the next poll
            let_pass(monkeypatch, queue.LEASE)
            victim.work()
        assert all(ended for (ended,) in victim.rows(outbox, "ended_at"))
        assert len(victim.rows(outbox, "id")) == len(TITLES)
        assert not list(victim.doors.settings.data_dir.glob("**/tmp*/*"))
        rounds(them, us)
        check_arrived_once(us, them, TITLES)
