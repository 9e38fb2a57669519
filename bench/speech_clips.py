"""Reads clips and their texts in the layout of the FPT Open Speech Dataset."""

import hashlib
from itertools import batched
from pathlib import Path
from typing import NamedTuple

import numpy as np

from bench.rounds import Unable
from bench.speech_scoring import normalise
from office.decisions.record.transcripts.model import RATE
from office.decisions.record.transcripts.voice import Samples, read_samples

TEXTS = "transcriptAll.txt"
SOUNDS = (".wav", ".mp3", ".flac", ".ogg", ".opus", ".m4a")
NOISE_MARK = "-N"
CLIPS_IN_SPEECH = 12
PAUSE = RATE // 2


class Clip(NamedTuple):
    samples: Samples
    words: list[str]


class Speech(NamedTuple):
    samples: Samples
    words: list[str]
    times: list[tuple[float, float]]  # for each word, when its clip plays


def half_of(name: str) -> str:
    """A clip's half depends on its name alone, so adding clips moves none."""
    return "held-out" if _digest(name)[-1] % 2 else "tuning"


def read_clips(folder: Path, half: str, minutes: float) -> list[Clip]:
    """Return the clips of a half in a fixed, shuffled order, until they fill `minutes`."""
    texts = _read_texts(folder)
    files = {f.stem: f for f in sorted(folder.rglob("*")) if f.suffix.lower() in SOUNDS}
    clips = []
    for name in sorted(files.keys() & texts.keys(), key=_digest):
        if minutes > 0 and half_of(name) == half and (words := normalise(texts[name])):
            try:
                clips.append(Clip(read_samples(files[name]), words))
            except (OSError, ValueError, EOFError, IndexError) as error:
                raise Unable(f"{files[name]} can't be read as sound: {error}") from None
            minutes -= len(clips[-1].samples) / RATE / 60
    if not clips:
        raise Unable(f"{folder} has no clip of the {half} half that {TEXTS} names")
    return clips


def as_speeches(clips: list[Clip]) -> list[Speech]:
    return [join(list(some)) for some in batched(clips, CLIPS_IN_SPEECH, strict=False)]


def join(clips: list[Clip]) -> Speech:
    times, at = [], 0
    for clip in clips:
        times += [(at / RATE, (at + len(clip.samples)) / RATE)] * len(clip.words)
        at += len(clip.samples) + PAUSE
    samples = np.concatenate([np.pad(clip.samples, (0, PAUSE)) for clip in clips])
    return Speech(samples, [word for clip in clips for word in clip.words], times)


def _read_texts(folder: Path) -> dict[str, str]:
    try:
        lines = next(folder.rglob(TEXTS)).read_text(encoding="utf-8-sig").splitlines()
    except StopIteration, UnicodeError:
        raise Unable(f"{folder} needs {TEXTS} in UTF-8, with a line FILE|TEXT per clip") from None
    rows = (line.replace(NOISE_MARK, " ").replace(r"\r\n", " ").split("|") for line in lines)
    return {row[0].strip().rsplit(".", 1)[0]: row[1] for row in rows if len(row) > 1}


def _digest(name: str) -> bytes:
    return hashlib.sha256(name.encode()).digest()
