"""What a text shows of its encoding by itself, without its font or its neighbours."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from office.kit.old_fonts.encodings import OLD, TCVN3, UNICODE, can_be, composed, decoded
from office.kit.old_fonts.spelling import is_common, is_odd, is_plausible, is_syllable

WORD = re.compile(r"[A-Za-z\xa1-\xae\xb5-\u024f\u1e00-\u1eff]+")
# Signs and units of Unicode text that would be syllables in TCVN3.
_SIGN = re.compile(r"[×·©®§½¼¾÷«»]|µ[a-z]?|[a-z]?×|«.*»")


class Score(NamedTuple):
    """Counts the words of a text in one reading.

    `certain` ones make no sense in the other kind of font; `mended` ones look odd there;
    `risky` ones are changed by this reading without being mended or becoming common.
    """

    plausible: int = 0
    common: int = 0
    certain: int = 0
    mended: int = 0
    risky: int = 0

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
    usual = plausible and not is_odd(word)
    for encoding in OLD:
        if can_be(word, encoding) and is_plausible(read := decoded(word, encoding)):
            certain = not plausible and len(word) > 1 and is_syllable(read)
            mended = not usual and is_syllable(read)
            safe = read == word or is_common(read) or mended
            scores[encoding] = Score(1, is_common(read), certain, mended, not safe)
    beyond_old = max(word) > "\xff" and not scores[TCVN3].certain
    scores[UNICODE] = Score(usual, usual and is_common(word), beyond_old)
    return scores


def reads_better(scores: Scores, encoding: str) -> bool:
    """Whether a text is so much likelier old that it may be converted among Unicode ones."""
    old = scores[encoding]
    return old.rank() > scores[UNICODE].rank() and old.risky <= old.mended


def evident(scores: Scores) -> list[str]:
    """Return the encodings that a text proves: none if in doubt, two if both old ones fit."""
    if scores[UNICODE].certain:
        return [UNICODE]
    best = max(score.plausible for score in scores.values())
    if best == scores[UNICODE].plausible:
        return []
    return [old for old in OLD if scores[old].certain and scores[old].plausible == best]
