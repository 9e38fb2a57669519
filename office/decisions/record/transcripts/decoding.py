"""Turns utterances into timed words with Whisper. Only child processes import this.

A span is one utterance, as a range of samples. A window is several spans that are decoded together.
"""

import math
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Any

import numpy as np
from faster_whisper.audio import pad_or_trim
from faster_whisper.tokenizer import Tokenizer
from faster_whisper.transcribe import get_suppressed_tokens

from office.decisions.record.transcripts.inventions import without_inventions
from office.decisions.record.transcripts.model import RATE, Heard
from office.decisions.record.transcripts.spelling import Vocabulary
from office.decisions.record.transcripts.voice import TEMPO, Samples, Span, clarify, find_speech
from office.kit.old_fonts.encodings import to_nfc

# In seconds. Whisper writes at most 224 tokens for a window, too few for 30 s of fast Vietnamese.
WINDOW = 25
LONGEST_UTTERANCE = 14
LONGEST_WORD = 0.8
SLOWEST_WORD = 0.7  # with fewer words, a second of margins apart, an utterance was skipped
BEAMS = 5
TOKENS_PER_SECOND = 14
PROMPT_TOKENS = 80
PREVIOUS_WORDS = 30
OPENING = "Sau đây là nội dung."


class Decoder:
    def __init__(self, whisper: Any, *, timestamps: bool) -> None:
        self._whisper = whisper
        self._timestamps = timestamps
        self._tokenizer = Tokenizer(
            whisper.hf_tokenizer, multilingual=True, task="transcribe", language="vi"
        )
        self._suppressed = get_suppressed_tokens(self._tokenizer, [-1])

    def hear(self, samples: Samples, hints: Sequence[str], *, live: bool) -> Iterator[list[Heard]]:
        """Yield the words of each window. `live` gives up some accuracy for a shorter delay."""
        prompt, vocabulary = self._prompt(hints), Vocabulary(hints)
        previous = ""
        for spans in _windows(find_speech(samples, LONGEST_UTTERANCE)):
            words = self._decode(samples, spans, prompt + previous, 1 if live else BEAMS)
            skipped = [s for s in spans if len(words[s]) < (s.seconds - 1) // SLOWEST_WORD]
            if skipped and not live:
                again = self._decode(samples, skipped, "", BEAMS)
                words |= {span: max(words[span], again[span], key=len) for span in skipped}
            heard = vocabulary.correct([word for span in spans for word in words[span]])
            previous = "".join(f" {word.text}" for word in heard[-PREVIOUS_WORDS:])
            yield heard

    def _prompt(self, hints: Sequence[str]) -> str:
        """Return a prompt with as many hints as fit.

        It ends with a whole sentence, or the model would go on with the list.
        """
        prompt = OPENING
        for count in range(1, len(hints) + 1):
            # "<|" would begin one of the model's control tokens.
            longer = to_nfc(f"{', '.join(hints[:count])}. {OPENING}").replace("<|", "")
            if len(self._tokenizer.encode(longer)) > PROMPT_TOKENS:
                break
            prompt = longer
        return prompt

    def _decode(
        self, samples: Samples, spans: list[Span], prompt: str, beams: int
    ) -> dict[Span, list[Heard]]:
        """Transcribe these spans as one window, and return the words of each."""
        parts = [clarify(samples[start:end]) for start, end in spans]
        sound, extractor = np.concatenate(parts), self._whisper.feature_extractor
        encoded = self._whisper.encode(pad_or_trim(extractor(sound)))
        tokens = self._generate(encoded, prompt, beams, len(sound) / RATE)
        words = self._align(encoded, tokens, len(sound) // extractor.hop_length) if tokens else []
        starts = list(accumulate((len(part) / RATE for part in parts[:-1]), initial=0.0))
        return _on_recording(without_inventions(words, prompt), spans, starts)

    def _generate(self, encoded: Any, prompt: str, beams: int, seconds: float) -> list[int]:
        previous = self._tokenizer.encode(f" {prompt}") if prompt else []
        start = self._whisper.get_prompt(
            self._tokenizer, previous, without_timestamps=not self._timestamps
        )
        most = round((seconds + 1) * TOKENS_PER_SECOND)
        [result] = self._whisper.model.generate(
            encoded,
            [start],
            beam_size=beams,
            suppress_tokens=self._suppressed,
            # CTranslate2 writes at most half of this.
            max_length=min(self._whisper.max_length, most + max(most, len(start))),
        )
        return [token for token in result.sequences_ids[0] if token < self._tokenizer.eot]

    def _align(self, encoded: Any, tokens: list[int], frames: int) -> list[Heard]:
        """Join tokens into timed words.

        A word's probability is that of all its tokens, without punctuation.
        """
        [result] = self._whisper.model.align(
            encoded, self._tokenizer.sot_sequence, [tokens], frames
        )
        times = {at: step / self._whisper.tokens_per_second for at, step in result.alignments[::-1]}
        probabilities = result.text_token_probs
        joined: list[tuple[str, list[int]]] = []
        at = 0
        for text, own_tokens in zip(*self._tokenizer.split_tokens_on_unicode(tokens), strict=True):
            before, places = joined.pop() if joined and not text.startswith(" ") else ("", [])
            spoken = range(at, at + len(own_tokens)) if any(map(str.isalnum, text)) else ()
            joined.append((before + text, [*places, *spoken]))
            at += len(own_tokens)
        return [
            Heard(
                text.strip().replace("\ufffd", ""),
                times[places[0]],
                times[places[-1] + 1],
                math.prod(probabilities[place] for place in places),
            )
            for text, places in joined
            if places
        ]


def _windows(spans: list[Span]) -> list[list[Span]]:
    """Group consecutive spans into windows of at most `WINDOW` seconds."""
    windows: list[list[Span]] = []
    for span in spans:
        if not windows or sum(other.seconds for other in windows[-1]) + span.seconds > WINDOW:
            windows.append([])
        windows[-1].append(span)
    return windows


def _on_recording(
    words: list[Heard], spans: list[Span], starts: list[float]
) -> dict[Span, list[Heard]]:
    """Return the words by span, timed on the recording's clock instead of the window's.

    `starts` says where each span begins in the window.
    """
    result: dict[Span, list[Heard]] = {span: [] for span in spans}
    for word in words:
        # A word's start includes the pause before it, so its end tells where it belongs.
        at = bisect_right(starts, max(word.start, word.end - 0.1)) - 1
        span = spans[at]
        start, end = (
            round(span.start / RATE + min(span.seconds, max(0, time - starts[at]) * TEMPO), 2)
            for time in (max(word.start, word.end - LONGEST_WORD), word.end)
        )
        result[span].append(Heard(word.text, start, end, word.probability))
    return result
