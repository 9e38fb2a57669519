"""DTLS and SRTP: every private part of aiortc and pylibsrtp that the engine uses.

None of these names is promised to anybody, so they stand in this file only, their versions are
fixed, and `media.contract` proves before anything starts that they still do what is needed.
"""

from __future__ import annotations

import asyncio
import time
from functools import lru_cache
from importlib.metadata import version
from typing import TYPE_CHECKING, Any, Protocol

from aiortc.rtcdtlstransport import (
    RTCCertificate,
    RTCDtlsFingerprint,
    RTCDtlsParameters,
    RTCDtlsTransport,
)
from OpenSSL import SSL

from media.transport.srtp import SrtpSession

if TYPE_CHECKING:
    from collections.abc import Callable

PINNED = {"aiortc": "1.16.", "pylibsrtp": "1.0."}
MAX_QUEUED = 64  # datagrams of a handshake that may lie unread
DAY = 86_400.0


class DatagramSender(Protocol):
    """How datagrams get to the other end just now."""

    def send(self, data: bytes | memoryview) -> None: ...


class _NullSender:
    """The way to whoever has gone."""

    def send(self, data: bytes | memoryview) -> None:
        return


NULL_SENDER = _NullSender()


class _IceAdapter:
    """What the DTLS transport takes for its ICE transport: datagrams in, datagrams out."""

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
    """A certificate with one context for all who are met with it: most of what a device costs."""

    _context: SSL.Context | None = None

    def _create_ssl_context(self, srtp_profiles: list[Any]) -> SSL.Context:
        if self._context is None:
            self._context = super()._create_ssl_context(srtp_profiles)
            # Nobody takes up a session of before, so none is kept.
            self._context.set_session_cache_mode(SSL.SESS_CACHE_OFF)
        return self._context


@lru_cache(maxsize=1)
def _certificate(day: int) -> RTCCertificate:
    """Return the certificate of a day: one for each device would cost time, and stay behind."""
    return _Certificate.generateCertificate()


class DtlsTransport:
    """Agrees on keys with the other end (DTLS), which proves itself by its fingerprint."""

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
        """Hand over a datagram of the handshake, or one that ends the connection."""
        self._ice.feed(data)

    async def handshake(self, algorithm: str, value: str, seconds: float) -> SrtpSession:
        """Return the keys; raise ConnectionError if it is not them or they take too long."""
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
        """Say good-bye to the other end, and keep nothing.

        What we and the other parts hold of each other would stay until Python looks for such
        circles, and they are few and small to it: so it looks once in thousands of connections,
        and what OpenSSL and libsrtp hold for each of them piles up until then.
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
    """Do nothing: what is called when a connection ends that nobody asks about."""


def versions() -> dict[str, str]:
    """Return the versions that are installed."""
    return {name: version(name) for name in PINNED}
