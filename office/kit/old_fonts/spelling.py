"""Vietnamese spelling rules, used to distinguish correct decodings from garbled ones."""

import re
import unicodedata

from office.kit.old_fonts.encodings import TONES, to_nfc

_VOWELS = (
    "[aăâeêioôơuưy]|a[iouy]|â[uy]|eo|êu|i[aêu]|[iy]êu|o[aăeio]|oa[ioy]|oeo|[ôơ]i"
    "|u[aâêiôơy]|uây|uôi|uy[aêu]|ư[aiơu]|ươ[iu]|yê"
)
_SYLLABLE = re.compile(
    f"(ngh?|[cgknpt]h|tr|gi|qu|[bcdđghklmnprstvx])?({_VOWELS})(ch|n[gh]|[cmnpt])?"
)
_VOWEL_GROUP = re.compile("gi|qu|([aăâeêioôơuưy]+)")
_KNOWN_GROUP = re.compile(_VOWELS)
_ABBREVIATION = re.compile("[B-DF-HJ-NP-XĐƯ]{2,}")
_ODD_END = re.compile("(aù|â|[òó](nh|ch)|[àèìòùãõ](ch|[cpt]))$")
_TONE = re.compile(f"[{TONES}]")

# Frequent names and words of an office whose signs make a syllable in another encoding too:
# "Thò" is VNI's "Thị", but "Lò" is hardly TCVN3's "Lũ".
_COMMON_WORDS = """
    ánh bá bác bán báo bí bình bích bị bố bộ cá các cán cáo châu chính chí chị chú chúc chín chương
    công cô có cơ cộng cụ cục cũ cũng dân dũng dụng dục dự giá giám giáo giờ giới gồm hà hoà hòa hoá
    hóa hoàn hoàng hồ hồng hộ hội hùng hơn khoá khóa khánh không khối kỳ lâm lê lên liên lịch lò
    lộc lớn lớp lời lúc lực lý mã môn một mới mời mục năm ngân nghĩa nghị ngô nhân nhóm nông nội nơi
    phát pháp phí phó phòng phố phú phúc phút phụ quân quốc sáng sáu sĩ số sơ sơn sự tác tám tâm tân
    tên thái tháng thị thôn thông thơ thơm thống thời thuý thúy thực tịch toàn toán tô tôn tối tốt
    trình trí trị trúc trực trên trừ tú tùng từ tự tục vân viên vị vĩnh võ vốn với vũ vụ xã xuân yên
"""
_COMMON = frozenset(_COMMON_WORDS.split())


def _without_tones(word: str) -> tuple[str, int]:
    bare, tones = _TONE.subn("", unicodedata.normalize("NFD", word.lower()))
    return to_nfc(bare), tones


def is_syllable(word: str) -> bool:
    """Return whether a word is one Vietnamese syllable, or an abbreviation such as "HĐND"."""
    bare, tones = _without_tones(word)
    return bool((tones < 2 and _SYLLABLE.fullmatch(bare)) or _ABBREVIATION.fullmatch(word))


def is_plausible(word: str) -> bool:
    """Return whether a word's letters and vowels are Vietnamese, as in "Blơm" and "Êban" too."""
    bare, tones = _without_tones(word)
    if tones > 1 or "ñ" in word.lower() or not re.fullmatch("[a-zăâđêôơư]+", bare):
        return False
    return all(_KNOWN_GROUP.fullmatch(group) for group in _VOWEL_GROUP.findall(bare) if group)


def is_odd(word: str) -> bool:
    """Return whether a word has a capital inside or a tone out of place, as garbled ones do."""
    small = word.lower()
    return not (word.isupper() or word[1:] == small[1:]) or bool(_ODD_END.search(small))


def is_common(word: str) -> bool:
    return word.lower() in _COMMON
