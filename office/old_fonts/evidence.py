"""What a text shows of its encoding by itself, without its font or its neighbours."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from office.old_fonts.encodings import OLD, TCVN3, UNICODE, can_be, composed, decoded
from office.old_fonts.spelling import is_common, is_plausible, is_syllable

WORD = re.compile(r"[A-Za-z\xa1-\xae\xb5-\u024f\u1e00-\u1eff]+")
# Signs and units of Unicode text that would be syllables in TCVN3.
_SIGN = re.compile(r"[×·©®§½¼¾÷«»]|µ[a-z]?|[a-z]?×|«.*»")


class Score(NamedTuple):
    """Words of a text in one reading; `certain` ones make no sense in the other kind of font."""

    plausible: int = 0
    common: int = 0
    certain: int = 0

    def rank(self) -> tuple[int, int]:
        return self.plausible, self.common


Scores = dict[str, Score]


def scores_of(text: str) -> Scores:
    words = [_word_scores(word) for word in WORD.findall(text) if not word.isascii()]
    scores = {
        encoding: Score(*map(sum, zip(*(word[encoding] for word in words), strict=True)))
        for encoding in (UNICODE, *OLD)
    }
    if scores[TCVN3].certain > scores[UNICODE].certain and "ư" in text:
        return scores_of(text.replace("ư", "\xad"))
    return scores


def readable_words(text: str) -> int:
    """Return how many accented words make sense in the encoding that suits a text best."""
    return max(score.plausible for score in scores_of(composed(text)).values())


@lru_cache(maxsize=16_384)
def _word_scores(word: str) -> Scores:
    scores = dict.fromkeys((UNICODE, *OLD), Score())
    if _SIGN.fullmatch(word):
        return scores
    # Eth is often typed for "Đ", which looks the same.
    plausible = is_plausible(re.sub("^Ð", "Đ", word))
    for encoding in OLD:
        if can_be(word, encoding) and is_plausible(read := decoded(word, encoding)):
            certain = not plausible and len(word) > 1 and is_syllable(read)
            scores[encoding] = Score(1, is_common(read), certain)
    usual = plausible and (word.isupper() or word[1:] == word[1:].lower())
    beyond_old = max(word) > "\xff" and not scores[TCVN3].certain
    scores[UNICODE] = Score(usual, usual and is_common(word), beyond_old)
    return scores


def evident(scores: Scores) -> list[str]:
    """Return the encodings that a text proves: none if in doubt, two if both old ones fit."""
    if scores[UNICODE].certain:
        return [UNICODE]
    best = max(score.plausible for score in scores.values())
    if best == scores[UNICODE].plausible:
        return []
    return [old for old in OLD if scores[old].certain and scores[old].plausible == best]
