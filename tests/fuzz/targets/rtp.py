"""A device's RTP and RTCP packets after decryption. An input is several, with `GAP` between."""

from media.rtp import opus, vp8
from media.rtp.feedback import ReportBlock
from media.rtp.frame_assembler import FrameAssembler
from media.transport import rtcp, srtp
from tests.media.engines.embedded.helpers import RESENT, VIDEO, VOICE, unencrypted_publisher
from tests.media.packets import packet, picture

MUTATIONS = []
GAP = b"<gap>"
ASKS_DISTANCE = bytes.fromhex("80cf0004 00000001 04000002 00000001 00000002")


def seeds() -> list[bytes]:
    key = picture(1, key=True) + b"\x9d\x01\x2a\x40\x01\xb4\x00"
    packets = [
        packet(65535, ssrc=VOICE, level=30),
        packet(1, 960, ssrc=VOICE, padding=3),
        packet(1, 0, key, ssrc=VIDEO, payload_type=96, marker=1),
        packet(3, 9, picture(2, begins=False), ssrc=VIDEO, payload_type=96, marker=1),
        packet(7, 9, b"\0\2" + picture(2), ssrc=RESENT, payload_type=97),
    ]
    feedback = [
        rtcp.sender_report(VIDEO, 1 << 63, 960, 3, 7) + ASKS_DISTANCE,
        rtcp.receiver_report(1, [ReportBlock(VOICE, 9, 2, 70)]) + rtcp.remb(1, 10**6, [2]),
        rtcp.pli(1, VIDEO) + rtcp.nack(1, VIDEO, [1, 2, 40]),
    ]
    return [GAP.join(packets), *(GAP.join([packets[2], said]) for said in feedback)]


class Recorder:
    """Reads the payloads, as the real one does."""

    def __init__(self) -> None:
        self.pictures = FrameAssembler()

    def receive(self, party, track, kept, at) -> None:
        opus.samples(kept.payload), opus.channels(kept.payload), vp8.frame_size(kept.payload)
        self.pictures.push(kept)


def parse(data: bytes) -> bool:
    publisher = unencrypted_publisher()
    for track in publisher.tracks.values():
        track.recorder = Recorder()
        track.set_gate(frozenset({"hall"}), 0, float("inf"))
    for now, datagram in enumerate(filter(None, data.split(GAP))):
        publisher.transport.on_datagram(datagram[: srtp.MAX_PLAIN_BYTES], now)
        publisher.send_reports(now)
    return any(track.packets for track in publisher.tracks.values())
