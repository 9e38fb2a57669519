"""The child process that transcribes a few seconds of a growing recording per request."""

import sys
from contextlib import suppress
from pathlib import Path
from typing import Any

from msgspec import Struct, json

from hub.meeting.base import SECOND
from office.decisions.record.transcripts.model import RATE, Model

CUT_OFF = 0.5  # seconds at the end, in which a word may be only half there
AUDIBLE = 0.003
MAX_CHARACTERS = 300


class Window(Struct, frozen=True):
    """A span of journal time. The first of `voices` that is audible in it is transcribed."""

    folder: str
    voices: tuple[str, ...]
    began: int
    ended: int
    hints: tuple[str, ...] = ()


class Transcription(Struct, frozen=True):
    """Whole words, and where the next window begins."""

    text: str
    upto: int


def transcribe(model: Model, window: Window) -> Transcription:
    samples = samples_in(window)
    if samples is None:
        return Transcription("", window.ended)
    words = [word for some in model.hear(samples, window.hints, live=True) for word in some]
    whole = [word for word in words if word.end < len(samples) / RATE - CUT_OFF] or words
    upto = window.began + round(whole[-1].end * SECOND) if whole != words else window.ended
    return Transcription(" ".join(word.text for word in whole)[-MAX_CHARACTERS:], upto)


def samples_in(window: Window) -> Any:
    import numpy as np

    from media.clips.decoder import Unreadable, read_pcm
    from media.clips.pcm import RATE as RECORDED
    from media.clips.recorded import listed_in

    folder = Path(window.folder)
    factor = RECORDED // RATE
    begun = [
        track
        for track in listed_in(folder, [])
        if track.kind == "voice" and track.began < window.ended
    ]
    latest = {track.party_key: track for track in begun}
    for file in (latest[voice] for voice in window.voices if voice in latest):
        with suppress(Unreadable):
            offset = window.began - file.began
            length = window.ended - window.began
            pcm = np.frombuffer(b"".join(read_pcm(folder / file.file, offset, length)), np.int16)
            samples = pcm[: len(pcm) // factor * factor].reshape(-1, factor).mean(axis=1) / 32_768
            if np.abs(samples).max() > AUDIBLE:
                return samples.astype(np.float32)
    return None


def main(folder: str, device: str) -> None:
    model = Model(folder, device)
    for line in sys.stdin.buffer:
        sys.stdout.buffer.write(
            json.encode(transcribe(model, json.decode(line, type=Window))) + b"\n"
        )
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    main(*sys.argv[1:])
