"""Tells where the title of a cited act ends, when no quotation marks enclose it.

In "Bãi bỏ Nghị quyết số 93/2018 về hỗ trợ lưới trên địa bàn xã Vinh Phong", only the act's real
title shows whether the commune belongs to it or limits the repeal.
"""

import re
from collections.abc import Sequence
from difflib import SequenceMatcher

from msgspec import Struct

from office.decisions.library.reading.citations import Citation, find_citations
from office.kit.tabular.words import normalize_text
from office.kit.word_coverage import WordCoverage

_WORD = re.compile(r"\w+")
_OPENING = re.compile(
    r"(?:(?:về|việc|v/v|ban hành|quy định|quy chế|phê duyệt|phê chuẩn|thông qua)\b[ :]*)*", re.I
)
_AMENDING = re.compile(r"sửa đổi|bổ sung|điều chỉnh", re.IGNORECASE)
_PERIOD = re.compile(
    r",? (?:giai đoạn|thời kỳ|nhiệm kỳ|năm học|năm) (?P<first>\d{4})(?: ?[-–] ?\d{4})? ?$", re.I
)
# A subject is a plain noun phrase: it has no figure, no named place and no clause of its own.
_BEYOND_SUBJECT = re.compile(
    r"\d|\b(?:xã|phường|huyện|quận|thôn|trấn|phố|khu) (?![a-zđ])\w|\b(?:trừ|riêng|nếu|khi|chỉ)\b"
)


class CitedTitle(Struct, frozen=True):
    """The words beside a citation that may be the act's title."""

    citation: Citation
    words: str
    territory: str  # of the act's issuer, as in "tỉnh Sơn La"
    following: str = ""  # the first words after them, which were read as something else
    is_enclosed: bool = False  # by a table's cell, or by "Quy định … kèm theo"
    in_bases: str = ""  # the title as the citing act's own "Căn cứ" gives it

    def leftover(self, known: Sequence[str] = ()) -> list[str]:
        """Return the words that are not shown to be the title. `known` are the library's titles."""
        if titles := [title for title in (*known, self.in_bases) if title]:
            beyond = (self._beyond(title) for title in titles)
            return min(beyond, key=lambda runs: len("".join(runs)))
        return [] if self._has_usual_form() else [self.words]

    @property
    def _whole_territory(self) -> re.Pattern[str]:
        """A pattern for words that name all of the issuer's territory, and so limit nothing."""
        level = re.match(r"thành phố|thị \w+|đặc khu|\w*", self.territory)
        names = [self.territory, level[0]] if level and self.territory else ["tỉnh"]
        return re.compile(
            rf"\b(?:trên địa bàn|trong|của)(?: toàn)? (?:{'|'.join(map(re.escape, names))})"
            r"(?: \(nay[^()]{1,40}\))?(?=$|,| giai đoạn| thời kỳ| nhiệm kỳ| năm)",
            re.IGNORECASE,
        )

    def _beyond(self, title: str) -> list[str]:
        """Return the stretches of `words` that are not part of the act's real `title`.

        Return all the words if they do not match it, or seem to cut it short in a way that matters.
        """
        coverage = WordCoverage(self.words)
        coverage.take(self._whole_territory)
        start = len(coverage.text) - len(_OPENING.sub("", coverage.text, count=1))
        coverage.mark(0, start)
        if not coverage.leftover:
            return []
        cited = list(_WORD.finditer(coverage.text, start))
        title = _OPENING.sub("", title, count=1)
        real = list(_WORD.finditer(title))
        matcher = SequenceMatcher(None, _plain(cited), _plain(real), autojunk=False)
        blocks = matcher.get_matching_blocks()[:-1]
        if not blocks or not (start or blocks[0][:2] == (0, 0)):
            return [self.words]
        position = 0
        for at, _, size in blocks:
            if size > 1 or at == position:  # a lone word among others agrees by chance
                position = at + size
                coverage.mark(cited[at].start(), cited[position - 1].end())
        # A title that is cut short may pick one of several subjects, or go on in what follows.
        omitted = title[real[blocks[-1].b + blocks[-1].size - 1].end() :]
        goes_on = self.following and normalize_text(self.following) in normalize_text(omitted)
        if not coverage.leftover and (goes_on or re.search(r"[,;] | và ", omitted)):
            return [f"{self.words} {self.following}" if goes_on else self.words]
        return coverage.leftover

    def _has_usual_form(self) -> bool:
        """Return whether the words look like a whole title, although the real one is unknown.

        That is a subject that ends in the whole territory or in the act's own period.
        """
        subject, has_territory = self._whole_territory.subn("", self.words)
        if not subject:
            return True
        has_end = self.is_enclosed or bool(has_territory and subject.endswith(" "))
        period, year = _PERIOD.search(subject), self.citation.year or 0
        if period and year - 1 <= int(period["first"]) <= year + 1:
            subject, has_end = subject[: period.start()], True
        if is_amending_title(subject) and (amended := find_citations(subject)):
            rest = subject[amended[0].end :]
            if not rest.strip():
                return True
            subject = re.sub(r"^ ngày [\d/ thángăm]+\d", "", rest)
        elif not (self.is_enclosed or opens_like_title(subject)):
            return False
        return has_end and not _BEYOND_SUBJECT.search(subject)


def is_amending_title(words: str) -> bool:
    """Return whether the words begin as the title of an amending act does."""
    return bool(_AMENDING.match(_OPENING.sub("", words, count=1)))


def opens_like_title(words: str) -> bool:
    """Return whether the words begin as a title does, for example with "về việc"."""
    return _OPENING.sub("", words, count=1) != words or is_amending_title(words)


def _plain(words: Sequence[re.Match[str]]) -> list[str]:
    """Return the matched words without diacritics and leading zeros."""
    return [normalize_text(word[0]).lstrip("0") for word in words]
