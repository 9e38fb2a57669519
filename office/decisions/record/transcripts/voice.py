"""Finds where somebody speaks, and prepares that sound. Only child processes import this."""

from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import av
import av.filter
import numpy as np
from numpy.typing import NDArray

from office.decisions.record.transcripts.model import RATE

Samples = NDArray[np.float32]

FRAME = 512  # samples for which the detector gives one probability: 32 ms
# In frames.
BLOCK = 96
PAUSE = 16
MARGIN = 18
SHORTEST = 5
POSSIBLE, LIKELY = 0.25, 0.6  # probabilities of speech
LEVEL, MAX_GAIN = 0.08, 30
EMPHASIS = 0.9
TEMPO = 0.88


class Span(NamedTuple):
    """From one sample up to another."""

    start: int
    end: int

    @property
    def seconds(self) -> float:
        return (self.end - self.start) / RATE


def read_samples(file: Path) -> Samples:
    """Return a file's sound as the model takes it, up to any damage."""
    resampler = av.AudioResampler(format="s16", layout="mono", rate=RATE)
    frames: list[av.AudioFrame] = []
    with av.open(str(file)) as container, suppress(av.InvalidDataError):
        for frame in container.decode(audio=0):
            frames += resampler.resample(frame)
    pcm = b"".join(frame.to_ndarray().tobytes() for frame in frames + resampler.resample(None))
    return np.frombuffer(pcm, np.int16).astype(np.float32) / np.float32(2**15)


def find_speech(samples: Samples, longest: float) -> list[Span]:
    """Return the utterances between pauses, none over `longest` seconds."""
    probabilities = _probabilities(samples)
    voiced = np.flatnonzero(probabilities > POSSIBLE)
    runs = np.split(voiced, np.flatnonzero(np.diff(voiced) > PAUSE) + 1)
    runs = [run for run in runs if np.count_nonzero(probabilities[run] > LIKELY) >= SHORTEST]
    limits = [0, *(int(a[-1] + b[0]) // 2 for a, b in pairwise(runs)), len(probabilities)]
    spans: list[Span] = []
    for run, (earliest, latest) in zip(runs, pairwise(limits), strict=False):
        start, end = max(earliest, int(run[0]) - MARGIN), min(latest, int(run[-1]) + MARGIN)
        spans += _cut(samples, Span(start * FRAME, end * FRAME), round(longest * RATE))
    return spans


def clarify(samples: Samples) -> Samples:
    """Raise the high frequencies and slow the speech down: Whisper then hears more consonants."""
    bright = level(samples[1:] - np.float32(EMPHASIS) * samples[:-1])
    frame = av.AudioFrame.from_ndarray(bright[None], format="flt", layout="mono")
    frame.sample_rate, frame.pts = RATE, 0
    graph = av.filter.Graph()
    source = graph.add_abuffer(format="flt", sample_rate=RATE, layout="mono")
    graph.link_nodes(source, graph.add("atempo", str(TEMPO)), graph.add("abuffersink")).configure()
    graph.push(frame)
    graph.push(None)
    parts = []
    with suppress(EOFError):
        while True:
            parts.append(graph.pull().to_ndarray()[0])
    return level(np.concatenate(parts))


def level(samples: Samples) -> Samples:
    return samples * np.float32(LEVEL / max(float(samples.std()), LEVEL / MAX_GAIN))


def _probabilities(samples: Samples) -> Samples:
    """Return for each frame how probable it is that somebody speaks.

    It detects in short, overlapping blocks. Over a whole recording the detector adapts to a clear
    voice, and then misses a duller one.
    """
    from faster_whisper.vad import get_vad_model  # the rest of this module works without it

    result = np.zeros(len(samples) // FRAME, np.float32)
    for first in range(0, len(result), BLOCK // 3):
        part = result[first : first + BLOCK]
        block = level(samples[first * FRAME : (first + len(part)) * FRAME])
        np.maximum(part, get_vad_model()(block).ravel(), out=part)
    return result


def _cut(samples: Samples, span: Span, longest: int) -> Iterator[Span]:
    """Cut speech without pauses at its quietest moments."""
    start, end = span
    while end - start > longest:
        first = start + longest // 2
        frames = (min(start + longest, end - longest // 4) - first) // FRAME
        loudness = samples[first : first + frames * FRAME].reshape(-1, FRAME).std(axis=1)
        cut = first + (int(np.convolve(loudness, np.ones(4), "valid").argmin()) + 2) * FRAME
        yield Span(start, cut)
        start = cut
    yield Span(start, end)
