"""The single UDP port that carries STUN, DTLS, RTP and RTCP for all connections.

A peer is identified by the ufrag of its STUN requests, and then by its address. Nothing is stored
for an unknown sender, and nothing is sent to it.
"""

import asyncio
import contextlib
import errno
import socket
import time
from collections.abc import Iterable
from typing import TYPE_CHECKING, NamedTuple

from media.rtp.token_bucket import TokenBucket
from media.transport import stun

if TYPE_CHECKING:
    from media.transport.ice import IceSession

Address = tuple[str, int]
MAX_BYTES = 2048
READ_BATCH = 128  # datagrams read before yielding to the event loop
SOCKET_BUFFER_BYTES = 8 << 20
IP_FREEBIND = 15  # ip(7); Python has no name for it
STUN_PER_SECOND, STUN_BURST = 40, 80  # for each ufrag, from new addresses


def is_taken(hosts: Iterable[str], port: int) -> bool:
    """Return whether another program has the port, on any of the addresses."""
    try:
        for host in hosts:
            _bind(host, port).close()
    except OSError as error:
        return error.errno == errno.EADDRINUSE
    return False


class UdpPath(NamedTuple):
    """A candidate pair: one of our sockets, and the peer's address."""

    socket: socket.socket
    address: Address

    def send(self, data: bytes | memoryview) -> None:
        """Send a datagram. It is dropped if the socket buffer is full."""
        with contextlib.suppress(OSError):
            self.socket.sendto(data, self.address)


class UdpPort:
    """Demultiplexes one port, on all our addresses, to ICE sessions."""

    def __init__(self, hosts: Iterable[str], port: int) -> None:
        self._port = port  # 0 picks a free one, the same on all addresses
        self._sockets: dict[str, socket.socket] = {}
        self._hosts: tuple[str, ...] = ()
        self._by_ufrag: dict[str, IceSession] = {}
        self._by_path: dict[tuple[int, Address], IceSession] = {}
        self._stun_budgets: dict[str, TokenBucket] = {}
        self.announced_host = ""
        self.dropped = 0
        self.bind(hosts)

    def bind(self, hosts: Iterable[str]) -> None:
        """Bind and offer these addresses. Earlier sockets stay open for their peers."""
        wanted, loop = tuple(hosts), asyncio.get_running_loop()
        for host in wanted:
            if host not in self._sockets:
                self._sockets[host] = sock = _bind(host, self._port)
                self._port = sock.getsockname()[1]
                loop.add_reader(sock.fileno(), self._read, sock)
        self._hosts = wanted

    @property
    def announced(self) -> Address | None:
        """Where a router forwards to this port, if that is set."""
        return (self.announced_host, self._port) if self.announced_host else None

    @property
    def addresses(self) -> tuple[Address, ...]:
        """The addresses to offer as ICE candidates. Local ones come first, to spare the router."""
        local = [self._sockets[host].getsockname()[:2] for host in self._hosts]
        return tuple(dict.fromkeys(filter(None, (*local, self.announced))))

    def add_ufrag(self, ufrag: str, session: IceSession) -> None:
        """Accept authentic binding requests for this ufrag."""
        self._by_ufrag[ufrag] = session
        self._stun_budgets[ufrag] = TokenBucket(STUN_PER_SECOND, STUN_BURST)

    def remove_ufrag(self, ufrag: str) -> None:
        """Stop accepting a ufrag."""
        self._by_ufrag.pop(ufrag, None)
        self._stun_budgets.pop(ufrag, None)

    def remove_path(self, path: UdpPath) -> None:
        """Stop accepting datagrams on a path."""
        self._by_path.pop((path.socket.fileno(), path.address), None)

    def close(self) -> None:
        loop = asyncio.get_running_loop()
        for entry in self._sockets.values():
            loop.remove_reader(entry.fileno())
            entry.close()

    def _read(self, sock: socket.socket) -> None:
        now, number = time.monotonic(), sock.fileno()
        for _ in range(READ_BATCH):
            try:
                data, address = sock.recvfrom(MAX_BYTES)
            except BlockingIOError:
                return
            except OSError:  # an ICMP error for an earlier datagram
                continue
            session = self._by_path.get((number, address))
            if not data or data[0] == 0:  # a STUN request; a response is for the session
                self._on_stun(sock, data, address, now)
            elif session is not None:
                session.on_datagram(data, now)
            else:
                self.dropped += 1

    def _on_stun(self, sock: socket.socket, data: bytes, address: Address, now: float) -> None:
        request = stun.parse(data)
        session = self._by_ufrag.get(request.local_ufrag) if request else None
        if request is None or session is None or request.controlled:
            self.dropped += 1
            return
        known = self._by_path.get((sock.fileno(), address)) is session
        password = session.password(request.local_ufrag)
        in_budget = known or self._stun_budgets[request.local_ufrag].take(now)
        if not in_budget or not request.authentic(password):
            self.dropped += 1
            return
        path = UdpPath(sock, address)
        if request.unknown:
            path.send(
                stun.unknown_attributes_response(request.transaction, password, request.unknown)
            )
            return
        self._by_path[(sock.fileno(), address)] = session
        session.on_binding(path, request, data, now)


def _bind(host: str, port: int) -> socket.socket:
    """Bind a socket to an address, even one that this machine does not have yet."""
    sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    sock.setblocking(False)
    for option in (socket.SO_RCVBUF, socket.SO_SNDBUF):
        sock.setsockopt(socket.SOL_SOCKET, option, SOCKET_BUFFER_BYTES)
    sock.setsockopt(socket.IPPROTO_IP, IP_FREEBIND, 1)
    try:
        sock.bind((host, port))
    except OSError:
        sock.close()
        raise
    return sock
