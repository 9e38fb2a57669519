"""Keeps a port's addresses current: the machine's own, and the one announced for its router."""

import asyncio
import logging
import socket
from collections.abc import Callable

from media.transport.udp import UdpPort

log = logging.getLogger("media")
LOCAL_POLL_SECONDS = 1.0
RESOLVE_SECONDS = 30.0  # a dynamic DNS name follows the router's address
RESOLVE_RETRY_SECONDS = 3.0


async def follow_local(udp: UdpPort, addresses: Callable[[], tuple[str, ...]]) -> None:
    """Bind to the machine's addresses as they change, until cancelled."""
    failed: tuple[str, ...] = ()
    while True:
        await asyncio.sleep(LOCAL_POLL_SECONDS)
        hosts = await asyncio.to_thread(addresses)
        try:
            udp.bind(hosts)
        except OSError as failure:  # another program has the port there
            if hosts != failed:
                log.warning("not reached at every address: %s", failure.strerror)
            failed = hosts


async def follow_announced(udp: UdpPort, host: str) -> None:
    """Announce the IPv4 address of `host` until cancelled. If DNS fails, the last one stays."""
    failing = False
    while True:
        try:
            udp.announced_host = await asyncio.to_thread(socket.gethostbyname, host)
            failing = False
        except (OSError, UnicodeError) as failure:
            if not failing:
                log.warning("media_announced_address %s is not resolved: %s", host, failure)
            failing = True
        await asyncio.sleep(RESOLVE_RETRY_SECONDS if failing else RESOLVE_SECONDS)
