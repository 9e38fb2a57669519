"""The open files of a recording: each speaker's audio, and the stage's video."""

import contextlib
import os
import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from fractions import Fraction
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING, Any

import msgspec
from msgspec import Struct

from hub.meeting.people import Party
from media.recording.filenames import safe_name
from media.rtp import ogg, opus, vp8
from media.rtp.clock import DISCONTINUITY_SECONDS, RtpClock
from media.rtp.frame_assembler import Frame, FrameAssembler
from media.rtp.opus_muxer import OpusMuxer
from media.rtp.retransmission import ForwardedPacket

if TYPE_CHECKING:
    from av import FFmpegError


MICROSECONDS = 1_000_000
SYNC_SECONDS = 10.0  # seconds a power cut may cost; a crash of this process costs one
MILLISECONDS = Fraction(1, 1000)
INDEX = "index.jsonl"
CREATE_FLAGS = os.O_WRONLY | os.O_CREAT | os.O_EXCL
APPEND_FLAGS = os.O_RDWR | os.O_CREAT | os.O_APPEND
# A crash leaves what stands in whole clusters: they are short, written at once, and don't wait for
# sound where none comes.
WEBM_OPTIONS = {"cluster_time_limit": "900", "flush_packets": "1", "max_interleave_delta": "300000"}


class IndexEntry(Struct, omit_defaults=False):
    """What the index says of one file."""

    file: str
    kind: str
    party: dict[str, str] | None
    began: int


class Folder:
    """One sitting's folder. `clock` is how far the journal's clock is ahead of ours, in µs."""

    def __init__(self, path: Path, clock: int) -> None:
        self.path, self._clock = path, clock
        path.mkdir(mode=0o700, parents=True, exist_ok=True)

    def journal_time(self, at: float) -> int:
        """Convert a monotonic time to the journal's clock."""
        return round(at * MICROSECONDS) + self._clock

    def index(self, line: IndexEntry) -> None:
        """Append a file to the index. A line truncated by a crash stays a line of its own."""
        file = os.open(self.path / INDEX, APPEND_FLAGS, 0o600)
        try:
            size = os.fstat(file).st_size
            truncated = size and os.pread(file, 1, size - 1) != b"\n"
            os.write(file, (b"\n" if truncated else b"") + msgspec.json.encode(line) + b"\n")
        finally:
            os.close(file)


def file_label(party: Party) -> str:
    """Return how a party is called in the name of a file."""
    return f"p-{safe_name(party.person)}" if party.person else f"r-{safe_name(party.room)}"


def index_party(party: Party) -> dict[str, str]:
    """Return how a party is called in the index."""
    return {"person": party.person} if party.person else {"room": party.room}


class VoiceFile:
    """One continuous run of a party's audio, as Ogg Opus."""

    def __init__(self, folder: Folder, party: Party, first: ForwardedPacket, at: float) -> None:
        self._folder, self._party = folder, party
        self._muxer = OpusMuxer(
            secrets.randbits(32), first.timestamp + opus.samples(first.payload), at
        )
        self._file: int | None = None
        self._synced = at

    def receive(self, packet: ForwardedPacket, at: float) -> bool:
        """Add a packet. Return False if it does not continue this file."""
        if not self._muxer.fits(packet.timestamp, packet.payload, at):
            return False
        self._muxer.push(packet.timestamp, packet.payload, at)
        return True

    def write(self, now: float) -> bool:
        """Write the pages that are due. Return False if the stream has ended."""
        self._write(self._muxer.drain())
        if self._file is not None and now - self._synced > SYNC_SECONDS:
            self._synced = now
            os.fdatasync(self._file)
        return not self._muxer.timed_out(now)

    def close(self) -> None:
        """Write the rest; the file is whole."""
        try:
            self._write(self._muxer.drain(last=True))
        finally:
            if self._file is not None:
                os.close(self._file)

    def _write(self, data: bytes) -> None:
        if not data:
            return
        if self._file is None:
            began = self._folder.journal_time(self._muxer.began)
            name = f"voice-{began}-{file_label(self._party)}.opus"
            self._file = os.open(self._folder.path / name, CREATE_FLAGS, 0o600)
            self._write_all(data)
            self._folder.index(IndexEntry(name, "voice", index_party(self._party), began))
        else:
            self._write_all(data)

    def _write_all(self, data: bytes) -> None:
        assert self._file is not None
        while data:
            data = data[os.write(self._file, data) :]


