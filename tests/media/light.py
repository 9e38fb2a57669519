"""Devices that do no more than a connection takes: cheap enough for thousands of them."""

from collections import Counter
from itertools import count
from struct import pack

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.engines.interface import PublishRequest, SlotSpec, SubscribeRequest
from media.transport import srtp
from media.transport.sdp import OPUS_PAYLOAD_TYPE, VP8_PAYLOAD_TYPE
from nghitruong.demo.afar.connection import FEEDBACK, Connection
from tests.media.devices import HALL, MEETING
from tests.media.packets import packet
from tests.support.pace import PATIENCE

TRACKS = {"0": Track.VOICE, "1": Track.FULL}
SOUND = b"\x78" + b"sound" * 12  # 20 ms of one channel
PICTURE = bytes.fromhex("100200 9d012a a000 6000") + b"pixels" * 50  # a whole one, 160 by 96


class Light(Connection):
    """A device of one direction, with a voice and a picture; nothing is made and nothing shown."""

    ids = count(1)
    patience = PATIENCE

    def __init__(self, party: Party, reached: tuple[str, int]) -> None:
        super().__init__(reached)
        self.party, self.connection = party, f"light{next(self.ids)}"
        self.heard = Counter[str]()  # packets that have come
        self._sent = 0

    # What is said about it.

    def publishing(self) -> PublishRequest:
        return PublishRequest(
            meeting=MEETING,
            connection=self.connection,
            party=self.party,
            tracks=TRACKS,
            offer=self.offer(),
        )

    def subscribing(self) -> SubscribeRequest:
        return SubscribeRequest(
            meeting=MEETING,
            connection=self.connection,
            party=self.party,
            room=HALL,
            slots=(SlotSpec("audio", "stage"), SlotSpec("video", "stage")),
        )

    # The connection.

    def speak(self) -> None:
        """Send 20 ms of voice and a whole picture."""
        at, self._sent = self._sent, self._sent + 1
        seen = pack("!BBHB", 0x90, 0xC0, 0x8000 | at & 0x7FFF, 0) + PICTURE
        self._seal(at, 960, SOUND, ssrc=self.ssrc(0), payload_type=OPUS_PAYLOAD_TYPE, level=20)
        self._seal(at, 1800, seen, ssrc=self.ssrc(1), payload_type=VP8_PAYLOAD_TYPE, marker=1)

    async def vanish(self) -> None:
        """Be gone without a word."""
        self._shut()
        await self._handshake.stop()

    def _seal(self, at: int, lasting: int, payload: bytes, **how: int) -> None:
        self.seal(packet(at & 0xFFFF, at * lasting & 0xFFFFFFFF, payload, **how))

    def take(self, keys: srtp.SrtpSession, data: bytes) -> None:
        if data[1] in FEEDBACK:
            said = keys.unprotect_rtcp(data)
            self.heard["reports"] += said is not None
        elif opened := keys.unprotect(data):
            self.heard["voice" if opened[1] & 0x7F == OPUS_PAYLOAD_TYPE else "picture"] += 1
