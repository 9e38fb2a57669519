"""Reads recorded files as plain sound, as far as they can be read."""

from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path

import av
import av.error
from av.audio.frame import AudioFrame
from av.audio.resampler import AudioResampler
from av.audio.stream import AudioStream
from av.container import InputContainer

from media.clips.pcm import RATE, SAMPLE, silence

SECOND = 1_000_000
PRE_ROLL = 100_000  # an Opus decoder needs a moment before what it says is right
MIN_LENGTH = SECOND // 100


class Unreadable(Exception):
    """A file that holds no sound at all."""


def length_of(file: Path) -> int:
    """Return how long a recorded file is, in microseconds; raise Unreadable."""
    with closing(open_media(file)) as container:
        audio_stream(container)
        length = container.duration or 0
    if length < MIN_LENGTH:
        raise Unreadable(file.name)
    return length


def open_media(file: Path) -> InputContainer:
    """Open a recorded file; raise Unreadable."""
    try:
        container: InputContainer = av.open(str(file), "r")
    except (av.error.FFmpegError, OSError) as error:
        raise Unreadable(file.name) from error
    return container


def audio_stream(container: InputContainer) -> AudioStream:
    """Return the sound of an open file; raise Unreadable where there is none."""
    if not container.streams.audio:
        raise Unreadable(container.name)
    return container.streams.audio[0]


def read_pcm(file: Path, offset: int, length: int) -> Iterator[bytes]:
    """Yield a part of a file, whole to the sample: what is missing or broken in it is silence.

    Raise Unreadable before the first yield, where the file can't be opened.
    """
    first, wanted = offset * RATE // SECOND, length * RATE // SECOND
    given = 0
    for position, data in _decoded(file, offset):
        start = position - first
        skipped = max(0, given - start)
        part = data[skipped * SAMPLE : max(0, wanted - start) * SAMPLE]
        if part:
            yield from _silence(start + skipped - given)
            yield part
            given = start + skipped + len(part) // SAMPLE
        if start >= wanted:
            break
    yield from _silence(wanted - given)


def _silence(samples: int) -> Iterator[bytes]:
    """Yield so much silence, a second at a time."""
    for _ in range(samples // RATE):
        yield silence(RATE)
    if samples > 0:
        yield silence(samples % RATE)


def _decoded(file: Path, offset: int) -> Iterator[tuple[int, bytes]]:
    """Yield pieces of sound with the sample they begin at, in order."""
    with closing(open_media(file)) as container:
        stream = audio_stream(container)
        resampler = AudioResampler(format="s16", layout="mono", rate=RATE)
        with suppress(av.error.FFmpegError):  # what is broken from here on is silence
            if offset > PRE_ROLL:
                container.seek(offset - PRE_ROLL)
            for frame in _frames(container, stream):
                yield from _resampled(frame, resampler)


def _resampled(frame: AudioFrame, resampler: AudioResampler) -> Iterator[tuple[int, bytes]]:
    if frame.time is None:
        return
    position = round(frame.time * RATE)
    frame.pts = None
    for plain in resampler.resample(frame):
        yield position, bytes(plain.planes[0])[: plain.samples * SAMPLE]
        position += plain.samples


def _frames(container: InputContainer, stream: AudioStream) -> Iterator[AudioFrame]:
    """Yield what can be decoded; a broken packet costs itself, a broken end costs the rest."""
    packets = container.demux(stream)
    while True:
        try:
            packet = next(packets)
        except StopIteration, av.error.FFmpegError:
            return
        try:
            yield from packet.decode()
        except av.error.FFmpegError:
            continue
