"""Mixes all voices, and shows the first party on the stage who sends video. It reads no clock."""

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.broadcast.encoder import STEP, STEPS, Encoder
from media.broadcast.segments import Segment
from media.broadcast.sources import AudioSource, VideoSource
from media.clips.pcm import RATE, mixed
from media.control.messages import TappedPacket
from media.recording.recorder import VIDEO_TIMEOUT_SECONDS


class Compositor:
    """`at` is the moment that the next step encodes."""

    def __init__(self, at: float) -> None:
        self.at = at
        self.stage: tuple[Party, ...] = ()
        self._voices: dict[Party, AudioSource] = {}
        self._cameras: dict[Party, VideoSource] = {}
        self._encoder = Encoder()
        self._steps = self._number = 0
        self._heard = self._seen = False

    @property
    def needs_key_frame(self) -> tuple[Party, ...]:
        return tuple(
            party for party, camera in self._cameras.items() if camera.assembler.needs_key_frame
        )

    def receive(self, packet: TappedPacket) -> None:
        party, rtp, at = packet.party, packet.packet, packet.at
        self._number = max(self._number, packet.number)
        voice = packet.track is Track.VOICE
        source = self._voices.get(party) if voice else self._cameras.get(party)
        if source is None or not source.clock.fits(rtp.timestamp, at):
            if voice:
                source = self._voices[party] = AudioSource(rtp, at)
            else:
                source = self._cameras[party] = VideoSource(rtp, at)
        source.receive(rtp, at)

    def step(self) -> Segment | None:
        """Encode one picture with its sound; return the segment that this completes."""
        audio = [
            (due, 0.0) for voice in self._voices.values() if (due := voice.read(self.at, STEP))
        ]
        frames = {party: camera.read(self.at) for party, camera in self._cameras.items()}
        frame = next(filter(None, map(frames.get, self.stage)), None)
        self._encoder.put(mixed(audio, STEP), frame)
        self._heard, self._seen = self._heard or bool(audio), self._seen or bool(frame)
        self.at, self._steps = self.at + STEP / RATE, self._steps + 1
        return None if self._steps % STEPS else self._cut()

    def _cut(self) -> Segment:
        segment = Segment(*self._encoder.cut(), self._number, self._heard, self._seen)
        self._heard = self._seen = False
        since = self.at - VIDEO_TIMEOUT_SECONDS
        self._voices = {
            key: voice for key, voice in self._voices.items() if voice.clock.newest > since
        }
        self._cameras = {
            key: camera for key, camera in self._cameras.items() if camera.clock.newest > since
        }
        return segment
