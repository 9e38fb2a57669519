"""Clients that vanish at any point leave nothing behind, on the event loop that a hub uses."""

import asyncio
import random
import socket
import struct
from collections import Counter
from contextlib import suppress
from hashlib import sha256

import pytest
import uvicorn
import uvloop
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response

from hub.app.address_monitor import AddressMonitor
from hub.app.connection_limits import HEAD_SECONDS
from hub.settings import Settings
from nghitruong.app.server import OPTIONS, Server, do_nothing, listen_options, tls_options
from tests.hub.listener_helpers import CLIENT, greeting
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

BODY = random.Random(0).randbytes(3_000_000)
HEAD = b"POST / HTTP/1.1\r\nHost: hub\r\nConnection: close\r\nContent-Length: %d\r\n\r\n"
REQUEST = HEAD % len(BODY) + BODY


async def app(scope, receive, send):
    with suppress(ClientDisconnect):
        body = await Request(scope, receive).body()
        await Response(BODY + sha256(body).digest())(scope, receive, send)


def visit(port, tls):
    def connect(tls):
        sock = socket.create_connection(("127.0.0.1", port), PATIENCE)
        return CLIENT.wrap_socket(sock) if tls else sock

    for resets in (0, 1) * 3:
        for data in b"", greeting(None), REQUEST[:20], HEAD % 0, REQUEST[:500_000], REQUEST:
            with connect(tls and data.startswith(b"POST")) as sock:
                sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", resets, 0))
                sock.sendall(data)
        with connect(tls) as sock, sock.makefile("rb") as answer:
            sock.sendall(REQUEST)
            assert answer.read().endswith(BODY + sha256(BODY).digest())


@pytest.mark.slow
@pytest.mark.parametrize("tls", [False, True], ids=["plain", "tls"])
def test_the_next_client_is_served_and_no_connection_stays(tmp_path, tls, monkeypatch, caplog):
    monkeypatch.setattr("nghitruong.app.server.schedule_forced_exit", do_nothing)
    monkeypatch.setattr("nghitruong.app.server.IDLE_POLL_SECONDS", 0.01)
    # A reset that arrives together with data is noticed only by a write or a timeout.
    monkeypatch.setattr("hub.app.listener.HANDSHAKE_SECONDS", HEAD_SECONDS)
    settings = Settings(data_dir=tmp_path, host="127.0.0.1", port=free_port(), tls=tls)
    monitor = AddressMonitor(settings)
    options = OPTIONS | listen_options(settings, Counter(), HEAD_SECONDS) | tls_options(monitor)
    config = uvicorn.Config(app, **options | {"lifespan": "off", "log_level": None})

    async def serve():
        ready = asyncio.Event()
        server = Server(config, monitor, ready.set, do_nothing)
        async with asyncio.timeout(PATIENCE), asyncio.TaskGroup() as tasks:
            tasks.create_task(server.serve())
            await ready.wait()
            await asyncio.to_thread(visit, settings.port, tls)
            await server.stop_when_idle(0, lambda: False)

    uvloop.run(serve())
    assert not [record for record in caplog.records if record.levelname == "ERROR"]
