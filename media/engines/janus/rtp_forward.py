"""Receives Janus's `rtp_forward` copies, for the recorder and the audio levels."""

import asyncio
import secrets
import time
from struct import Struct as Layout
from typing import TYPE_CHECKING

from media.rtp.packet import parse

if TYPE_CHECKING:
    from media.forwarding.producer import Producer

READ_SSRC = Layout("!L").unpack_from
RTP_HEADER_BYTES = 12


class RtpForwardPort(asyncio.DatagramProtocol):
    """A UDP port on which each stream has a random SSRC of our choice."""

    def __init__(self) -> None:
        self.port = 0
        self._streams: dict[int, tuple[Producer, int]] = {}
        self._transport: asyncio.DatagramTransport | None = None

    async def open(self, host: str) -> None:
        """Bind to this address, closing any previous port."""
        self.close()
        loop = asyncio.get_running_loop()
        self._transport, _ = await loop.create_datagram_endpoint(lambda: self, local_addr=(host, 0))
        self.port = self._transport.get_extra_info("sockname")[1]

    def close(self) -> None:
        if self._transport is not None:
            self._transport.close()
            self._transport = None
        self.port = 0
        self._streams.clear()

    def register(self, producer: Producer, level_id: int) -> int:
        """Return a new SSRC, whose packets go to this producer."""
        ssrc = secrets.randbelow((1 << 32) - 1) + 1
        self._streams[ssrc] = producer, level_id
        return ssrc

    def unregister(self, ssrc: int) -> None:
        self._streams.pop(ssrc, None)

    def datagram_received(self, data: bytes, _address: object) -> None:
        """Pass a packet to its producer, or drop it if the SSRC is unknown."""
        if len(data) < RTP_HEADER_BYTES:
            return
        result = self._streams.get(READ_SSRC(data, 8)[0])
        packet = parse(data, result[1]) if result else None
        if result is not None and packet is not None:
            result[0].receive(packet, time.monotonic())

    def error_received(self, _error: Exception) -> None:
        """Ignore an ICMP error."""
