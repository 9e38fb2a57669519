"""What the hub adds to the HTTP parser."""

import asyncio
from contextlib import suppress

import pytest
import uvicorn
from starlette.requests import Request
from starlette.responses import Response
from uvicorn.server import ServerState

from hub.app import connection_limits
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE

GET = b"GET / HTTP/1.1\r\nHost: h\r\n"
POST = b"POST / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n"
CHUNKED = POST + b"Transfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n"
H2C = b"Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"


async def echo(scope, receive, send):
    request = Request(scope, receive)
    content = await request.body() + request.headers.get("x", "").encode()
    await Response(b"[%s]" % content)(scope, receive, send)


CONFIG = uvicorn.Config(echo, log_config=None, ws="none", timeout_keep_alive=10 * PATIENCE)
CONFIG.load()


async def answer_to(request, body_seconds=0):
    limiter, state = connection_limits.ConnectionLimiter(body_seconds=body_seconds), ServerState()
    server = await asyncio.get_running_loop().create_server(
        lambda: limiter.create_protocol(CONFIG, state, {}), "127.0.0.1"
    )
    async with server, asyncio.timeout(PATIENCE):
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        writer.write(request)
        answer = await reader.read()
        writer.close()
        with suppress(ConnectionError):
            await writer.wait_closed()
        await asyncio.gather(*state.tasks)
    return answer


@pytest.mark.parametrize(
    ("sent", "content"),
    [
        (POST + H2C + b"Content-Length: 2\r\n\r\nok", b"[ok]"),
        (POST + b"Content-Length: 300000\r\n\r\n" + b"a" * 300_000, b"[%s]" % (b"a" * 300_000)),
        (CHUNKED + b"X: trailer\r\n\r\n", b"[ok]"),
        (POST + b"X: padded \r\n\r\n", b"[padded]"),
        (b"GET / HTTP/1.0\r\n\r\n", b"[]"),
    ],
    ids=["offers HTTP/2", "large body", "trailer", "spaces", "HTTP/1.0"],
)
async def test_an_ordinary_request_arrives_whole(sent, content):
    assert (await answer_to(sent)).endswith(content)


@pytest.mark.parametrize(
    "sent",
    [
        (GET + b"X: ").ljust(connection_limits.MAX_HEAD_BYTES + 1, b"a"),
        b"GET /".ljust(connection_limits.MAX_HEAD_BYTES + 1, b"a"),
        GET + b"Host: other\r\n\r\n",
        b"GET / HTTP/1.1\r\n\r\n",
        b"CONNECT h:1 HTTP/1.1\r\nHost: h\r\n" + H2C + b"\r\n",
        (GET + b"\r\n") * 40,
    ],
    ids=["long header", "long path", "two hosts", "no host", "tunnel", "pipeline"],
)
async def test_a_malformed_request_is_refused(sent):
    assert (await answer_to(sent)).startswith(b"HTTP/1.1 400 ")


@expects_error("ASGI application: ClientDisconnect", always=False)
async def test_a_body_that_stalls_ends_the_connection():
    assert await answer_to(POST + b"Content-Length: 9\r\n\r\nok", body_seconds=0.05) == b""
