"""Joins all that was filmed of a clip into one film, under the clip's own sound.

Pictures are copied. Only from a cut to the next key frame are they encoded anew, so that nothing
from before the cut is in the file.
"""

from __future__ import annotations

import heapq
from contextlib import suppress
from fractions import Fraction
from itertools import zip_longest
from typing import TYPE_CHECKING, Any, NamedTuple

import av
import av.error

from media.clips.decoder import SECOND, opened, sounding
from media.clips.encoder import PictureEncoder
from media.clips.pieces import Spell, in_order
from media.clips.remux import blaming, readable

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence
    from pathlib import Path

    from av.container import InputContainer

    from hub.meeting.media.clips import Film, Span
    from media.clips.pieces import Piece

MILLISECOND = SECOND // 1000
HELD = SECOND  # the last picture stands so long, then it is dark
DARK = (24, 128, 128)
USUAL_SIZE = (640, 360)


class Shot(NamedTuple):
    """One encoded picture, and when it is shown."""

    at: int
    data: bytes


def filmed(spans: Sequence[Span], films: Iterable[tuple[Film, str]]) -> tuple[Piece, ...]:
    """Return the pieces of a clip's picture, from films and whose they are.

    A film ends where the next begins; the last moment of whoever was seen before is left out.
    """
    ordered = sorted(films, key=lambda entry: entry[0].began)
    spells = [
        Spell(
            file=film.file,
            voice=whose,
            began=film.began,
            length=min(film.length, later[0].began - film.began) if later else film.length,
        )
        for (film, whose), later in zip_longest(ordered, ordered[1:])
    ]
    return tuple(
        piece for piece in in_order(spans, spells) if not piece.offset or piece.length >= HELD
    )


def is_whole(pieces: Sequence[Piece], length: int, voice: str) -> bool:
    """Say whether one recorded film has all of a clip, with the right voice: it needs no other."""
    return pieces[0].length == length and pieces[0].spell.voice in (voice, "")


def join(pieces: Sequence[Piece], length: int, sound: Path | None, file: Path) -> None:
    """Write a clip's film from the films beside it; raise Unreadable."""
    sizes = (_size(file.with_name(piece.spell.file)) for piece in pieces)
    size = max(filter(all, sizes), default=USUAL_SIZE)
    with blaming(file), av.open(str(file), "w", format="webm") as output:
        video = output.add_mux_stream("vp8", width=size[0], height=size[1])
        tracks = [_packets(_shots(file.parent, pieces, length, _dark(size)), video)]
        if sound is not None:
            tracks.append(_sound(sound, output))
        # Merging starts both tracks, so both streams are there before the first is written.
        for packet in heapq.merge(*tracks, key=lambda entry: entry.pts * entry.time_base):
            output.mux(packet)


def _size(film: Path) -> tuple[int, int]:
    with opened(film) as source:
        codecs = (entry.codec_context for entry in source.streams.video)
        return next(((entry.width, entry.height) for entry in filter(None, codecs)), (0, 0))


def _dark(size: tuple[int, int]) -> bytes:
    frame = av.VideoFrame(*size, "yuv420p")
    for plane, value in zip(frame.planes, DARK, strict=True):
        plane.update(bytes([value]) * plane.buffer_size)
    return PictureEncoder(size).encode(frame)


def _shots(folder: Path, pieces: Sequence[Piece], length: int, dark: bytes) -> Iterator[Shot]:
    """Yield the pictures in the clip's time; dark ones where there are none, or players stall."""
    due = 0
    for piece in pieces:
        for count, shot in enumerate(_cut(folder, piece)):
            if not count:
                yield from (Shot(at, dark) for at in range(due, shot.at, HELD))
            yield shot
            due = shot.at + HELD
    yield from (Shot(at, dark) for at in range(due, length, HELD))


def _cut(folder: Path, piece: Piece) -> Iterator[Shot]:
    """Yield a piece's pictures, the first a key frame."""
    encoder, copying = None, False
    with opened(folder / piece.spell.file) as source:
        for since, packet in _leading_to(source, piece):
            copying = copying or (since >= 0 and packet.is_keyframe)
            frame = None if copying else _decoded(packet)
            if copying:
                yield Shot(piece.at + since, bytes(packet))
            if frame is not None and since >= 0:
                at = piece.at + (since if encoder else 0)
                encoder = encoder or PictureEncoder((frame.width, frame.height))
                yield Shot(at, encoder.encode(frame))


def _decoded(packet: Any) -> av.VideoFrame | None:
    """Return a packet's picture; a broken one costs only itself."""
    with suppress(av.error.FFmpegError):
        return next(iter(packet.decode()), None)
    return None


def _leading_to(source: InputContainer, piece: Piece) -> Iterator[tuple[int, Any]]:
    """Yield packets from the key frame before a piece to its end, with their time in the piece."""
    with suppress(av.error.FFmpegError):
        source.seek(piece.offset)
    for packet in readable(source):
        if packet.stream.type == "video" and packet.pts is not None and packet.time_base:
            since = int(packet.pts * packet.time_base * SECOND) - piece.offset
            if since >= piece.length:
                return
            yield since, packet


def _packets(shots: Iterable[Shot], stream: Any) -> Iterator[Any]:
    time = -1
    for shot in (entry for entry in shots if entry.data):
        time = max(shot.at // MILLISECOND, time + 1)
        packet: Any = av.Packet(shot.data)
        packet.stream, packet.is_keyframe = stream, not shot.data[0] & 1
        packet.time_base, packet.pts, packet.dts = Fraction(1, 1000), time, time
        yield packet


def _sound(file: Path, output: Any) -> Iterator[Any]:
    with opened(file) as source:
        stream = output.add_stream_from_template(sounding(source))
        for packet in readable(source):
            if packet.pts is not None:
                packet.stream = stream
                yield packet
