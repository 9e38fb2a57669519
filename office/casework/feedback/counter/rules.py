"""Guesses the kind and village from a person's words, and how like an earlier report they are."""

from collections import Counter
from collections.abc import Iterable

from office.casework.feedback.similar import bare_village
from office.casework.petitions.triage.phrases import PhraseMatch, TokenizedText, parse_phrases

_WORDS = {
    "road": "ổ gà, ổ voi, mặt đường, đường hỏng, sụt lún, nắp cống, cống, cầu tràn, cây cầu, "
    "lan can, biển báo, sạt lở",
    "power": "đèn đường, đèn, mất điện, cột điện, dây điện, chập điện, trạm biến áp",
    "waste": "rác, đổ rác, bãi rác, đốt rác, túi rác, ô nhiễm, nước thải, xả thải, mùi hôi, khói, "
    "tiếng ồn, xác động vật",
    "water": "nước giếng, giếng, nước máy, nước sạch, mất nước, ống nước, ngập, ngập úng",
    "land": "lấn chiếm, lấn đất, trái phép, không phép, vỉa hè, ranh đất, san lấp, đất đai",
}
CUES = tuple((value, kind) for kind, words in _WORDS.items() for value in parse_phrases(words))


def kind_in(words: str) -> PhraseMatch | None:
    """Return the first matching phrase of the kind of report that has the most matches."""
    phrase_matches = TokenizedText(words).find(CUES)
    votes = Counter(phrase_match.meaning for phrase_match in phrase_matches)
    return max(phrase_matches, key=lambda phrase_match: votes[phrase_match.meaning], default=None)


def village_in(raw_value: str, names: Iterable[str]) -> str:
    """Return `Thôn Bến Đò` for `xom ben do`, or what was typed unless just one village fits."""
    results = [name for name in names if bare_village(name) == bare_village(raw_value)]
    return results[0] if len(results) == 1 else raw_value


def likeness(words: str, other: str, *, same_kind: bool, same_village: bool) -> int:
    """Score how alike two reports are, by shared word pairs, kind and village.

    The score is 0 unless at least two signs agree: too many reports share just a kind.
    """
    shared = min(3, len(TokenizedText(words).pairs() & TokenizedText(other).pairs()))
    signs = shared + same_kind + same_village
    return signs if signs > 1 and (shared > 1 or same_kind) else 0
