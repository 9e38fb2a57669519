"""Checks that the private aiortc and pylibsrtp calls still behave as expected."""

import asyncio
from struct import pack

from media.rtp.feedback import KeyFrameRequest, LossReport, Nack, Remb, ReportBlock
from media.transport import rtcp, srtp
from media.transport.dtls import DtlsTransport, ignore
from media.transport.srtp import OUT, SrtpSession
from media.transport.versions import SelfTestFailed

TIMEOUT_SECONDS = 5.0
SSRC, OTHER = 0x11111111, 0x22222222


class _Loopback:
    """Delivers datagrams straight to the other DTLS transport."""

    def __init__(self) -> None:
        self.other: DtlsTransport | None = None

    def send(self, data: bytes | memoryview) -> None:
        if self.other is not None:
            self.other.feed(bytes(data))


async def run() -> None:
    """Raise SelfTestFailed unless a DTLS handshake, SRTP and RTCP work between two local ends."""
    try:
        await _check_all()
    except (AttributeError, TypeError, ValueError, ConnectionError) as error:
        raise SelfTestFailed(f"{type(error).__name__}: {error}") from error


async def _check_all() -> None:
    there, back = _Loopback(), _Loopback()
    server = DtlsTransport(there, ignore)
    client = DtlsTransport(back, ignore, role="client")
    there.other, back.other = client, server
    try:
        ours, theirs = await asyncio.gather(
            server.handshake("sha-256", client.fingerprint, TIMEOUT_SECONDS),
            client.handshake("sha-256", server.fingerprint, TIMEOUT_SECONDS),
        )
        _check_srtp(ours, theirs)
        _check_srtcp(ours, theirs)
    finally:
        await asyncio.gather(server.stop(), client.stop())


def _check_srtp(ours: SrtpSession, theirs: SrtpSession) -> None:
    packet = pack("!BBHLL", 0x80, 111, 65535, 960, SSRC) + b"voice"
    OUT[: len(packet)] = packet
    protected = bytes(OUT[: srtp.protect(ours.handle, len(packet))])
    _expect(
        len(protected) > len(packet) and packet[12:] not in protected, "packets are not encrypted"
    )
    _expect(theirs.unprotect(protected) == packet, "a packet does not decrypt")
    _expect(theirs.unprotect(protected) is None, "a replayed packet decrypts")
    _expect(theirs.unprotect(protected[:-1] + b"\0") is None, "a forged packet decrypts")


def _check_srtcp(ours: SrtpSession, theirs: SrtpSession) -> None:
    compound = (
        rtcp.receiver_report(SSRC, [ReportBlock(OTHER, 5, 1, 70000)])
        + rtcp.pli(SSRC, OTHER)
        + rtcp.nack(SSRC, OTHER, (65534, 0, 1))
        + rtcp.remb(SSRC, 1 << 20, [OTHER])
    )
    plain = theirs.unprotect_rtcp(ours.protect_rtcp(compound))
    _expect(plain == compound, "RTCP does not decrypt")
    expected = [
        LossReport(OTHER, 5),
        KeyFrameRequest(OTHER),
        Nack(OTHER, (65534,)),
        Nack(OTHER, (0, 1)),
        Remb(1 << 20),
    ]
    _expect(list(rtcp.parse(compound)) == expected, "feedback is not understood")


def _expect(condition: bool, reason: str) -> None:
    if not condition:
        raise SelfTestFailed(reason)
