"""Speech recognition on real Vietnamese, against the same model with faster-whisper's defaults.

With `--against`, the baseline is the product with another model.

The product runs as it does for a job: in its child process, with the hints of a council. These
have nothing to do with the clips, so they can't give an answer away. See docs/operate/speech.md.
"""

import math
import sys
import time
import wave
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import TYPE_CHECKING

import ctranslate2

from bench.rounds import Unable
from bench.speech_clips import PAUSE, TEXTS, Clip, Speech, as_speeches, join, read_clips
from bench.speech_noises import noises
from bench.speech_scoring import compare, normalise, paired_interval
from hub.settings import Settings
from office.decisions.record.transcripts.hints import rank_hints
from office.decisions.record.transcripts.model import RATE, missing_requirement
from office.decisions.record.transcripts.process import start_recogniser
from office.decisions.record.transcripts.queries import Word
from office.text.ml_models.store import model_folder

if TYPE_CHECKING:
    from office.decisions.record.transcripts.voice import Samples

Sides = dict[str, Callable[[Path], list[Word]]]

HINTS = rank_hints("Lò Thị Quyên", "Báo cáo kinh tế - xã hội", "Ưu Lộc", [], ["xã Ưu Lộc"])
TIMEOUT = 3600
NOISE_SECONDS = 10
FEWEST_FOR_INTERVAL = 5  # speeches


def measure(
    folder: Path,
    *,
    quick: bool,
    clips: Path | None = None,
    model: Path | None = None,
    against: Path | None = None,
    half: str = "held-out",
    minutes: float | None = None,
) -> dict[str, object]:
    if not clips:
        raise Unable(
            f"Name a folder with clips and {TEXTS}: python -m bench speech FOLDER --model DIR\n"
            "docs/operate/speech.md says where to get them."
        )
    names = ("held-out", "tuning") if half == "both" else (half,)
    halves = {n: read_clips(clips, n, minutes or (1 if quick else math.inf)) for n in names}
    settings, file = _settings(model), folder / "speech.wav"
    figures: dict[str, object] = {"model": settings.speech_dir.name}
    with ExitStack() as children:
        sides: Sides = {"product": _product(settings, children)}
        if against:
            other = _settings(against)
            figures["against"] = other.speech_dir.name
            sides["baseline"] = _product(other, children)
        else:
            sides["baseline"] = _baseline(settings)
        for name, own in halves.items():
            figures[name] = _measure_half(sides, own, file)
            _say(f"{name}: {figures[name]}")
        figures["invented_words"] = _invented(sides, halves[names[0]], file, quick=quick)
    return figures


def _settings(model: Path | None) -> Settings:
    """Take a model's folder, or a data folder with an installed model."""
    found = model_folder(Settings(data_dir=model) if model else Settings(), "speech") or model
    if not found or missing_requirement(settings := Settings(speech_model=str(found.absolute()))):
        raise Unable(
            "No speech model found. Run `nghitruong models install speech --data DIR`, "
            "then add `--model DIR`."
        )
    return settings


def _product(settings: Settings, children: ExitStack) -> Callable[[Path], list[Word]]:
    child = children.enter_context(start_recogniser(settings))
    return lambda file: [word for some in child.hear(file, TIMEOUT, HINTS) for word in some]


def _baseline(settings: Settings) -> Callable[[Path], list[Word]]:
    ctranslate2.set_random_seed(1)  # it samples when a window fails
    from faster_whisper import WhisperModel  # tests import this module on Python 3.15 too

    whisper = WhisperModel(str(settings.speech_dir), device="cpu")

    def hear(file: Path) -> list[Word]:
        segments, _ = whisper.transcribe(str(file), language="vi")
        return [Word(segment.text, segment.start, segment.end) for segment in segments]

    return hear


