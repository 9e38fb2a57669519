"""Finds words in a report that suggest an emergency, a complaint or a denunciation.

They only raise a warning: the staff decide.
"""

from office.casework.petitions.triage.cues import LETTER
from office.casework.petitions.triage.phrases import PhraseMatch, TokenizedText, parse_phrases
from office.kit.tabular.words import COMMON, canonical_words, normalize_text

_WORDS = {
    "113": "đánh nhau, chém nhau, đâm chém, cướp giật, bị cướp, bắt cóc, bạo hành, hành hung, "
    "dọa giết, đe dọa giết, bom mìn, quả bom, quả mìn",
    "114": "đang cháy, cháy nhà, cháy rừng, cháy lớn, bốc cháy, hỏa hoạn, rò rỉ gas, rò khí gas, "
    "nổ bình gas, mắc kẹt, sập nhà, nhà sập, sập cầu, cầu sập, vùi lấp, vỡ đê, vỡ đập, "
    "lũ cuốn, đuối nước, dây điện đứt, đứt dây điện, tóe lửa, chập cháy",
    "115": "cấp cứu, bất tỉnh, ngất xỉu, bị thương, chảy máu, điện giật, người bị giật, ngộ độc, "
    "tự tử, cứu với",
    "denunciation": "nhận tiền, vòi tiền, hối lộ, tham nhũng, nhũng nhiễu, biển thủ",
    "complaint": "hủy quyết định, quyết định sai",
}
CUES = (
    *LETTER,
    *((value, meaning) for meaning, words in _WORDS.items() for value in parse_phrases(words)),
)
EMERGENCY_NUMBERS = ("113", "114", "115")
_DANGERS = tuple((value, value) for value, meaning in CUES if meaning in EMERGENCY_NUMBERS)
FOR_BROWSER = {  # see static/counter-cues.js
    "cues": [
        (canonical_words(value).split(), normalize_text(value).split(), meaning)
        for value, meaning in CUES
    ],
    "spellings": COMMON.spellings,
    "numbers": EMERGENCY_NUMBERS,
}


def cues_in(tokenized_text: TokenizedText) -> list[PhraseMatch]:
    return tokenized_text.find(CUES)


def warnings_in(words: str) -> set[str]:
    """Return what a text suggests: an emergency number, `complaint` or `denunciation`."""
    return {cue.meaning for cue in cues_in(TokenizedText(words))}


def is_emergency(words: str) -> bool:
    return bool(words) and not warnings_in(words).isdisjoint(EMERGENCY_NUMBERS)


def dangers_in(words: str) -> list[str]:
    """Return the signs of an emergency in a text, each once, as the list above spells them."""
    return list(dict.fromkeys(cue.meaning for cue in TokenizedText(words).find(_DANGERS)))
