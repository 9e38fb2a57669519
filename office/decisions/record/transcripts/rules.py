"""Words in passages, and how a correction keeps their times.

A word is `unsure` if the speech model doubted it, and `by_hand` if a person typed it.
"""

import unicodedata
from collections.abc import Iterable, Sequence
from difflib import SequenceMatcher
from itertools import groupby

from msgspec.structs import replace

from hub.errors import UserError
from office.decisions.record.transcripts.queries import Word

SHORTEST, LONGEST = 18, 60  # words in a passage
PAUSE = 1.0
MOST_IN_PASSAGE, MOST_IN_SPEECH = 1_000, 30_000


def text_of(words: Iterable[Word]) -> str:
    return " ".join(word.text for word in words)


def split(raw_value: str, most: int = MOST_IN_SPEECH) -> list[str]:
    """Return the words of a text, composed and without the invisible signs of pasted text."""
    spaced = " ".join(unicodedata.normalize("NFC", raw_value).split())
    results = "".join(filter(str.isprintable, spaced)).split()
    if len(results) > most:
        raise UserError("transcripts.too_long", most=most)
    return results


def in_passages(words: Iterable[Word]) -> list[list[Word]]:
    """Group words into passages, which break where a sentence ends or the speaker pauses."""
    passages: list[list[Word]] = []
    for word in words:
        if not passages or _ends(passages[-1], word):
            passages.append([])
        passages[-1].append(word)
    return passages


def _ends(passage: list[Word], following: Word) -> bool:
    last = passage[-1]
    rests = last.text.endswith((".", "?", "!")) or following.start - last.end >= PAUSE
    return len(passage) >= (SHORTEST if rests else LONGEST)


def spread(texts: Sequence[str], start: float, end: float) -> list[Word]:
    """Share a stretch of time among words. Vietnamese syllables are about equally long."""
    step = max(0.0, end - start) / max(1, len(texts))
    return [
        Word(text, round(start + place * step, 2), round(start + (place + 1) * step, 2))
        for place, text in enumerate(texts)
    ]


def apply_correction(words: Sequence[Word], raw_value: str) -> list[Word]:
    """Return a passage as it was retyped: new words take the time of those they replace."""
    texts = split(raw_value, MOST_IN_PASSAGE)
    matcher = SequenceMatcher(None, [word.text for word in words], texts, autojunk=False)
    result: list[Word] = []
    for how, first, after, new_first, new_after in matcher.get_opcodes():
        old, new = words[first:after], texts[new_first:new_after]
        if how == "equal":
            result += old
        elif len(old) == len(new):
            result += (Word(t, w.start, w.end, by_hand=True) for w, t in zip(old, new, strict=True))
        else:
            result += (replace(w, by_hand=True) for w in spread(new, *_time(words, first, after)))
    return result


def clear_doubts(before: Sequence[Word], after: Sequence[Word]) -> list[Word]:
    """Return the corrected words, with fewer marked as uncertain.

    If one of two adjacent uncertain syllables was corrected, the other counts as checked.
    """
    pairs = (run for look, run in runs(before, doubting=True) if look == "unsure" and len(run) == 2)
    checked = {word for pair in pairs if not set(pair) <= set(after) for word in pair}
    return [replace(word, unsure=False) if word in checked else word for word in after]


def _time(words: Sequence[Word], first: int, after: int) -> tuple[float, float]:
    """Return the start and end of the words `first:after`, or of the gap there if it is empty."""
    if first < after:
        return words[first].start, words[after - 1].end
    start = words[first - 1].end if first else words[0].start
    return start, words[first].start if first < len(words) else start


def runs(words: Iterable[Word], *, doubting: bool) -> list[tuple[str, list[Word]]]:
    """Group neighbouring words that are shown alike: `hand`, `unsure` or plain.

    Uncertain words are only marked if `doubting`.
    """

    def look(word: Word) -> str:
        return "hand" if word.by_hand else "unsure" if word.unsure and doubting else ""

    return [(kind, list(alike)) for kind, alike in groupby(words, look)]
