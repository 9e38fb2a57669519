"""One WebRTC peer: its ICE path, DTLS handshake, SRTP keys and idle timeout."""

import asyncio
import secrets
import time
from typing import TYPE_CHECKING, Protocol

from media.rtp import extended_reports
from media.rtp.feedback import Feedback
from media.transport import stun
from media.transport.ice import IceSession
from media.transport.rtcp import parse
from media.transport.sdp import Description, LocalTransport
from media.transport.stun import BindingRequest
from media.transport.udp import UdpPath, UdpPort

if TYPE_CHECKING:
    from media.transport.srtp import SrtpSession

LOCAL_SSRC = 1  # the sender SSRC of our RTCP
CONSENT_SECONDS = 30.0  # without a binding request, consent expires (RFC 7675)
CONNECT_SECONDS = 15.0  # for the first binding request
HANDSHAKE_SECONDS = 10.0
MAX_RTCP_SSRCS = 16  # sender SSRCs in one peer's RTCP
DLRR_INTERVAL_SECONDS = 0.5


class TransportListener(Protocol):
    """The publisher or subscriber that uses a transport."""

    def on_rtp(self, data: bytes, now: float) -> None:
        """Handle an SRTP packet, which is still encrypted."""

    def on_rtcp(self, feedback: Feedback, now: float) -> None: ...
    def on_path_changed(self, path: UdpPath) -> None: ...
    def on_closed(self, reason: str) -> None: ...


class _NullListener:
    """The listener of a closed transport."""

    def on_rtp(self, data: bytes, now: float) -> None:
        return

    def on_rtcp(self, feedback: Feedback, now: float) -> None:
        return

    def on_path_changed(self, path: UdpPath) -> None:
        return

    def on_closed(self, reason: str) -> None:
        return


NULL_LISTENER = _NullListener()


class WebRtcTransport(IceSession):
    """An ICE-lite, DTLS and SRTP connection to one peer."""

    def __init__(self, udp: UdpPort, listener: TransportListener) -> None:
        from media.transport.dtls import DtlsTransport  # aiortc is half of this process's memory

        super().__init__(udp)
        self.srtp: SrtpSession | None = None
        self.created_at = self.consent_at = time.monotonic()
        self.dlrr_sent_at = float("-inf")
        self._listener = listener
        self._dtls = DtlsTransport(self, lambda: self._listener.on_closed("left"))
        self._rtcp_ssrcs: set[bytes] = set()
        self._ice_connected = asyncio.Event()
        self._version = 0
        self._fingerprint = ("", "")

    def restart_ice(self) -> LocalTransport:
        """Return new ICE credentials. The previous ones stay valid until the next call."""
        ufrag, password = secrets.token_hex(4), secrets.token_hex(12)
        self._add_credentials(ufrag, password)
        self._version += 1
        fingerprint = self._dtls.fingerprint
        return LocalTransport(ufrag, password, fingerprint, self._udp.addresses, self._version)

    def has_fingerprint(self, description: Description) -> bool:
        """Return whether a description has the connected peer's fingerprint."""
        return self._fingerprint == description.fingerprint

    async def connect(self, description: Description) -> None:
        """Wait for ICE, then run the DTLS handshake. Raise ConnectionError on failure."""
        self._fingerprint = description.fingerprint
        try:
            async with asyncio.timeout(CONNECT_SECONDS):
                await self._ice_connected.wait()
        except TimeoutError:
            raise ConnectionError from None
        self.srtp = await self._dtls.handshake(*self._fingerprint, HANDSHAKE_SECONDS)

    def expired(self, now: float) -> bool:
        """Return whether the peer's consent has expired."""
        return self.srtp is not None and now - self.consent_at > CONSENT_SECONDS

    # IceSession interface.

    def on_binding(self, path: UdpPath, request: BindingRequest, data: bytes, now: float) -> None:
        """Answer the request, which refreshes consent and may select its path."""
        password = self.password(request.local_ufrag)
        path.send(stun.binding_response(request.transaction, password, *path.address))
        self.consent_at = now
        if self._add_path(path, nominated=request.nominated):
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
            return  # each SSRC costs memory in libsrtp
        plain = self.srtp.unprotect_rtcp(data) if self.srtp else None
        if plain is not None:
            self._rtcp_ssrcs.add(sender)
            for feedback in parse(plain):
                self._listener.on_rtcp(feedback, now)
            self._answer_rrtr(plain, now)

    def _answer_rrtr(self, compound: bytes, now: float) -> None:
        """Answer an RRTR with a DLRR, within a rate limit. One answer serves all slots."""
        if (
            now - self.dlrr_sent_at < DLRR_INTERVAL_SECONDS
            or (rrtr := extended_reports.find_rrtr(compound)) is None
        ):
            return
        self.dlrr_sent_at = now
        self.send_rtcp(extended_reports.dlrr(LOCAL_SSRC, *rrtr))

    # Sending.

    def send_rtcp(self, compound: bytes) -> None:
        """Encrypt and send RTCP."""
        if self.srtp is not None and compound:
            self.send(self.srtp.protect_rtcp(compound))

    def detach(self) -> None:
        """Ignore the peer from now on."""
        self._listener = NULL_LISTENER
        self._release_credentials()

    async def close(self) -> None:
        """Close DTLS, and release the paths and keys."""
        self.detach()
        await self._dtls.stop()
        self._release_paths()
        self.srtp = None
