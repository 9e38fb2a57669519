"""Parses and builds RTCP packets (RFC 3550, RFC 4585) with aiortc.

Each function imports it, so that a process without connections never loads it.
"""

import struct
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any

from media.rtp.feedback import (
    Feedback,
    KeyFrameRequest,
    LossReport,
    Nack,
    Remb,
    ReportBlock,
    SenderInfo,
)

if TYPE_CHECKING:
    from aiortc.rtp import RtcpPsfbPacket


def parse(data: bytes) -> Iterator[Feedback]:
    """Yield the feedback in a compound RTCP packet; nothing if it is malformed."""
    from aiortc import rtp

    try:
        packets: list[Any] = list(rtp.RtcpPacket.parse(data))
    except ValueError, IndexError, struct.error:
        return
    for packet in packets:
        yield from _parse_packet(packet)


def _parse_packet(packet: Any) -> Iterator[Feedback]:
    from aiortc import rtp

    if isinstance(packet, (rtp.RtcpSrPacket, rtp.RtcpRrPacket)):
        yield from (LossReport(report.ssrc, report.fraction_lost) for report in packet.reports)
    if isinstance(packet, rtp.RtcpSrPacket):
        yield SenderInfo(
            packet.ssrc, packet.sender_info.ntp_timestamp, packet.sender_info.rtp_timestamp
        )
    elif isinstance(packet, rtp.RtcpRtpfbPacket) and packet.fmt == rtp.RTCP_RTPFB_NACK:
        yield Nack(packet.media_ssrc, tuple(value & 0xFFFF for value in packet.lost))
    elif isinstance(packet, rtp.RtcpPsfbPacket):
        yield from _parse_psfb(packet)


def _parse_psfb(packet: RtcpPsfbPacket) -> Iterator[Feedback]:
    from aiortc import rtp

    if packet.fmt == rtp.RTCP_PSFB_PLI:
        yield KeyFrameRequest(packet.media_ssrc)
    elif packet.fmt == rtp.RTCP_PSFB_FIR:
        starts = range(0, len(packet.fci) - 7, 8)
        yield from (KeyFrameRequest(*struct.unpack_from("!L", packet.fci, at)) for at in starts)
    elif packet.fmt == rtp.RTCP_PSFB_APP:
        try:
            yield Remb(rtp.unpack_remb_fci(packet.fci)[0])
        except ValueError, struct.error:
            return


def pli(sender_ssrc: int, media_ssrc: int) -> bytes:
    from aiortc import rtp

    return bytes(rtp.RtcpPsfbPacket(fmt=rtp.RTCP_PSFB_PLI, ssrc=sender_ssrc, media_ssrc=media_ssrc))


def nack(sender_ssrc: int, media_ssrc: int, sequences: Iterable[int]) -> bytes:
    """Build NACKs for one or more sequence numbers, which ascend and may wrap around."""
    from aiortc import rtp

    runs: list[list[int]] = []
    for sequence in sequences:
        if runs and sequence > runs[-1][-1]:
            runs[-1].append(sequence)
        else:
            runs.append([sequence])
    return b"".join(
        bytes(rtp.RtcpRtpfbPacket(rtp.RTCP_RTPFB_NACK, sender_ssrc, media_ssrc, run))
        for run in runs
    )


def remb(sender_ssrc: int, rate: int, ssrcs: list[int]) -> bytes:
    from aiortc import rtp

    fci = rtp.pack_remb_fci(rate, ssrcs)
    return bytes(rtp.RtcpPsfbPacket(fmt=rtp.RTCP_PSFB_APP, ssrc=sender_ssrc, media_ssrc=0, fci=fci))


def receiver_report(sender_ssrc: int, blocks: Iterable[ReportBlock]) -> bytes:
    from aiortc import rtp

    reports = [
        rtp.RtcpReceiverInfo(
            ssrc=entry.ssrc,
            fraction_lost=entry.fraction_lost,
            packets_lost=rtp.clamp_packets_lost(entry.lost),
            highest_sequence=entry.highest,
            jitter=0,
            lsr=entry.lsr,
            dlsr=entry.dlsr,
        )
        for entry in blocks
    ]
    return bytes(rtp.RtcpRrPacket(ssrc=sender_ssrc, reports=reports))


def sender_report(ssrc: int, ntp: int, timestamp: int, packets: int, octets: int) -> bytes:
    from aiortc import rtp

    info = rtp.RtcpSenderInfo(ntp, timestamp, packets & 0xFFFFFFFF, octets & 0xFFFFFFFF)
    return bytes(rtp.RtcpSrPacket(ssrc=ssrc, sender_info=info))
