"""What is being recorded of one sitting: a file for each voice, and one for the stage."""

from collections.abc import Iterable

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.recording.files import Folder, StageFile, VoiceFile, close_quietly
from media.rtp.retransmission import ForwardedPacket


class SittingFiles:
    """The files of a sitting that grow just now."""

    def __init__(self, folder: Folder) -> None:
        self._folder = folder
        self._voices: dict[Party, VoiceFile] = {}
        self._stage: StageFile | None = None

    @property
    def needs_key_frame(self) -> bool:
        """Whether the video can continue only with a key frame."""
        return self._stage is not None and self._stage.needs_key_frame

    def receive(self, party: Party, track: Track, packet: ForwardedPacket, at: float) -> None:
        """Take a packet that has passed its gate."""
        if track is Track.VOICE:
            self._receive_audio(party, packet, at)
            if self._stage is not None and self._stage.party == party:
                self._stage.receive_audio(packet, at)
        else:
            self._receive_video(party, packet, at)

    def keep_voices(self, voices: frozenset[Party]) -> None:
        """Close the files of all other voices."""
        for party in [entry for entry in self._voices if entry not in voices]:
            self._voices.pop(party).close()

    def write(self, now: float) -> None:
        """Write what is due, and end what is over; called a few times a second."""
        for party in [entry for entry, file in self._voices.items() if not file.write(now)]:
            self._voices.pop(party).close()
        if self._stage is not None and self._stage.timed_out(now):
            self._close_stage()

    def close(self) -> None:
        """End all files; they are whole."""
        while self._voices:
            self._voices.popitem()[1].close()
        self._close_stage()

    def close_quietly(self) -> None:
        """End all files as far as they can be written."""
        files: Iterable[VoiceFile | StageFile | None] = (*self._voices.values(), self._stage)
        for file in files:
            if file is not None:
                close_quietly(file)
        self._voices, self._stage = {}, None

    def _receive_audio(self, party: Party, packet: ForwardedPacket, at: float) -> None:
        file = self._voices.get(party)
        if file is not None and file.receive(packet, at):
            return
        if file is not None:
            self._voices.pop(party).close()
        self._voices[party] = file = VoiceFile(self._folder, party, packet, at)
        file.receive(packet, at)

    def _receive_video(self, party: Party, packet: ForwardedPacket, at: float) -> None:
        stage = self._stage
        if stage is not None and stage.party == party and stage.receive_video(packet, at):
            return
        self._close_stage()
        self._stage = StageFile(self._folder, party)
        self._stage.receive_video(packet, at)

    def _close_stage(self) -> None:
        if self._stage is not None:
            stage, self._stage = self._stage, None
            stage.close()
