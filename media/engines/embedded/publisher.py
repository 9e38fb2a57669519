"""A peer that sends audio and video tracks."""

import time
from collections.abc import Callable, Mapping
from functools import partial
from struct import Struct as Layout
from typing import NamedTuple

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.engines.base import INACTIVE_SECONDS
from media.forwarding.producer import Producer
from media.rtp.bitrate import BitrateEstimator
from media.rtp.feedback import Feedback, SenderInfo
from media.rtp.packet import parse
from media.rtp.sender_reports import SenderClock, SenderReport, ntp
from media.transport import rtcp
from media.transport.sdp import (
    AUDIO_LEVEL_URI,
    MAX_BITRATES,
    Description,
    Section,
    codec_of,
    track_sections,
)
from media.transport.udp import UdpPath, UdpPort
from media.transport.webrtc import LOCAL_SSRC, WebRtcTransport

READ_SSRC = Layout("!L").unpack_from
READ_ORIGINAL_SEQUENCE = Layout("!H").unpack_from


class RtpStream(NamedTuple):
    """The packets of one SSRC: a track, or its retransmissions (RTX)."""

    producer: Producer
    payload_type: int
    level_id: int
    rtx_for: int | None = None  # the original payload type, for an RTX stream


class Publisher:
    """A publishing peer. It accepts only the SSRCs that its offer declares."""

    def __init__(
        self,
        udp: UdpPort,
        party: Party,
        on_closed: Callable[[str], None],
        clock: Callable[[], float],
    ) -> None:
        self.transport = WebRtcTransport(udp, self)
        self.party = party
        self.tracks: dict[Track, Producer] = {}
        self.unknown_ssrc = self.invalid = 0
        self._clock = clock  # the wall clock
        self._on_closed = on_closed
        self._streams: dict[int, RtpStream] = {}
        self._ssrcs: dict[Track, int] = {}
        self._last_sender_report: dict[int, tuple[int, float]] = {}
        self._last_packet_at: dict[Track, float] = {}
        self._sender_clock = SenderClock()
        self._estimate = BitrateEstimator(0)

    def declare(self, description: Description, tracks: Mapping[str, Track]) -> None:
        """Adopt the tracks of an offer, or raise BadDescription."""
        sections = track_sections(description, tracks)
        self._streams = {}
        for track, section in sections.items():
            self._declare(section, track)

    def _declare(self, section: Section, track: Track) -> None:
        """Add a track. A changed SSRC starts a new producer."""
        payload_type = section.payload_type(codec_of(section.kind)) or 0
        ssrc, level = section.ssrcs[0], section.extensions.get(AUDIO_LEVEL_URI, 0)
        if self._ssrcs.get(track) != ssrc:
            self._last_packet_at[track] = time.monotonic()
            # These hold the transport, not the publisher, to avoid a reference cycle.
            send_pli = partial(_send_pli, self.transport, self._ssrcs, track)
            send_nack = partial(_send_nack, self.transport, self._ssrcs, track)
            self.tracks[track] = Producer(self.party, track, send_pli, send_nack)
        producer, self._ssrcs[track] = self.tracks[track], ssrc
        self._streams[ssrc] = RtpStream(producer, payload_type, level)
        rtx_type, rtx_ssrc = section.rtx_payload_type(payload_type), section.rtx_ssrcs.get(ssrc)
        if rtx_type is not None and rtx_ssrc is not None:
            self._streams[rtx_ssrc] = RtpStream(producer, rtx_type, 0, payload_type)

    # TransportListener interface.

    def on_rtp(self, data: bytes, now: float) -> None:
        """Handle an SRTP packet. An undeclared SSRC is dropped before decryption."""
        stream = self._streams.get(READ_SSRC(data, 8)[0])
        if stream is None:
            self.unknown_ssrc += 1
            return
        plain = self.transport.srtp.unprotect(data) if self.transport.srtp else None
        packet = parse(plain, stream.level_id) if plain else None
        if packet is None or packet.payload_type != stream.payload_type:
            self.invalid += 1
            return
        if stream.rtx_for is not None:
            if len(packet.payload) < 2:
                return  # padding, to probe the bandwidth
            (sequence,) = READ_ORIGINAL_SEQUENCE(packet.payload)
            packet = packet._replace(sequence=sequence, payload=packet.payload[2:])
        self._last_packet_at[stream.producer.track] = now
        stream.producer.receive(packet, now)

    def on_rtcp(self, feedback: Feedback, now: float) -> None:
        stream = self._streams.get(feedback.ssrc) if isinstance(feedback, SenderInfo) else None
        if stream is None or stream.rtx_for is not None or not isinstance(feedback, SenderInfo):
            return
        self._last_sender_report[feedback.ssrc] = feedback.ntp >> 16 & 0xFFFFFFFF, now
        local_ntp = self._sender_clock.to_local(feedback.ntp, ntp(self._clock()))
        stream.producer.on_sender_report(SenderReport(local_ntp, feedback.timestamp))

    def on_path_changed(self, path: UdpPath) -> None:
        """Do nothing: packets are accepted on any validated path."""

    def on_closed(self, reason: str) -> None:
        self._on_closed(reason)

    # RTCP to the peer.

    def send_reports(self, now: float) -> None:
        """Send a receiver report and REMB. Called once a second."""
        blocks = []
        for track, ssrc in self._ssrcs.items():
            lsr, received_at = self._last_sender_report.get(ssrc, (0, now))
            block = self.tracks[track].report_block(ssrc)
            delay = min(int((now - received_at) * 65536), 0xFFFFFFFF)  # the field ends at 18 hours
            blocks.append(block._replace(lsr=lsr, dlsr=delay))
        self._estimate.set_maximum(sum(MAX_BITRATES[track] for track in self.tracks))
        rate = self._estimate.update(max((entry.fraction_lost for entry in blocks), default=0))
        compound = rtcp.receiver_report(LOCAL_SSRC, blocks)
        video_ssrcs = [ssrc for track, ssrc in self._ssrcs.items() if track is not Track.VOICE]
        if video_ssrcs:
            compound += rtcp.remb(LOCAL_SSRC, rate, video_ssrcs)
        self.transport.send_rtcp(compound)

    def active_tracks(self, now: float) -> set[Track]:
        """Return the tracks whose packets still arrive."""
        return {track for track, at in self._last_packet_at.items() if now - at < INACTIVE_SECONDS}


def _send_pli(transport: WebRtcTransport, ssrcs: Mapping[Track, int], track: Track) -> None:
    transport.send_rtcp(rtcp.pli(LOCAL_SSRC, ssrcs[track]))


def _send_nack(
    transport: WebRtcTransport, ssrcs: Mapping[Track, int], track: Track, missing: list[int]
) -> None:
    transport.send_rtcp(rtcp.nack(LOCAL_SSRC, ssrcs[track], missing))
