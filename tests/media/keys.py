"""Two ends with real keys, and slots whose packets can be read at the other end."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from media.engines.embedded.subscriber import Slot
from media.rtp.packet import RtpPacket, parse
from media.transport.dtls import DtlsTransport
from media.transport.srtp import SrtpSession


class _Across:
    """A way that leads straight to the other end."""

    other: DtlsTransport

    def send(self, data: bytes | memoryview) -> None:
        self.other.feed(bytes(data))


@asynccontextmanager
async def a_pair() -> AsyncIterator[tuple[SrtpSession, SrtpSession]]:
    """Yield the keys of two ends that have agreed."""
    there, back = _Across(), _Across()
    one, other = (
        DtlsTransport(there, lambda: None),
        DtlsTransport(back, lambda: None, role="client"),
    )
    there.other, back.other = other, one
    yield await asyncio.gather(
        one.handshake("sha-256", other.fingerprint, 5.0),
        other.handshake("sha-256", one.fingerprint, 5.0),
    )
    await asyncio.gather(one.stop(), other.stop())


class Screen:
    """A slot of a device, and every packet that has reached it."""

    def __init__(
        self, kind: str, ours: SrtpSession, theirs: SrtpSession, *, repeats: bool = True
    ) -> None:
        self.slot = Slot(kind, "stage")
        self.slot._types = (96, (self.slot.offered.rtx_ssrc, 97) if repeats else None)
        self.slot.on_connected(ours.handle)
        self.got: list[RtpPacket] = []
        self._theirs = theirs
        assert self.slot.consumer is not None
        self.listener = self.slot.consumer
        self.listener.send, self.listener.address = self._take, None

    def _take(self, data: memoryview, address: Any) -> None:
        opened = self._theirs.unprotect(bytes(data))
        assert opened is not None
        packet = parse(opened)
        assert packet is not None
        self.got.append(packet)

    @property
    def sequences(self) -> list[int]:
        return [packet.sequence for packet in self.got]
