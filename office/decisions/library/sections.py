"""An act's text as sections: its articles, and what stands before, between and after them."""

import re
from bisect import bisect_left
from collections.abc import Sequence

from msgspec import Struct

from office.decisions.library.reading.contents import contents_positions
from office.decisions.library.reading.paragraphs import standard_heading
from office.decisions.record.resolutions.text.fragments import ENACTED, mark_in
from office.sessions.documents.compare.quotations import follows, quoted_positions

MOST_TITLE_LINES = 8  # of a part, its chapter and its section together
_DIVISION = re.compile(
    r"(?=[CMPT])(?i:chương|(?:tiểu )?mục|phần) ?"
    r"(?:[IVXL\d]+[a-z]?|[A-E]|(?i:thứ \w+|một|hai|ba|bốn|năm))"
    r"(?: ?[.:–-]|$| (?!Nghị quyết|Luật|Phụ lục|Điều \d|(?:Chương|Phần) [IVX\d])[^a-zđ(])"
)
_CHAPTER = re.compile(r"(?:Chương|CHƯƠNG) [IVXL\d]+(?:[.:]|$| [^a-z]{6})")
_SIGNATURE = re.compile(
    r"\W*(?:Nơi nhận ?:|(?:TM|KT)\. |CHỦ (?:TỊCH|TỌA|TOẠ)\b)"
    r"|(?:Bộ l|L)uật này (?:đã )?được Quốc hội"
)
_ATTACHMENT = re.compile(
    r"PHỤ (?:LỤC|BIỂU)\b|Phụ lục(?: số)?(?: [\dIVXA-H]+)?[.:]?$|QUY (?:ĐỊNH|CHẾ)\b"
    r"|DANH (?:MỤC|SÁCH)|NỘI QUY|BIỂU |BẢNG |ĐỀ ÁN|ĐIỀU LỆ|\((?i:(?:ban hành )?kèm theo)"
    r"|(?:Mẫu|MẪU) (?:số |SỐ )?\d"
)
# These begin an annex even where no signature stands above, if its Điều 1 follows.
_OWN_TITLE = re.compile(
    r"QUY (?:ĐỊNH(?! CHUNG)|CHẾ)\b|NỘI QUY|ĐIỀU LỆ|HỢP ĐỒNG|QUYẾT ĐỊNH\b|CỘNG H[ÒO]|MẪU |PHỤ LỤC"
    r"|(?:Mẫu|Phụ lục)(?: số)? [\dIVXA-H]+\b(?!.*[.;]$)|Quy (?:định|chế)$"
    r"|\((?i:ban hành kèm theo|kèm theo (?:nghị quyết|quyết định) số)"
)
_ANNOUNCEMENT = re.compile(r"ban hành kèm theo (?:nghị quyết|quyết định) này", re.IGNORECASE)


class Section(Struct, frozen=True):
    """An article, or a stretch of text outside the articles.

    `annex` is 0 in the act itself. An attached regulation numbers its articles from 1 again.
    """

    article: str  # empty outside the articles
    paragraphs: list[str]  # each without line breaks; a table's row begins with a bar
    annex: int = 0


def section_anchor(position: int) -> str:
    return f"s{position}"


def split_sections(paragraphs: Sequence[str]) -> list[Section]:
    """Split an act, keeping every paragraph. Listed and quoted articles begin no section."""
    contents = contents_positions(paragraphs)
    listed = [
        "" if at in contents else standard_heading(text) for at, text in enumerate(paragraphs)
    ]
    quoted = quoted_positions(listed)
    splitter = _Splitter(["" if at in quoted else text for at, text in enumerate(listed)])
    for position, text in enumerate(paragraphs):
        if position in contents and position not in quoted:
            splitter.leave_article()
        else:
            splitter.read(position)
        splitter.sections[-1].paragraphs.append(text)
    return [section for section in splitter.sections if section.paragraphs]


class _Splitter:
    """Opens sections while it reads an act's lines. Quoted lines and contents are given blank."""

    def __init__(self, lines: Sequence[str]) -> None:
        self.sections = [Section("", [])]
        self._lines = lines
        self._articles = {
            at: mark[1]
            for at, (level, mark) in enumerate(map(mark_in, lines))
            if mark and level == 1
        }
        self._starts = list(self._articles)
        self._annex = 0
        self._last = ""  # the latest article of the act or of this annex
        self._ended = False  # its closing words or signature have been read
        self._announced = False  # it has said that it issues a regulation

    def read(self, position: int) -> None:
        """Open a new section if the line at this position begins one."""
        text = self._lines[position]
        if article := self._articles.get(position):
            if self._begins_regulation(position):
                self._open_annex()
            self.sections.append(Section(article, [], self._annex))
            self._last, self._ended = article, False
        elif self._begins_annex(position):
            self._open_annex()
        elif ENACTED.match(text) or _SIGNATURE.match(text):
            self._ended = bool(self._last)
            self.leave_article()
        elif self._is_division(position):
            if self._begins_regulation(position):
                self._open_annex()
            self._ended = False
            self.leave_article()
        self._ended |= text.endswith("./.")
        self._announced |= not self._annex and bool(self._last and _ANNOUNCEMENT.search(text))

    def leave_article(self) -> None:
        if self.sections[-1].article:
            self.sections.append(Section("", [], self._annex))

    def _open_annex(self) -> None:
        self._annex += 1
        self._last, self._ended, self._announced = "", False, False
        self.sections.append(Section("", [], self._annex))

    def _next_start(self, position: int) -> int:
        """Return the position of the next article's heading, or the end of the text."""
        at = bisect_left(self._starts, position)
        return self._starts[at] if at < len(self._starts) else len(self._lines)

    def _restarts(self, position: int) -> bool:
        return bool(self._last) and self._articles.get(self._next_start(position)) == "1"

    def _begins_regulation(self, position: int) -> bool:
        """Return whether a new Điều 1 follows the act's end or an attachment's announcement."""
        announced = self._announced and self._last != "1"
        return (self._ended or announced) and self._restarts(position)

    def _begins_annex(self, position: int) -> bool:
        text = self._lines[position]
        if self._restarts(position) and _OWN_TITLE.match(text):
            return True
        if self._ended or not _ATTACHMENT.match(text):
            return bool(_ATTACHMENT.match(text))
        following = self._articles.get(self._next_start(position))
        if following and self._last and follows(following, self._last):
            return False  # it stands within an article
        return text.startswith("PHỤ LỤC") or (self._annex > 0 and text.startswith("Phụ lục"))

    def _is_division(self, position: int) -> bool:
        """Return whether a line heads a part, chapter or section of the act.

        A similar heading inside one long article does not count.
        """
        if not _DIVISION.match(text := self._lines[position]):
            return False
        start = self._next_start(position)
        if start - position > MOST_TITLE_LINES or start == len(self._lines):
            return bool(_CHAPTER.match(text))
        titles = self._lines[position + 1 : start]
        return bool(_CHAPTER.match(text)) or all(map(_is_title, titles))


def _is_title(text: str) -> bool:
    is_sentence = text.endswith((".", ";", ":")) or text.startswith("|") or mark_in(text)[0]
    return text.isupper() or bool(_DIVISION.match(text)) or not is_sentence
