"""Joins all that was filmed of a clip into one film, under the clip's own sound.

Pictures are copied. Only from a cut to the next key frame are they encoded anew, so that nothing
from before the cut is in the file.
"""

import heapq
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import zip_longest
from pathlib import Path
from typing import Any, NamedTuple

import av
import av.error
from av.container import InputContainer

from hub.meeting.media.clips import Film, Span
from media.clips.decoder import SECOND, audio_stream, open_media
from media.clips.encoder import Vp8Encoder
from media.clips.pieces import Piece, SourceFile, in_order
from media.clips.remux import as_unreadable, readable_packets

MILLISECOND = SECOND // 1000
FREEZE_TIME = SECOND  # the last picture stands so long, then it is dark
BLACK_YUV = (24, 128, 128)
DEFAULT_SIZE = (640, 360)


class EncodedFrame(NamedTuple):
    """One encoded picture, and when it is shown."""

    at: int
    data: bytes


def video_pieces(spans: Sequence[Span], films: Iterable[tuple[Film, str]]) -> tuple[Piece, ...]:
    """Return the pieces of a clip's picture, from films and whose they are.

    A film ends where the next begins; the last moment of whoever was seen before is left out.
    """
    ordered = sorted(films, key=lambda entry: entry[0].began)
    sources = [
        SourceFile(
            file=film.file,
            voice=party,
            began=film.began,
            length=min(film.length, later[0].began - film.began) if later else film.length,
        )
        for (film, party), later in zip_longest(ordered, ordered[1:])
    ]
    return tuple(
        piece
        for piece in in_order(spans, sources)
        if not piece.offset or piece.length >= FREEZE_TIME
    )


def is_whole(pieces: Sequence[Piece], length: int, voice: str) -> bool:
    """Return whether one recorded video covers the whole clip, with the right voice."""
    return pieces[0].length == length and pieces[0].source.voice in (voice, "")


def join(pieces: Sequence[Piece], length: int, sound: Path | None, file: Path) -> None:
    """Write a clip's film from the films beside it; raise Unreadable."""
    sizes = (_size(file.with_name(piece.source.file)) for piece in pieces)
    size = max(filter(all, sizes), default=DEFAULT_SIZE)
    with as_unreadable(file), av.open(str(file), "w", format="webm") as output:
        video = output.add_mux_stream("vp8", width=size[0], height=size[1])
        tracks = [_packets(_frames(file.parent, pieces, length, _black_frame(size)), video)]
        if sound is not None:
            tracks.append(_audio_packets(sound, output))
        # Merging starts both tracks, so both streams are there before the first is written.
        for packet in heapq.merge(*tracks, key=lambda entry: entry.pts * entry.time_base):
            output.mux(packet)


def _size(film: Path) -> tuple[int, int]:
    with open_media(film) as source:
        codecs = (entry.codec_context for entry in source.streams.video)
        return next(((entry.width, entry.height) for entry in filter(None, codecs)), (0, 0))


def _black_frame(size: tuple[int, int]) -> bytes:
    frame = av.VideoFrame(*size, "yuv420p")
    for plane, value in zip(frame.planes, BLACK_YUV, strict=True):
        plane.update(bytes([value]) * plane.buffer_size)
    return Vp8Encoder(size).encode(frame)


def _frames(
    folder: Path, pieces: Sequence[Piece], length: int, black: bytes
) -> Iterator[EncodedFrame]:
    """Yield the pictures in the clip's time; dark ones where there are none, or players stall."""
    due = 0
    for piece in pieces:
        for count, encoded in enumerate(_cut(folder, piece)):
            if not count:
                yield from (EncodedFrame(at, black) for at in range(due, encoded.at, FREEZE_TIME))
            yield encoded
            due = encoded.at + FREEZE_TIME
    yield from (EncodedFrame(at, black) for at in range(due, length, FREEZE_TIME))


def _cut(folder: Path, piece: Piece) -> Iterator[EncodedFrame]:
    """Yield a piece's pictures, the first a key frame."""
    encoder, copying = None, False
    with open_media(folder / piece.source.file) as source:
        for since, packet in _packets_from_key_frame(source, piece):
            copying = copying or (since >= 0 and packet.is_keyframe)
            frame = None if copying else _decoded(packet)
            if copying:
                yield EncodedFrame(piece.at + since, bytes(packet))
            if frame is not None and since >= 0:
                at = piece.at + (since if encoder else 0)
                encoder = encoder or Vp8Encoder((frame.width, frame.height))
                yield EncodedFrame(at, encoder.encode(frame))


def _decoded(packet: Any) -> av.VideoFrame | None:
    """Return a packet's picture; a broken one costs only itself."""
    with suppress(av.error.FFmpegError):
        return next(iter(packet.decode()), None)
    return None


def _packets_from_key_frame(source: InputContainer, piece: Piece) -> Iterator[tuple[int, Any]]:
    """Yield packets from the key frame before a piece to its end, with their time in the piece."""
    with suppress(av.error.FFmpegError):
        source.seek(piece.offset)
    for packet in readable_packets(source):
        is_video = packet.stream and packet.stream.type == "video"
        if is_video and packet.pts is not None and packet.time_base:
            since = int(packet.pts * packet.time_base * SECOND) - piece.offset
            if since >= piece.length:
                return
            yield since, packet


def _packets(frames: Iterable[EncodedFrame], stream: Any) -> Iterator[Any]:
    timestamp = -1
    for encoded in (entry for entry in frames if entry.data):
        timestamp = max(encoded.at // MILLISECOND, timestamp + 1)
        packet: Any = av.Packet(encoded.data)
        packet.stream, packet.is_keyframe = stream, not encoded.data[0] & 1
        packet.time_base, packet.pts, packet.dts = Fraction(1, 1000), timestamp, timestamp
        yield packet


def _audio_packets(file: Path, output: Any) -> Iterator[Any]:
    with open_media(file) as source:
        stream = output.add_stream_from_template(audio_stream(source))
        for packet in readable_packets(source):
            if packet.pts is not None:
                packet.stream = stream
                yield packet
