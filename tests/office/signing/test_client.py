"""Signing reaches outside servers as the hub's other connections do."""

import asyncio

from aiohttp import web
from aiohttp.test_utils import RawTestServer

from office.signing.pdf.client import open_session
from tests.pace import PATIENCE


def test_a_server_is_reached_through_the_proxy_unless_it_is_on_this_machine(monkeypatch):
    async def answer(request):
        return web.Response(text=request.raw_path)

    async def ask():
        async with RawTestServer(answer) as proxy, open_session(PATIENCE) as session:
            for name in ("no_proxy", "NO_PROXY"):
                monkeypatch.delenv(name, raising=False)
            monkeypatch.setenv("http_proxy", str(proxy.make_url("")))
            urls = "http://clock.invalid/time", proxy.make_url("/time")
            return [await (await session.get(url)).text() for url in urls]

    assert asyncio.run(ask()) == ["http://clock.invalid/time", "/time"]