def _measure_half(sides: Sides, clips: list[Clip], file: Path) -> dict[str, object]:
    speeches = as_speeches(clips)
    errors: dict[str, list[int]] = {side: [] for side in sides}
    seconds = dict.fromkeys(sides, 0.0)
    marks: Counter[str] = Counter()
    for number, speech in enumerate(speeches, 1):
        write_wave(file, speech.samples)
        for side, hear in sides.items():
            began = time.perf_counter()
            words = hear(file)
            seconds[side] += time.perf_counter() - began
            errors[side].append(compare(speech.words, _normalised(words)).errors)
            if side == "product":
                marks += count_marks(speech, words)
        latest = ", ".join(f"{side} {counts[-1]}" for side, counts in errors.items())
        _say(f"speech {number} of {len(speeches)}, errors in {len(speech.words)} words: {latest}")
    lengths = [len(speech.words) for speech in speeches]
    spoken = sum(len(clip.samples) for clip in clips) / RATE  # without the added pauses
    gaps = [ours - theirs for ours, theirs in zip(*errors.values(), strict=True)]
    enough = len(speeches) >= FEWEST_FOR_INTERVAL
    return {
        "minutes": round(spoken / 60, 1),
        "words": sum(lengths),
        "word_error_percent": {side: _percent(sum(errors[side]), sum(lengths)) for side in sides},
        "difference_95_interval": paired_interval(gaps, lengths) if enough else None,
        "minutes_per_hour": {side: round(60 * seconds[side] / spoken) for side in sides},
        "uncertain_precision_percent": _percent(marks["marked_wrong"], marks["marked"]),
        "uncertain_recall_percent": _percent(marks["marked_wrong"], marks["wrong"]),
        "timed_within_clip_percent": _percent(marks["timed"], marks["right"]),
    }


def count_marks(speech: Speech, words: list[Word]) -> Counter[str]:
    """Count how the marks of uncertainty and the words' times agree with the reference."""
    parts = [(text, word) for word in words for text in normalise(word.text)]
    matches = compare(speech.words, [text for text, _ in parts]).matches
    counts: Counter[str] = Counter()
    for at, (_, word) in enumerate(parts):
        counts["marked"] += word.unsure
        if at in matches:
            start, end = speech.times[matches[at]]
            counts.update(right=1, timed=start - PAUSE / RATE <= word.start <= end)
        else:
            counts.update(wrong=1, marked_wrong=word.unsure)
    return counts


def _invented(sides: Sides, clips: list[Clip], file: Path, *, quick: bool) -> dict[str, object]:
    """Count the words for each noise alone, and those timed within it between two clips."""
    counts: dict[str, Counter[str]] = {side: Counter() for side in sides}
    start = len(clips[0].samples) / RATE + 2 * PAUSE / RATE
    end = start + NOISE_SECONDS - 2 * PAUSE / RATE
    sounds = noises(NOISE_SECONDS, seed=7)
    for name in ("applause",) if quick else sounds:
        for side, hear in sides.items():
            write_wave(file, sounds[name])
            alone = len(_normalised(hear(file)))
            write_wave(file, join([clips[0], Clip(sounds[name], []), clips[-1]]).samples)
            between = len(_normalised([w for w in hear(file) if start < w.start <= w.end < end]))
            counts[side].update(alone=alone, between_speech=between)
            _say(f"{name}: the {side} invents {alone} words alone, {between} between speech")
    return dict(counts)


def write_wave(file: Path, samples: Samples) -> None:
    with wave.open(str(file), "wb") as output:
        output.setparams((1, 2, RATE, 0, "NONE", ""))
        output.writeframes((samples * 32_768).clip(-32_768, 32_767).astype("<i2").tobytes())


def _normalised(words: list[Word]) -> list[str]:
    return normalise(" ".join(word.text for word in words))


def _percent(part: int, whole: int) -> float | None:
    return round(100 * part / whole, 1) if whole else None


def _say(progress: str) -> None:
    print(progress, file=sys.stderr, flush=True)
