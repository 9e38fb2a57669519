"""DTLS-SRTP (RFC 5764), through private parts of aiortc.

Private APIs appear only here and in `srtp.py`. Their versions are pinned, and `self_test.py` checks
them before the first connection.
"""

import asyncio
import time
from collections.abc import Callable
from functools import lru_cache
from typing import Any, Protocol

from aiortc.rtcdtlstransport import (
    RTCCertificate,
    RTCDtlsFingerprint,
    RTCDtlsParameters,
    RTCDtlsTransport,
)
from OpenSSL import SSL

from media.transport.srtp import SrtpSession

MAX_QUEUED = 64  # unread handshake datagrams
DAY = 86_400.0


class DatagramSender(Protocol):
    """Sends datagrams on the peer's current path."""

    def send(self, data: bytes | memoryview) -> None: ...


class _NullSender:
    """Drops the datagrams of a closed transport."""

    def send(self, data: bytes | memoryview) -> None:
        return


NULL_SENDER = _NullSender()


class _IceAdapter:
    """Stands in for the ICE transport that aiortc's DTLS transport expects."""

    role = "controlled"
    state = "completed"

    def __init__(self, sender: DatagramSender) -> None:
        self.sender = sender
        self._queue: asyncio.Queue[bytes] = asyncio.Queue(MAX_QUEUED)

    def feed(self, data: bytes) -> None:
        if not self._queue.full():
            self._queue.put_nowait(data)

    async def _recv(self) -> bytes:
        return await self._queue.get()

    async def _send(self, data: bytes) -> None:
        self.sender.send(data)


class _Certificate(RTCCertificate):
    """A certificate whose peers share one OpenSSL context, the largest cost of a connection."""

    _context: SSL.Context | None = None

    def _create_ssl_context(self, srtp_profiles: list[Any]) -> SSL.Context:
        if self._context is None:
            self._context = super()._create_ssl_context(srtp_profiles)
            # Sessions are never resumed.
            self._context.set_session_cache_mode(SSL.SESS_CACHE_OFF)
        return self._context


@lru_cache(maxsize=1)
def _certificate(day: int) -> RTCCertificate:
    """Return the day's certificate. One for each peer would cost time and memory."""
    return _Certificate.generateCertificate()


class DtlsTransport:
    """A DTLS handshake that authenticates the peer by its fingerprint and yields SRTP keys."""

    def __init__(
        self, sender: DatagramSender, on_closed: Callable[[], None], role: str = "server"
    ) -> None:
        self._ice = _IceAdapter(sender)
        self._dtls: Any = RTCDtlsTransport(self._ice, [_certificate(int(time.time() // DAY))])  # type: ignore[arg-type]
        self._dtls._set_role(role)
        self._on_closed = on_closed

    @property
    def fingerprint(self) -> str:
        """Our own fingerprint, by SHA-256."""
        fingerprints: list[RTCDtlsFingerprint] = self._dtls.getLocalParameters().fingerprints
        return next(entry.value for entry in fingerprints if entry.algorithm == "sha-256")

    def feed(self, data: bytes) -> None:
        """Pass in a received DTLS datagram."""
        self._ice.feed(data)

    async def handshake(self, algorithm: str, value: str, seconds: float) -> SrtpSession:
        """Return the SRTP session. Raise ConnectionError on a wrong fingerprint or a timeout."""
        expected = RTCDtlsParameters(fingerprints=[RTCDtlsFingerprint(algorithm, value)])
        try:
            async with asyncio.timeout(seconds):
                await self._dtls.start(expected)
        except TimeoutError:
            raise ConnectionError from None
        if self._dtls.state != "connected":
            raise ConnectionError
        self._dtls.on("statechange", self._on_ended)
        return SrtpSession(self._dtls._rx_srtp, self._dtls._tx_srtp)

    async def stop(self) -> None:
        """Send close_notify, and free the native state.

        Reference cycles are broken here. Python's collector sees only small objects and would run
        once in thousands of connections, while OpenSSL's and libsrtp's memory piles up.
        """
        self._dtls.remove_all_listeners()
        task = self._dtls._task
        await self._dtls.stop()
        if task is not None:
            await asyncio.gather(task, return_exceptions=True)
        self._dtls._ssl = self._dtls._rx_srtp = self._dtls._tx_srtp = None
        self._ice.sender, self._on_closed = NULL_SENDER, ignore

    def _on_ended(self) -> None:
        if self._dtls.state in ("closed", "failed"):
            self._on_closed()


def ignore() -> None:
    """Do nothing: the callback for a transport whose end is of no interest."""
