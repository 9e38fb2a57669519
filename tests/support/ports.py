"""Ports for servers that a test starts, kills and starts again.

Each process reserves blocks of ports until it exits, and hands no port out twice. So no other test
gets a port while its server is starting or down, not even in another run on the same machine.
"""

import os
import socket
from collections.abc import Iterator
from contextlib import suppress
from functools import cache

PORTS = range(12_000, 32_000)  # below those that Linux gives to outgoing connections
BLOCK = 200


def free_port(count: int = 1) -> int:
    """Reserve `count` consecutive TCP and UDP ports, and return the first."""
    found: list[int] = []
    for port in _reserved_ports(os.getpid()):
        found = [*found, port] if port - 1 in found else [port]
        if len(found) == count:
            return found[0]
    raise RuntimeError("all ports for tests are reserved")


@cache
def _reserved_ports(process: int) -> Iterator[int]:
    """Cached by process, so that a forked worker reserves blocks of its own."""
    for first in PORTS[::BLOCK]:
        if _reserve(first):
            yield from filter(_is_unused, range(first, first + BLOCK))


def _reserve(block: int) -> bool:
    with socket.socket(socket.AF_UNIX) as lock, suppress(OSError):
        lock.bind(f"\0nghitruong-test-ports-{block}")
        lock.detach()  # the kernel frees the name when the process ends
        return True
    return False


def _is_unused(port: int) -> bool:
    with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp, suppress(OSError):
        tcp.bind(("", port))
        udp.bind(("", port))
        return True
    return False
