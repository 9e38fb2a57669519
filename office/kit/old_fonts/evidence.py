"""Scores a text's possible encodings from its characters alone."""

import re
from functools import lru_cache
from typing import NamedTuple

from office.kit.old_fonts.encodings import (
    LEGACY_ENCODINGS,
    TCVN3,
    UNICODE,
    decode_legacy,
    is_decodable,
    to_nfc,
)
from office.kit.old_fonts.spelling import is_common, is_odd, is_plausible, is_syllable

SAMPLE = 65_536  # characters
WORD = re.compile(r"[A-Za-z\xa1-\xae\xb5-\u024f\u1e00-\u1eff]+")
# Signs and units of Unicode text that would be syllables in TCVN3.
_SIGN = re.compile(r"[×·©®§½¼¾÷«»]|µ[a-z]?|[a-z]?×|«.*»")


class Score(NamedTuple):
    """How many words of a text are of each kind, when it is read in one encoding.

    `plausible` words look Vietnamese, and `common` ones are frequent. `certain` words are invalid
    unless they are read in this encoding, and `mended` ones look odd unless they are. `risky` words
    are changed by decoding without being mended or becoming common.
    """

    plausible: int = 0
    common: int = 0
    certain: int = 0
    mended: int = 0
    risky: int = 0

    def rank(self) -> tuple[int, int]:
        """Return the key by which readings are compared. The higher one is better."""
        return self.plausible, self.common


Scores = dict[str, Score]


def score_encodings(text: str) -> Scores:
    words = [_word_scores(word) for word in WORD.findall(text) if not word.isascii()]
    scores = {
        encoding: Score(*map(sum, zip(*(word[encoding] for word in words), strict=True)))
        for encoding in (UNICODE, *LEGACY_ENCODINGS)
    }
    # Word hides TCVN3's "ư" (a soft hyphen), so typists put Unicode's in its place.
    if scores[TCVN3].certain > scores[UNICODE].certain and "ư" in text:
        return score_encodings(text.replace("ư", "\xad"))
    return scores


def readable_words(text: str) -> int:
    """Return how many accented words make sense in the encoding that suits a text best."""
    return max(score.plausible for score in score_encodings(to_nfc(text)).values())


def decode_single_bytes(data: bytes) -> str:
    """Decode as Windows-1258 or, for legacy fonts, Windows-1252, whichever reads better."""
    modern, legacy = (data.decode(page, "replace") for page in ("cp1258", "cp1252"))
    # Windows-1258 has the letters themselves, so it earns nothing as a legacy font.
    as_modern = score_encodings(to_nfc(modern[:SAMPLE]))[UNICODE].plausible
    return modern if as_modern >= readable_words(legacy[:SAMPLE]) else legacy


@lru_cache(maxsize=16_384)
def _word_scores(word: str) -> Scores:
    scores = dict.fromkeys((UNICODE, *LEGACY_ENCODINGS), Score())
    if _SIGN.fullmatch(word):
        return scores
    # Eth is often typed for "Đ", which looks the same.
    plausible = is_plausible(re.sub("^Ð", "Đ", word))
    usual = plausible and not is_odd(word)
    for encoding in LEGACY_ENCODINGS:
        if is_decodable(word, encoding) and is_plausible(read := decode_legacy(word, encoding)):
            certain = not plausible and len(word) > 1 and is_syllable(read)
            mended = not usual and is_syllable(read)
            safe = read == word or is_common(read) or mended
            scores[encoding] = Score(1, is_common(read), certain, mended, not safe)
    beyond_old = max(word) > "\xff" and not scores[TCVN3].certain
    scores[UNICODE] = Score(usual, usual and is_common(word), beyond_old)
    return scores


def reads_better(scores: Scores, encoding: str) -> bool:
    """Return whether a legacy encoding scores well enough to convert a text among Unicode ones."""
    old = scores[encoding]
    return old.rank() > scores[UNICODE].rank() and old.risky <= old.mended


def proven_encodings(scores: Scores) -> list[str]:
    """Return the encodings that a text proves: none if in doubt, two if both old ones fit."""
    if scores[UNICODE].certain:
        return [UNICODE]
    best = max(score.plausible for score in scores.values())
    if best == scores[UNICODE].plausible:
        return []
    return [
        old for old in LEGACY_ENCODINGS if scores[old].certain and scores[old].plausible == best
    ]
