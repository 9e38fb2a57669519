"""Open the sockets on which a server listens."""

import errno
import socket
from contextlib import ExitStack, suppress
from typing import Any

from hub.addresses import LISTENS_TO_IPV6

BACKLOG = 4096  # a hall of tablets comes back at once
IP_FREEBIND = 15  # ip(7); Python has no name for it


def try_listening(host: str, port: int) -> list[socket.socket]:
    """Listen without accepting. Return no sockets if the address can't be used."""
    with suppress(OSError), ExitStack() as opened:
        sockets = [opened.enter_context(sock) for sock in bind_sockets(host, port)]
        for sock in sockets:
            sock.listen(BACKLOG)
        opened.pop_all()
        return sockets
    return []


def bind_sockets(host: str, port: int) -> list[socket.socket]:
    """Bind a socket for each address of a host. `::` means all IPv4 and IPv6 addresses."""
    name = None if host in LISTENS_TO_IPV6 else host
    addresses = socket.getaddrinfo(name, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE)
    sockets = list[socket.socket]()
    for family, *_, address in addresses:
        try:
            sockets.append(_bind(family, address))
        except OSError as error:
            if error.errno != errno.EAFNOSUPPORT or len(addresses) == 1:  # IPv6 may be off
                raise
    return sockets


def _bind(family: int, address: tuple[Any, ...]) -> socket.socket:
    sock = socket.socket(family, socket.SOCK_STREAM)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    sock.setsockopt(socket.IPPROTO_IP, IP_FREEBIND, 1)  # the address may not be up yet
    if family == socket.AF_INET6:
        sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)  # IPv4 has a socket of its own
    try:
        sock.bind(address)
    except OSError:
        sock.close()
        raise
    return sock
