"""Mixes all voices and shows the first of the stage who sends a picture. It reads no clock."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.media.gates import Track
from media.broadcast.encoder import STEP, STEPS, Encoder
from media.broadcast.segments import Segment
from media.broadcast.sources import Camera, Voice
from media.clips.pcm import RATE, mixed
from media.recording.recorder import SHOWN

if TYPE_CHECKING:
    from hub.meeting.people import Party
    from media.control.messages import Tapped


class Studio:
    """`at` is the moment that the next step encodes."""

    def __init__(self, at: float) -> None:
        self.at = at
        self.stage: tuple[Party, ...] = ()
        self._voices: dict[Party, Voice] = {}
        self._cameras: dict[Party, Camera] = {}
        self._encoder = Encoder()
        self._steps = self._number = 0
        self._heard = self._seen = False

    @property
    def wanting(self) -> tuple[Party, ...]:
        return tuple(party for party, camera in self._cameras.items() if camera.pictures.wanting)

    def take(self, packet: Tapped) -> None:
        party, kept, at = packet.party, packet.kept, packet.at
        self._number = max(self._number, packet.number)
        voice = packet.track is Track.VOICE
        source = self._voices.get(party) if voice else self._cameras.get(party)
        if source is None or not source.moments.fits(kept.time, at):
            if voice:
                source = self._voices[party] = Voice(kept, at)
            else:
                source = self._cameras[party] = Camera(kept, at)
        source.take(kept, at)

    def step(self) -> Segment | None:
        """Encode one picture with its sound; return the segment that this completes."""
        sounds = [
            (due, 0.0) for voice in self._voices.values() if (due := voice.read(self.at, STEP))
        ]
        pictures = {party: camera.read(self.at) for party, camera in self._cameras.items()}
        picture = next(filter(None, map(pictures.get, self.stage)), None)
        self._encoder.put(mixed(sounds, STEP), picture)
        self._heard, self._seen = self._heard or bool(sounds), self._seen or bool(picture)
        self.at, self._steps = self.at + STEP / RATE, self._steps + 1
        return None if self._steps % STEPS else self._cut()

    def _cut(self) -> Segment:
        segment = Segment(*self._encoder.cut(), self._number, self._heard, self._seen)
        self._heard = self._seen = False
        since = self.at - SHOWN
        self._voices = {
            key: voice for key, voice in self._voices.items() if voice.moments.newest > since
        }
        self._cameras = {
            key: camera for key, camera in self._cameras.items() if camera.moments.newest > since
        }
        return segment
