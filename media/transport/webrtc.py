"""One WebRTC peer: its ICE path, DTLS handshake, SRTP keys and idle timeout."""

from __future__ import annotations

import asyncio
import contextlib
import secrets
import time
from typing import TYPE_CHECKING, Protocol

from media.rtp import extended_reports
from media.transport.dtls import DtlsTransport
from media.transport.rtcp import parse
from media.transport.sdp import LocalTransport

if TYPE_CHECKING:
    from media.rtp.feedback import Feedback
    from media.transport.sdp import Description
    from media.transport.srtp import SrtpSession
    from media.transport.udp import UdpPath, UdpPort

LOCAL_SSRC = 1  # the name under which we ourselves say anything
CONSENT_SECONDS = 30.0  # seconds without a knock, then we send nothing any more (RFC 7675)
CONNECT_SECONDS = 15.0  # how long we wait for somebody who is expected
HANDSHAKE_SECONDS = 10.0
MAX_PATHS = 8
MAX_RTCP_SSRCS = 16  # names under which one device may report
DLRR_INTERVAL_SECONDS = 0.5  # seconds from one answer to how far away we are to the next


class TransportListener(Protocol):
    """Who lives on a connection."""

    def on_rtp(self, data: bytes, now: float) -> None:
        """Take a sealed packet."""

    def on_rtcp(self, feedback: Feedback, now: float) -> None: ...
    def on_path_changed(self, path: UdpPath) -> None: ...
    def on_closed(self, reason: str) -> None: ...


class _NullListener:
    """Who lives on a connection that has ended."""

    def on_rtp(self, data: bytes, now: float) -> None:
        return

    def on_rtcp(self, feedback: Feedback, now: float) -> None:
        return

    def on_path_changed(self, path: UdpPath) -> None:
        return

    def on_closed(self, reason: str) -> None:
        return


NULL_LISTENER = _NullListener()


class WebRtcTransport:
    """A connection, from the first knock to the last."""

    def __init__(self, udp: UdpPort, listener: TransportListener) -> None:
        self.srtp: SrtpSession | None = None
        self.path: UdpPath | None = None
        self.created_at = self.consent_at = time.monotonic()
        self.dlrr_sent_at = float("-inf")  # when they were last told how far away we are
        self._udp, self._listener = udp, listener
        self._dtls = DtlsTransport(self, lambda: self._listener.on_closed("left"))
        self._passwords: dict[str, str] = {}
        self._paths: list[UdpPath] = []
        self._rtcp_ssrcs: set[bytes] = set()
        self._ice_connected = asyncio.Event()
        self._version = 0
        self._fingerprint = ("", "")

    def restart_ice(self) -> LocalTransport:
        """Return how we are reached, anew each time: the last name before holds until the next."""
        for old in list(self._passwords)[:-1]:
            self._udp.remove_ufrag(old)
            del self._passwords[old]
        ufrag, password = secrets.token_hex(4), secrets.token_hex(12)
        self._passwords[ufrag] = password
        self._udp.add_ufrag(ufrag, self)
        self._version += 1
        fingerprint = self._dtls.fingerprint
        return LocalTransport(ufrag, password, fingerprint, self._udp.addresses, self._version)

    def has_fingerprint(self, description: Description) -> bool:
        """Say whether this describes the device that is connected already."""
        return self._fingerprint == description.fingerprint

    async def connect(self, description: Description) -> None:
        """Wait for the other end and agree on keys; raise ConnectionError if that fails."""
        self._fingerprint = description.fingerprint
        try:
            async with asyncio.timeout(CONNECT_SECONDS):
                await self._ice_connected.wait()
        except TimeoutError:
            raise ConnectionError from None
        self.srtp = await self._dtls.handshake(*self._fingerprint, HANDSHAKE_SECONDS)

    def expired(self, now: float) -> bool:
        """Say whether the other end has not knocked for too long."""
        return self.srtp is not None and now - self.consent_at > CONSENT_SECONDS

    # What the UDP socket asks and says.

    def password(self, ufrag: str) -> str:
        return self._passwords[ufrag]

    def on_binding(self, path: UdpPath, *, nominated: bool, now: float) -> None:
        """Remember a way they came; send on the one they chose last."""
        self.consent_at = now
        if path not in self._paths:
            self._paths.append(path)
            if len(self._paths) > MAX_PATHS:
                unused = next(udp_path for udp_path in self._paths if udp_path != self.path)
                self._paths.remove(unused)
                self._udp.remove_path(unused)
        if self.path is None or (nominated and path != self.path):
            self.path = path
            self._ice_connected.set()
            self._listener.on_path_changed(path)

    def on_datagram(self, data: bytes, now: float) -> None:
        first = data[0]
        if 19 < first < 64:
            self._dtls.feed(data)
        elif 127 < first < 192 and len(data) > 11 and self.srtp is not None:
            if 192 <= data[1] <= 223:
                self._on_srtcp(data, now)
            else:
                self._listener.on_rtp(data, now)

    def _on_srtcp(self, data: bytes, now: float) -> None:
        sender = data[4:8]
        if sender not in self._rtcp_ssrcs and len(self._rtcp_ssrcs) >= MAX_RTCP_SSRCS:
            return  # each name costs memory in the keys
        plain = self.srtp.unprotect_rtcp(data) if self.srtp else None
        if plain is not None:
            self._rtcp_ssrcs.add(sender)
            for feedback in parse(plain):
                self._listener.on_rtcp(feedback, now)
            self._answer_rrtr(plain, now)

    def _answer_rrtr(self, compound: bytes, now: float) -> None:
        """Answer who asks how far away we are, now and then: one answer is for all their slots."""
        if (
            now - self.dlrr_sent_at < DLRR_INTERVAL_SECONDS
            or (rrtr := extended_reports.find_rrtr(compound)) is None
        ):
            return
        self.dlrr_sent_at = now
        self.send_rtcp(extended_reports.dlrr(LOCAL_SSRC, *rrtr))

    # What goes out.

    def send(self, data: bytes | memoryview) -> None:
        """Send a datagram on the way they chose; what finds no room is lost, as on any network."""
        if self.path is not None:
            with contextlib.suppress(OSError):
                self.path.socket.sendto(data, self.path.address)

    def send_rtcp(self, compound: bytes) -> None:
        """Send feedback, sealed."""
        if self.srtp is not None and compound:
            self.send(self.srtp.protect_rtcp(compound))

    def detach(self) -> None:
        """Expect them no more, from this moment on: what still comes is for nobody."""
        self._listener = NULL_LISTENER
        for ufrag in self._passwords:
            self._udp.remove_ufrag(ufrag)

    async def close(self) -> None:
        """Say good-bye, and take nothing more of them."""
        self.detach()
        await self._dtls.stop()
        for path in self._paths:
            self._udp.remove_path(path)
        self.srtp = None
