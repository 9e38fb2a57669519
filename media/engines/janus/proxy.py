"""Lets peers reach Janus, which takes a port for each of them, through our single UDP port.

A router then needs to forward only that port. Datagrams pass unchanged and stay encrypted.
STUN passes in both directions, because libnice sends checks of its own even as a lite agent.
"""

import asyncio
import contextlib
import socket

from media.engines.janus.sdp_munging import add_candidate
from media.transport import sdp, stun
from media.transport.ice import IceSession
from media.transport.udp import MAX_BYTES, READ_BATCH, Address, UdpPath, UdpPort

MAX_TRANSACTIONS = 32  # binding requests that await Janus's response


class JanusProxy(IceSession):
    """Relays one peer's datagrams between the shared port and that peer's port at Janus."""

    def __init__(self, udp: UdpPort) -> None:
        super().__init__(udp)
        self._janus: Address | None = None
        self._upstream: socket.socket | None = None  # opened by the first authentic request
        self._transactions: dict[bytes, UdpPath] = {}

    def announce(self, description: str) -> str:
        """Accept the credentials in Janus's SDP, and return it with the announced candidate."""
        candidates, announced = sdp.candidate_addresses(description), self._udp.announced
        if not candidates or announced is None:
            return description
        if self._janus != candidates[0]:
            self._close_upstream()
            self._janus = candidates[0]
        self._add_credentials(*sdp.ice_credentials(description))
        return add_candidate(description, *announced)

    def on_binding(
        self, path: UdpPath, request: stun.BindingRequest, data: bytes, now: float
    ) -> None:
        self._add_path(path, nominated=request.nominated)
        self._transactions[request.transaction] = path
        if len(self._transactions) > MAX_TRANSACTIONS:
            del self._transactions[next(iter(self._transactions))]
        if self._upstream is None and self._janus is not None:
            with contextlib.suppress(OSError):  # the peer repeats its request
                self._open_upstream(self._janus)
        self.on_datagram(data, now)

    def on_datagram(self, data: bytes, now: float) -> None:
        if self._upstream is not None:
            with contextlib.suppress(OSError):
                self._upstream.send(data)

    def close(self) -> None:
        self._release_credentials()
        self._release_paths()
        self._close_upstream()

    def _open_upstream(self, janus: Address) -> None:
        with contextlib.ExitStack() as on_failure:
            upstream = on_failure.enter_context(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
            upstream.setblocking(False)
            upstream.connect(janus)  # so that only Janus can send to it
            asyncio.get_running_loop().add_reader(upstream.fileno(), self._read, upstream)
            on_failure.pop_all()
        self._upstream = upstream

    def _close_upstream(self) -> None:
        if self._upstream is not None:
            asyncio.get_running_loop().remove_reader(self._upstream.fileno())
            self._upstream.close()
            self._upstream = None

    def _read(self, upstream: socket.socket) -> None:
        """Relay Janus's datagrams. A STUN response takes the path of its request."""
        for _ in range(READ_BATCH):
            try:
                data = upstream.recv(MAX_BYTES)
            except OSError:  # nothing more, or an ICMP error
                return
            is_stun = data[:1] < b"\4"
            path = self._transactions.pop(data[8 : stun.HEADER], None) if is_stun else None
            (path or self).send(data)
