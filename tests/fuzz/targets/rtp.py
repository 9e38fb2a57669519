"""A device's RTP and RTCP packets after decryption. An input is several, with `GAP` between."""

from media import borrowed
from media.stream import opus, vp8
from media.stream.feedback import Arrived
from media.stream.pictures import Pictures
from tests.media.packets import packet, picture
from tests.media.test_publisher import RESENT, VIDEO, VOICE, unencrypted_publisher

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
        borrowed.sender_report(VIDEO, 1 << 63, 960, 3, 7) + ASKS_DISTANCE,
        borrowed.receiver_report(1, [Arrived(VOICE, 9, 2, 70)]) + borrowed.limit(1, 10**6, [2]),
        borrowed.picture_request(1, VIDEO) + borrowed.resend_request(1, VIDEO, [1, 2, 40]),
    ]
    return [GAP.join(packets), *(GAP.join([packets[2], said]) for said in feedback)]


class Recorder:
    """Reads the payloads, as the real one does."""

    def __init__(self) -> None:
        self.pictures = Pictures()

    def take(self, party, track, kept, at) -> None:
        opus.samples(kept.payload), opus.channels(kept.payload), vp8.size(kept.payload)
        self.pictures.take(kept)


def parse(data: bytes) -> bool:
    publisher = unencrypted_publisher()
    for track in publisher.tracks.values():
        track.recorder = Recorder()
        track.open_into(frozenset({"hall"}), 0, float("inf"))
    for now, datagram in enumerate(filter(None, data.split(GAP))):
        publisher.peer.datagram(datagram[: borrowed.LONGEST_OPEN], now)
        publisher.report(now)
    return any(track.passed for track in publisher.tracks.values())
