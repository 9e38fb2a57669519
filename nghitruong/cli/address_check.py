"""Tries an address before anything is served there, so that it can be said what is in the way."""

import errno
import socket
from pathlib import Path

from hub.addresses import lan_addresses
from hub.catalogue.errors import login_name
from nghitruong.cli import CommandError, TemporaryError

FREE_FROM = Path("/proc/sys/net/ipv4/ip_unprivileged_port_start")


def check_address(host: str, port: int, *, may_come: bool = False) -> None:
    """Raise Stopped where a server could not listen, with what would help.

    `may_come`: the server waits at an address that the machine does not have yet.
    """
    address = f"{host}:{port}"
    try:
        for family, kind, _, _, place in _places(host, port):
            _try(family, kind, place)
    except PermissionError as forbidden:
        least = int(FREE_FROM.read_text(encoding="ascii"))
        raise CommandError(
            "cli.port_low", address=address, least=least, user=login_name()
        ) from forbidden
    except OSError as failure:
        if failure.errno == errno.EADDRINUSE:
            raise CommandError("cli.port_used", address=address, port=port) from failure
        # A network may get its address a little later than a machine starts its services.
        if may_come and failure.errno == errno.EADDRNOTAVAIL:
            return
        own = ", ".join((*lan_addresses(), "127.0.0.1"))
        raise TemporaryError(
            "cli.address_elsewhere", address=address, host=host, own=own
        ) from failure


def _places(host: str, port: int) -> list[tuple[int, int, int, str, tuple[object, ...]]]:
    """Return all that a name stands for, as a server asks for it."""
    return socket.getaddrinfo(host or None, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE)  # type: ignore[return-value]


def _try(family: int, kind: int, place: tuple[object, ...]) -> None:
    with socket.socket(family, kind) as one:
        one.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        if family == socket.AF_INET6:
            one.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
        one.bind(place)
