"""On HTTPS, a response is not complete while most of it still waits in a buffer."""

import asyncio
from random import Random

import uvicorn
from starlette.responses import Response

from hub.app.address_monitor import AddressMonitor
from hub.settings import Settings
from nghitruong.app.server import OPTIONS, Server, bind_sockets, tls_options
from tests.hub.listener_helpers import CLIENT
from tests.support.pace import PATIENCE

CONTENT = Random(0).randbytes(40_000_001)


async def test_a_large_body_waits_for_a_client_that_does_not_read(tmp_path, monkeypatch):
    # A hub that stops ends its whole process.
    monkeypatch.setattr("nghitruong.app.server.schedule_forced_exit", lambda: None)
    ready, complete = asyncio.Event(), asyncio.Event()

    async def app(scope, receive, send):
        await Response(CONTENT)(scope, receive, send)
        complete.set()

    reachable = AddressMonitor(Settings(data_dir=tmp_path, origins=("https://hall.test",)))
    options = OPTIONS | tls_options(reachable) | {"lifespan": "off", "log_level": None}
    server = Server(uvicorn.Config(app, **options), reachable, ready.set, lambda: None)
    [sock] = bind_sockets("127.0.0.1", 0)
    serving = asyncio.create_task(server.serve([sock]))
    async with asyncio.timeout(PATIENCE):
        await ready.wait()
        reader, writer = await asyncio.open_connection(*sock.getsockname(), ssl=CLIENT)
        writer.write(b"GET / HTTP/1.1\r\nHost: hall.test\r\n\r\n")
        await reader.readuntil(b"\r\n\r\n")
        first = await reader.readexactly(1_000_000)
        was_complete = complete.is_set()
        rest = await reader.readexactly(len(CONTENT) - len(first))
        writer.transport.abort()
        server.should_exit = True
        await serving
    assert not was_complete
    assert first + rest == CONTENT
