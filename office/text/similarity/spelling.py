"""Rewrites hasty typing as standard Vietnamese, the only kind that a model understands."""

import re
import unicodedata
from collections import Counter, defaultdict
from itertools import pairwise
from math import log

from hub.meeting.sitting.names import fold

_SYLLABLE = re.compile(r"[^\W_]+")
_TOKEN = re.compile(r"[^\W_]+|[,.;:]")
_LATE_TONE = re.compile(r"(o(?=[ae])|(?<!q)u(?=y))([aey])([\u0300\u0301\u0303\u0309\u0323])(?!\w)")
_SHORT_FORMS = {
    "antt": "an ninh trật tự",
    "atgt": "an toàn giao thông",
    "attp": "an toàn thực phẩm",
    "bhxh": "bảo hiểm xã hội",
    "bhyt": "bảo hiểm y tế",
    "bvtv": "bảo vệ thực vật",
    "cccd": "căn cước công dân",
    "gcn": "giấy chứng nhận",
    "gcnqsdđ": "giấy chứng nhận quyền sử dụng đất",
    "gpmb": "giải phóng mặt bằng",
    "gtnt": "giao thông nông thôn",
    "htx": "hợp tác xã",
    "kcn": "khu công nghiệp",
    "ko": "không",
    "pccc": "phòng cháy chữa cháy",
    "qsdđ": "quyền sử dụng đất",
    "sgk": "sách giáo khoa",
    "sỹ": "sĩ",
    "tđc": "tái định cư",
    "thcs": "trung học cơ sở",
    "thpt": "trung học phổ thông",
    "tthc": "thủ tục hành chính",
    "xklđ": "xuất khẩu lao động",
}
_SHORT_FORMS |= {fold(short): full for short, full in _SHORT_FORMS.items()}
PHRASE_WEIGHT = 5  # an expected phrase counts as if it stood in so many texts
MOST_SPELLINGS = 8  # of one syllable
MARKED_SHARE = 0.3  # ordinary text has diacritics on about five syllables in six


def standardize(text: str) -> str:
    """Return lower case, with abbreviations spelt out and `hoá` written as `hóa`."""
    text = _LATE_TONE.sub(r"\1\3\2", unicodedata.normalize("NFD", text.lower()))
    text = unicodedata.normalize("NFC", text)
    return _SYLLABLE.sub(lambda match: _SHORT_FORMS.get(match[0], match[0]), text)


def syllables(text: str) -> list[str]:
    return _SYLLABLE.findall(standardize(text))


def lacks_diacritics(text: str) -> bool:
    """Return whether a text seems to have been typed without diacritics."""
    words = [word for word in text.split() if word[0].isalpha()]
    return sum(not word.isascii() for word in words) < MARKED_SHARE * len(words)


class Diacritics:
    """Restores diacritics from the pairs of syllables in well-written texts."""

    def __init__(self, texts: list[str], phrases: list[str]) -> None:
        tokens = _TOKEN.findall(standardize(" . ".join(["", *texts, *phrases * PHRASE_WEIGHT])))
        self._pairs = Counter(pairwise(tokens))
        self._counts = Counter(tokens)
        # Counting different neighbours keeps one stock phrase from deciding everywhere.
        self._contexts = Counter(second for _, second in self._pairs)
        self._spellings: dict[str, list[str]] = defaultdict(list)
        for token, _ in self._contexts.most_common():
            self._spellings[fold(token)].append(token)

    def restore(self, text: str) -> str:
        """Return the likeliest spelling, by the Viterbi algorithm. Capitals are kept."""
        paths: list[tuple[float, list[str]]] = [(0, ["."])]
        for token in map(str.lower, _TOKEN.findall(text)):
            spellings = self._spellings.get(token, [token])[:MOST_SPELLINGS]
            paths = [self._extend(paths, spelling) for spelling in spellings]
        best = iter(max(paths)[1][1:])
        return _TOKEN.sub(lambda old: next(best).title() if old[0].istitle() else next(best), text)

    def _extend(self, paths: list[tuple[float, list[str]]], token: str) -> tuple[float, list[str]]:
        score, path = max((score + self._chance(path[-1], token), path) for score, path in paths)
        return score, [*path, token]

    def _chance(self, before: str, token: str) -> float:
        after = self._pairs[before, token] / (self._counts[before] + 1)
        alone = (self._contexts[token] + 1) / (len(self._pairs) + 1)
        return log(0.8 * after + 0.2 * alone)
