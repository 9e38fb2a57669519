"""The child that hears a few seconds of a growing recording: a `Window` in, a `Heard` out."""

from __future__ import annotations

import sys
from contextlib import suppress
from pathlib import Path
from typing import Any

from msgspec import Struct, json

from hub.meeting.base import SECOND
from office.record.transcripts.model import RATE, Model

CUT_OFF = 0.5  # seconds at the end, in which a word may be only half there
AUDIBLE = 0.003
MOST_LETTERS = 300


class Window(Struct, frozen=True):
    """A stretch on the journal's clock, in the first of these voices that is heard in it."""

    folder: str
    voices: tuple[str, ...]
    began: int
    ended: int


class Heard(Struct, frozen=True):
    """Whole words, and where the next window begins."""

    text: str
    upto: int


def hear(model: Model, window: Window) -> Heard:
    samples = samples_in(window)
    if samples is None:
        return Heard("", window.ended)
    found = model.segments(samples, word_timestamps=True, beam_size=1, temperature=0)
    words = [word for segment in found for word in segment.words]
    whole = [one for one in words if one.end < len(samples) / RATE - CUT_OFF] or words
    upto = window.began + round(whole[-1].end * SECOND) if whole != words else window.ended
    return Heard("".join(one.word for one in whole).strip()[-MOST_LETTERS:], upto)


def samples_in(window: Window) -> Any:
    import numpy as np

    from media.clips.reading import Unreadable, sound
    from media.clips.recorded import listed_in
    from media.clips.sound import RATE as RECORDED

    folder, each = Path(window.folder), RECORDED // RATE
    begun = [
        one for one in listed_in(folder, []) if one.kind == "voice" and one.began < window.ended
    ]
    latest = {one.whose: one for one in begun}
    for file in (latest[voice] for voice in window.voices if voice in latest):
        with suppress(Unreadable):
            offset, length = window.began - file.began, window.ended - window.began
            plain = np.frombuffer(b"".join(sound(folder / file.file, offset, length)), np.int16)
            samples = plain[: len(plain) // each * each].reshape(-1, each).mean(axis=1) / 32_768
            if np.abs(samples).max() > AUDIBLE:
                return samples.astype(np.float32)
    return None


def main(folder: str, device: str) -> None:
    model = Model(folder, device)
    for line in sys.stdin.buffer:
        sys.stdout.buffer.write(json.encode(hear(model, json.decode(line, type=Window))) + b"\n")
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    main(*sys.argv[1:])
