"""A device's end of a connection to the media process, with no more than it takes."""

import asyncio
import contextlib
import re
import secrets
import socket
from collections.abc import Sequence
from typing import Self

from media.transport import srtp, stun
from media.transport.dtls import DtlsTransport
from media.transport.sdp import (
    AUDIO_LEVEL_URI,
    OPUS,
    OPUS_PAYLOAD_TYPE,
    RTX_PAYLOAD_TYPE,
    VP8_PAYLOAD_TYPE,
    parse,
)
from media.transport.srtp import OUT

LEVEL_ID = 1
CANDIDATE = re.compile(r"a=candidate:\S+ 1 udp \d+ ([\d.]+) (\d+) ")
WRITTEN = {
    "audio": (
        f"{OPUS_PAYLOAD_TYPE}",
        f"a=rtpmap:{OPUS_PAYLOAD_TYPE} {OPUS}",
        f"a=extmap:{LEVEL_ID} {AUDIO_LEVEL_URI}",
    ),
    "video": (
        f"{VP8_PAYLOAD_TYPE} {RTX_PAYLOAD_TYPE}",
        f"a=rtpmap:{VP8_PAYLOAD_TYPE} VP8/90000",
        f"a=rtpmap:{RTX_PAYLOAD_TYPE} rtx/90000",
        f"a=fmtp:{RTX_PAYLOAD_TYPE} apt={VP8_PAYLOAD_TYPE}",
    ),
}
FEEDBACK = range(192, 224)  # the second byte of RTCP


class Connection:
    """One direction of one device, on the media process's own machine: nothing is sent again."""

    patience = 20.0

    def __init__(self, reached: tuple[str, int] | None = None) -> None:
        self.over = False
        self._reached = reached
        self._socket: socket.socket | None = None
        self._handshake = DtlsTransport(self, self._on_ended, role="client")
        self._answered = asyncio.Event()
        self._keys: srtp.SrtpSession | None = None
        self._ssrc = secrets.randbelow(1 << 28) * 16 + 1
        self._knocks = b""

    def ssrc(self, section: int) -> int:
        """Return the name of a section's stream; the next one is for its repeats."""
        return self._ssrc + 2 * section

    def offer(self, kinds: Sequence[str] = ("audio", "video")) -> str:
        """Describe what it would send."""
        return self._described("actpass", "sendonly", kinds)

    def answer(self, offer: str) -> str:
        """Take everything that is offered."""
        kinds = [section.kind for section in parse(offer).sections]
        return self._described("active", "recvonly", kinds)

    def _described(self, setup: str, direction: str, kinds: Sequence[str]) -> str:
        lines = [
            *("v=0", "a=ice-ufrag:here", f"a=ice-pwd:{self._ssrc:022}"),
            f"a=fingerprint:sha-256 {self._handshake.fingerprint}",
            f"a=setup:{setup}",
        ]
        for mid, kind in enumerate(kinds):
            lines += [f"m={kind} 9 UDP/TLS/RTP/SAVPF {WRITTEN[kind][0]}", f"a=mid:{mid}"]
            lines += [f"a={direction}", *WRITTEN[kind][1:]]
            if direction == "sendonly":
                lines += _streams(kind, self.ssrc(mid))
        return "\r\n".join([*lines, ""])

    async def connect(self, text: str) -> Self:
        """Connect to the address that the other end has described, and agree on keys."""
        await self.move(text)
        self._keys = await self._handshake.handshake(*parse(text).fingerprint, self.patience)
        return self

    async def move(self, text: str) -> None:
        """Knock from a new address."""
        self._shut()
        there, reached = parse(text), self._reached or _first_address(text)
        self._socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self._socket.setblocking(False)
        asyncio.get_running_loop().add_reader(self._socket.fileno(), self._read, self._socket)
        self._socket.connect(reached)
        self._answered.clear()
        self._knocks = stun.binding_request(
            secrets.token_bytes(12), f"{there.username}:here", there.password
        )
        self.stay()
        async with asyncio.timeout(self.patience):
            await self._answered.wait()

    def stay(self) -> None:
        """Knock again, as devices do every few seconds; whoever does not is gone."""
        self.send(self._knocks)

    def seal(self, packet: bytes) -> None:
        """Send a packet of sound or picture."""
        if self._keys is not None:
            OUT[: len(packet)] = packet
            self.send(OUT[: srtp.protect(self._keys.handle, len(packet))])

    def report(self, feedback: bytes) -> None:
        """Send a report on what was sent or has come."""
        if self._keys is not None:
            self.send(self._keys.protect_rtcp(feedback))

    def send(self, data: bytes | memoryview) -> None:
        if self._socket is not None:
            with contextlib.suppress(OSError):  # what finds no room, or nobody, is lost
                self._socket.send(data)

    def take(self, keys: srtp.SrtpSession, data: bytes) -> None:
        """Take a sealed packet; a device that only sends has no use for any."""

    async def bye(self) -> None:
        """Leave as a page that is closed does."""
        try:
            await self._handshake.stop()
        finally:
            self._shut()

    def _shut(self) -> None:
        if self._socket is not None:
            asyncio.get_running_loop().remove_reader(self._socket.fileno())
            self._socket.close()
            self._socket = None

    def _read(self, line: socket.socket) -> None:
        while True:
            try:
                data = line.recv(srtp.BUFFER)
            except OSError:  # all is read, or the other end is gone
                return
            if data[0] < 4:
                self._answered.set()
            elif data[0] < 64:
                self._handshake.feed(data)
            elif self._keys is not None:
                self.take(self._keys, data)

    def _on_ended(self) -> None:
        self.over = True


def _first_address(text: str) -> tuple[str, int]:
    match = CANDIDATE.search(text)
    if match is None:
        raise ConnectionError("the media process has no address yet")
    return match[1], int(match[2])


def _streams(kind: str, ssrc: int) -> list[str]:
    own = f"a=ssrc:{ssrc} cname:x"
    if kind == "audio":
        return [own]
    return [f"a=ssrc-group:FID {ssrc} {ssrc + 1}", own, f"a=ssrc:{ssrc + 1} cname:x"]
