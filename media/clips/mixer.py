"""Mixes what was heard in the hall into one file for the archive, a stretch at a time."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from media.clips.decoder import SECOND, Unreadable, read_pcm
from media.clips.pcm import (
    RATE,
    SAMPLE,
    SILENCE_LUFS,
    AudioWriter,
    GainFilter,
    loudness_of,
    mixed,
    silence,
)
from media.clips.pieces import Piece

BLOCK_LENGTH = 10 * SECOND
MEASURED_LENGTH = 120 * SECOND
MAX_GAIN = 12.0  # of who had no turn: it may be an empty room's noise


def gains_of(
    folder: Path, pieces: Sequence[Piece], known: Mapping[str, Sequence[float]], target: float
) -> dict[str, float]:
    """Return by how much each voice is raised: as in its clips, else by its longest piece."""
    gains = {voice: sum(result) / len(result) for voice, result in known.items()}
    for piece in sorted(pieces, key=lambda entry: entry.length, reverse=True):
        if piece.source.voice not in gains:
            gains[piece.source.voice] = _gain(folder, piece, target)
    return gains


def _gain(folder: Path, piece: Piece, target: float) -> float:
    """Return the gain of a voice that had no turn; a room in which nobody speaks stays quiet."""
    try:
        part = read_pcm(
            folder / piece.source.file, piece.offset, min(piece.length, MEASURED_LENGTH)
        )
        was = loudness_of(part)
    except Unreadable:
        return 0.0
    return min(target - was, MAX_GAIN) if was > SILENCE_LUFS else 0.0


class Voice:
    """One piece of a recorded file, read along as the mix goes on."""

    def __init__(self, folder: Path, piece: Piece, gain: float) -> None:
        self.gain = gain
        self._left = silence((piece.at % BLOCK_LENGTH) * RATE // SECOND)
        self._sound = read_pcm(folder / piece.source.file, piece.offset, piece.length)
        self.over = False

    def next(self, samples: int) -> bytes:
        """Return the next stretch; what lies before the piece and after it is silence."""
        wanted, parts = samples * SAMPLE, [self._left]
        have = len(self._left)
        with suppress(Unreadable):
            while have < wanted and (block := next(self._sound, None)) is not None:
                parts.append(block)
                have += len(block)
        data = b"".join(parts)
        self._left = data[wanted:]
        self.over = have < wanted
        return data[:wanted].ljust(wanted, b"\0")


def mix_blocks(
    folder: Path, pieces: Sequence[Piece], gains: Mapping[str, float], length: int
) -> Iterator[bytes]:
    """Yield the mix from its beginning to its end; only voices under way are held."""
    waiting = sorted(pieces, key=lambda piece: piece.at, reverse=True)
    speaking: list[Voice] = []
    for start in range(0, length, BLOCK_LENGTH):
        samples = min(BLOCK_LENGTH, length - start) * RATE // SECOND
        while waiting and waiting[-1].at < start + BLOCK_LENGTH:
            piece = waiting.pop()
            speaking.append(Voice(folder, piece, gains.get(piece.source.voice, 0.0)))
        heard = [(voice.next(samples), voice.gain) for voice in speaking]
        speaking = [voice for voice in speaking if not voice.over]
        yield mixed(heard, samples) if heard else silence(samples)


def write_mix(
    folder: Path,
    pieces: Sequence[Piece],
    gains: Mapping[str, float],
    length: int,
    file: Path,
    tags: Mapping[str, str],
) -> Iterator[int]:
    """Write the mix of a whole sitting; yield how far it has come, in microseconds."""
    chain, done = GainFilter(), 0
    with AudioWriter(file, ".opus", tags) as output:
        for data in mix_blocks(folder, pieces, gains, length):
            for frame in chain.put(data):
                output.put(frame)
            done += len(data) // SAMPLE * SECOND // RATE
            yield done
        for frame in chain.end():
            output.put(frame)
