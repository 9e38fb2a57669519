"""The single UDP port that carries STUN, DTLS, RTP and RTCP for all connections.

Who knocks is told apart by the name in the knock (STUN), and from then on by the address. Strangers
cost as little as possible: nothing is kept for them and nothing is sent to them.
"""

from __future__ import annotations

import asyncio
import contextlib
import errno
import socket
import time
from typing import TYPE_CHECKING, NamedTuple, Protocol

from media.rtp.token_bucket import Allowance
from media.transport import stun

if TYPE_CHECKING:
    from collections.abc import Iterable

Address = tuple[str, int]
LONGEST = 2048
AT_ONCE = 128  # datagrams taken before others get their turn
BUFFERS = 8 << 20
IP_FREEBIND = 15  # ip(7); Python has no name for it
KNOCKS, KNOCKS_AT_ONCE = 40, 80  # a second, from addresses not known yet, for each name


def is_taken(hosts: Iterable[str], port: int) -> bool:
    """Say whether another program has the port, on any of the addresses."""
    try:
        for host in hosts:
            _bound(host, port).close()
    except OSError as refused:
        return refused.errno == errno.EADDRINUSE
    return False


class UdpPath(NamedTuple):
    """One of our addresses, and the other end's: a way to somebody."""

    socket: socket.socket
    address: Address


class Guest(Protocol):
    """Somebody who is expected: known by name, proves it by the password."""

    def password(self, name: str) -> str: ...
    def came(self, way: UdpPath, *, chosen: bool, now: float) -> None: ...
    def datagram(self, data: bytes, now: float) -> None: ...


class UdpPort:
    """The port on all our addresses, and who is expected there."""

    def __init__(self, hosts: Iterable[str], port: int) -> None:
        self._port = port  # 0 is any that is free, the same on all addresses
        self._sockets: dict[str, socket.socket] = {}
        self._hosts: tuple[str, ...] = ()
        self._names: dict[str, Guest] = {}
        self._ways: dict[tuple[int, Address], Guest] = {}
        self._knocks: dict[str, Allowance] = {}
        self.turned_away = 0
        self.open_at(hosts)

    def open_at(self, hosts: Iterable[str]) -> None:
        """Be reached at these addresses from now on; whoever came by an earlier one stays."""
        wanted, loop = tuple(hosts), asyncio.get_running_loop()
        for host in wanted:
            if host not in self._sockets:
                self._sockets[host] = one = _bound(host, self._port)
                self._port = one.getsockname()[1]
                loop.add_reader(one.fileno(), self._read, one)
        self._hosts = wanted

    @property
    def addresses(self) -> tuple[Address, ...]:
        """Where we can be reached."""
        return tuple(self._sockets[host].getsockname()[:2] for host in self._hosts)

    def expect(self, name: str, guest: Guest) -> None:
        """Let in whoever knocks by this name and knows the password."""
        self._names[name] = guest
        self._knocks[name] = Allowance(KNOCKS, KNOCKS_AT_ONCE)

    def forget_name(self, name: str) -> None:
        """Expect nobody by this name any more."""
        self._names.pop(name, None)
        self._knocks.pop(name, None)

    def forget_way(self, way: UdpPath) -> None:
        """Take nothing more that comes on this way."""
        self._ways.pop((way.socket.fileno(), way.address), None)

    def close(self) -> None:
        loop = asyncio.get_running_loop()
        for entry in self._sockets.values():
            loop.remove_reader(entry.fileno())
            entry.close()

    def _read(self, ours: socket.socket) -> None:
        now, number = time.monotonic(), ours.fileno()
        for _ in range(AT_ONCE):
            try:
                data, address = ours.recvfrom(LONGEST)
            except BlockingIOError:
                return
            except OSError:  # an earlier datagram found nobody
                continue
            guest = self._ways.get((number, address))
            if not data or data[0] < 4:
                self._knock(ours, data, address, now)
            elif guest is not None:
                guest.datagram(data, now)
            else:
                self.turned_away += 1

    def _knock(self, ours: socket.socket, data: bytes, address: Address, now: float) -> None:
        request = stun.read(data)
        guest = self._names.get(request.ours) if request else None
        if request is None or guest is None or request.controlled:
            self.turned_away += 1
            return
        known = self._ways.get((ours.fileno(), address)) is guest
        password = guest.password(request.ours)
        room = known or self._knocks[request.ours].take(now)
        if not room or not request.authentic(password):
            self.turned_away += 1
            return
        if request.unknown:
            answer = stun.refusal(request.transaction, password, request.unknown)
        else:
            answer = stun.answer(request.transaction, password, *address)
        with contextlib.suppress(OSError):
            ours.sendto(answer, address)
        if not request.unknown:
            self._ways[(ours.fileno(), address)] = guest
            guest.came(UdpPath(ours, address), chosen=request.chosen, now=now)


def _bound(host: str, port: int) -> socket.socket:
    """Return a socket at an address, which may come to this machine later."""
    one = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    one.setblocking(False)
    for option in (socket.SO_RCVBUF, socket.SO_SNDBUF):
        one.setsockopt(socket.SOL_SOCKET, option, BUFFERS)
    one.setsockopt(socket.IPPROTO_IP, IP_FREEBIND, 1)
    try:
        one.bind((host, port))
    except OSError:
        one.close()
        raise
    return one