class StageFile:
    """The video and audio of the party on the stage. It starts at a key frame."""

    def __init__(self, folder: Folder, party: Party) -> None:
        self.party = party
        self._folder = folder
        self._assembler = FrameAssembler()
        self._video_clock: RtpClock | None = None
        self._audio_clock: RtpClock | None = None
        self._webm: WebmFile | None = None
        self._newest = 0.0

    @property
    def needs_key_frame(self) -> bool:
        """Whether the video can continue only with a key frame."""
        return self._assembler.needs_key_frame

    def receive_video(self, packet: ForwardedPacket, at: float) -> bool:
        """Add a video packet. Return False if it does not continue this file."""
        if self._video_clock is None:
            self._video_clock = RtpClock(90_000, packet.timestamp, at)
        if not self._video_clock.fits(packet.timestamp, at):
            return False
        self._video_clock.update(packet.timestamp, at)
        self._newest = at
        return all(
            self._write_frame(self._video_clock, frame) for frame in self._assembler.push(packet)
        )

    def receive_audio(self, packet: ForwardedPacket, at: float) -> None:
        """Add an audio packet."""
        ends = packet.timestamp + opus.samples(packet.payload)
        if self._audio_clock is None or not self._audio_clock.fits(ends, at):
            self._audio_clock = RtpClock(opus.RATE, ends, at)
        count = self._audio_clock.update(ends, at) - opus.samples(packet.payload)
        if self._webm is not None:
            self._webm.write_audio(self._audio_clock.local_time(count), packet.payload)

    def timed_out(self, now: float) -> bool:
        """Return whether the video has stopped."""
        return self._video_clock is not None and now - self._newest > 2 * DISCONTINUITY_SECONDS

    def close(self) -> None:
        """Finish the file."""
        if self._webm is not None:
            self._webm.close()

    def _write_frame(self, clock: RtpClock, frame: Frame) -> bool:
        size = vp8.frame_size(b"\x10" + frame.data[:10]) if frame.key else None
        at = clock.local_time(clock.unwrap(frame.timestamp))
        if self._webm is None:
            if size is None:
                return True
            self._webm = WebmFile(self._folder, self.party, at, size)
        if size is not None and size != self._webm.size:
            return False
        self._webm.write_video(at, frame)
        return True


class WebmFile:
    """One WebM file. A timestamp that runs backwards is moved forward, not dropped."""

    def __init__(self, folder: Folder, party: Party, began: float, size: tuple[int, int]) -> None:
        import av  # only video needs it

        self.size = size
        self._began = began
        self._at = {"video": -1, "audio": -1}
        at = folder.journal_time(began)
        while (folder.path / (name := f"stage-{at}.webm")).exists():
            at += 1  # packets read together share a time, and may start two files
        os.close(os.open(folder.path / name, CREATE_FLAGS, 0o600))
        self._file: Any = av.open(str(folder.path / name), "w", format="webm", options=WEBM_OPTIONS)
        width, height = size
        self._video = self._file.add_mux_stream("vp8", width=width, height=height)
        with _opus_template() as template:
            self._audio = self._file.add_stream_from_template(template)
        self._file.start_encoding()
        folder.index(IndexEntry(name, "stage", index_party(party), at))

    def write_video(self, at: float, frame: Frame) -> None:
        """Add a frame that was captured at this time."""
        self._write(self._video, "video", at, frame.data, key=frame.key)

    def write_audio(self, at: float, payload: bytes) -> None:
        """Add an audio packet, unless it precedes the first frame."""
        if at >= self._began:
            self._write(self._audio, "audio", at, payload, key=True)

    def close(self) -> None:
        self._file.close()

    def _write(self, stream: Any, kind: str, at: float, data: bytes, *, key: bool) -> None:
        import av

        timestamp = max(round((at - self._began) * 1000), self._at[kind] + 1)
        self._at[kind] = timestamp
        packet: Any = av.Packet(data)
        packet.stream = stream
        packet.time_base, packet.pts, packet.dts = MILLISECONDS, timestamp, timestamp
        packet.is_keyframe = key
        self._file.mux(packet)


@contextmanager
def _opus_template() -> Iterator[Any]:
    """Yield an Opus stream to use as the template of a WebM audio track."""
    import av

    pages = ogg.OggWriter(1)
    opening = pages.headers(2)
    size, packet = next(opus.silence(960))
    with av.open(BytesIO(opening + pages.add(packet, size) + pages.flush(last=True))) as file:
        yield file.streams[0]


def write_errors() -> tuple[type[OSError], type[FFmpegError]]:
    """Return the errors of a file that can't be written."""
    from av import FFmpegError

    return OSError, FFmpegError


def close_quietly(file: VoiceFile | StageFile) -> None:
    """Close a file that can't be written any more, as far as it goes."""
    with contextlib.suppress(*write_errors()):
        file.close()
