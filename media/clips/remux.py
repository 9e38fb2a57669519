"""Remuxes the recorded stage video with an index, so that players can seek in it."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import av
import av.error
from av.container import InputContainer, OutputContainer
from av.packet import Packet
from av.stream import Stream

from media.clips.decoder import SECOND, Unreadable, open_media

MIN_LENGTH = SECOND // 10


def remux(recorded: Path, file: Path) -> int:
    """Copy a film with the index it was recorded without; return its length, raise Unreadable."""
    with as_unreadable(recorded):
        end = _copy(recorded, file)
    if end < MIN_LENGTH:
        raise Unreadable(recorded.name)
    return end


@contextmanager
def as_unreadable(film: Path) -> Iterator[None]:
    """Turn what goes wrong with a film's content into Unreadable."""
    try:
        yield
    except (av.error.FFmpegError, ValueError) as error:
        if isinstance(error, OSError):
            raise  # the disk's fault, not the film's
        raise Unreadable(film.name) from error


def _copy(recorded: Path, file: Path) -> int:
    ends: dict[int, int] = {}
    with ExitStack() as stack:
        source = stack.enter_context(open_media(recorded))
        output = stack.enter_context(av.open(str(file), "w", format="webm"))
        streams = _copy_streams(source, output)
        for packet in readable_packets(source):
            index, base = packet.stream_index, packet.time_base
            if packet.dts is None or index not in streams or not base:
                continue
            at = int(packet.dts * base * SECOND)
            if at > ends.get(index, -1):
                ends[index] = at
                packet.stream = streams[index]
                output.mux(packet)
    return max(ends.values(), default=0)


def _copy_streams(source: InputContainer, output: OutputContainer) -> dict[int, Stream]:
    wanted = (*source.streams.video[:1], *source.streams.audio[:1])
    if not wanted:
        raise Unreadable(source.name)
    return {entry.index: output.add_stream_from_template(entry) for entry in wanted}


def readable_packets(source: InputContainer) -> Iterator[Packet[Stream]]:
    """Yield what can be read; a broken end costs the rest."""
    packets = source.demux()
    while True:
        try:
            packet = next(packets)
        except StopIteration, av.error.FFmpegError:
            return
        yield packet
