"""The HTTP client for time stamps, revocation checks and remote signing, as pyHanko needs it."""

from functools import cache

from aiohttp import (
    ClientHandlerType,
    ClientRequest,
    ClientResponse,
    ClientSession,
    ClientTimeout,
    TCPConnector,
)

from hub.addresses import LOOPBACK
from office.kit.connections.tls import tls_context

_tls_context = cache(tls_context)


def open_session(seconds: float) -> ClientSession:
    """Return a session with the proxies and authorities of the hub's other connections.

    A request may take `seconds` in all.
    """
    return ClientSession(
        connector=TCPConnector(ssl=_tls_context()),
        timeout=ClientTimeout(total=seconds),
        trust_env=True,
        middlewares=[_reach_own_machine_directly],
    )


async def _reach_own_machine_directly(
    request: ClientRequest, send: ClientHandlerType
) -> ClientResponse:
    if request.url.host in LOOPBACK:
        request.update_proxy(None, None, None)
    return await send(request)
