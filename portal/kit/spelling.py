"""Finds a text however people spell, shorten or cite it.

It builds on the office's rules, which know accents, the place of the tone and NFD. Both the
terms and the query are brought to one spelling, so the office's stored index stays as it is.
"""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache

from hub.meeting.sitting import names
from office.kit.search import rules
from office.kit.search.rules import Piece, Query

SHORT = {
    "nq": "nghi quyet", "nghiquyet": "nghi quyet", "qd": "quyet dinh", "ttr": "to trinh",
    "hdnd": "hoi dong nhan dan", "ubnd": "uy ban nhan dan", "mttq": "mat tran to quoc",
    "ubmttq": "uy ban mat tran to quoc", "dbqh": "dai bieu quoc hoi", "tand": "toa an nhan dan",
    "vksnd": "vien kiem sat nhan dan", "txct": "tiep xuc cu tri", "ktxh": "kinh te xa hoi",
    "kt xh": "kinh te xa hoi", "nsnn": "ngan sach nha nuoc", "gpmb": "giai phong mat bang",
    "bhyt": "bao hiem y te", "bhxh": "bao hiem xa hoi", "atgt": "an toan giao thong",
    "attp": "an toan thuc pham", "pccc": "phong chay chua chay", "tthc": "thu tuc hanh chinh",
    "cchc": "cai cach hanh chinh", "cccd": "can cuoc cong dan", "ntm": "nong thon moi",
    "dtts": "dan toc thieu so", "thcs": "trung hoc co so", "thpt": "trung hoc pho thong",
    "kcn": "khu cong nghiep", "htx": "hop tac xa", "tp": "thanh pho",
}  # fmt: skip
_SHORT = re.compile(rf"(?<![^ ])({rules.TITLE}?)({'|'.join(SHORT)})(?![^ ])")
# "sỹ" is "sĩ" and "quy" is "qui", but "tay" is not "tai". In terms the tone stands last.
_LONG_I = re.compile(r"\b(qu|[hklmstv]?)y\b")
_SHORT_I = re.compile(r"^(qu|[hklmstv]?)i$")
_JOINED_NUMBER = re.compile(r"\b(nq|ngh[iị] ?quy[eế]t|s[oố])[-./:#]*(?=\d)", re.IGNORECASE)


def with_i(folded: str) -> str:
    return _LONG_I.sub(r"\1i", folded)


def found(typed: str, name: str) -> bool:
    """Whether the typed words begin those of a name. "Kì Anh" finds "Kỳ Anh"."""
    alike = (with_i(names.fold(it)) for it in (typed, name))
    return names.found(typed, name) or names.found(*alike)


def evened(terms: str) -> str:
    """Return folded words with abbreviations written out, and one letter for i and y."""
    return with_i(
        _SHORT.sub(lambda it: " ".join(it[1] + word for word in SHORT[it[2]].split()), terms)
    )


def terms_of(title: str, text: str) -> str:
    return evened(rules.terms_of(title, text))


class Search:
    """What was typed. `query` matches and ranks the terms of this module's `terms_of`."""

    def __init__(self, typed: str) -> None:
        apart = _JOINED_NUMBER.sub(r"\1 ", unicodedata.normalize("NFC", typed))
        asked = rules.parse(re.sub(r"\bkt[ -]+xh\b", "ktxh", apart, flags=re.IGNORECASE))
        whole = evened(" ".join(asked.words))
        phrases = list(map(evened, asked.phrases))
        self.query = Query(whole.split(), phrases, list(map(with_i, asked.accented)))
        self._typed = {evened(it) for it in asked.words}
        short = [it for it in SHORT if f" {evened(it)} " in f" {whole} "]
        long_i = [_SHORT_I.sub(r"\1y", it) for it in self.query.words]
        self._shown = Query([*self.query.words, *long_i, *" ".join(short).split()], [], [])

    def marked(self, text: str) -> list[Piece]:
        """For "HĐND", the words "hội đồng nhân dân" are marked only where they stand together."""
        found = rules.marked(self._shown, text)
        return [(words, hit and self._is_meant(words)) for words, hit in found]

    def snippet(self, text: str) -> str:
        return rules.snippet(self._shown, text)

    def _is_meant(self, words: str) -> bool:
        return any(f" {it} " in _evened_words(words) for it in self._typed)


@lru_cache(maxsize=4096)
def _evened_words(text: str) -> str:
    return f" {evened(' '.join(rules.parse(text).words))} "
