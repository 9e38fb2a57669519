"""Reads a document's pages as whole paragraphs, each with the headings and lead-ins above it."""

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import pairwise

from msgspec import Struct

from office.decisions.record.resolutions.text.fragments import ENACTED
from office.sessions.documents.compare.clauses import ARTICLE_MARK, POINT_MARK
from office.sessions.documents.compare.quotations import quoted_positions
from office.sessions.documents.compare.reflow import Pages
from office.sessions.documents.compare.words import Words, headers_of, read_page, text_of

# The numbers that begin a paragraph, the highest first.
NUMBERS = tuple(
    re.compile(pattern)
    for pattern in (
        r"(?:Phần|PHẦN|Chương|CHƯƠNG) (?:[IVX\d]+|thứ \w+|THỨ \w+)\b[.:]? ?",
        ARTICLE_MARK.pattern,
        r"[A-E][.-] ",
        r"[IVX]+ ?[./-] ",
        r"\d{1,2}[a-zđ]?[.)/] (?!\d{3})|\d{1,2}\.(?=[^\W\d])",
        r"\d{1,2}\.\d{1,2}\.? (?=\D)",
        r"\d{1,2}\.\d{1,2}\.\d{1,2}\.? ",
        rf"{POINT_MARK.pattern}|[a-zđ]\d?[./] ",
        r"[-–•*] ",
        r"\+ ",
    )
)
ARTICLE = 1
CLAUSE = 4
POINT = 7
BULLET = len(NUMBERS) - 2
UNNUMBERED = len(NUMBERS)
FULL_LINE = 60  # letters; a shorter paragraph without a full stop is a heading or a cell
_ENDS_SENTENCE = (".", ";", ":", "!", "?", "”", '"')
_BEFORE_REFERENCE = (" khoản", " điểm", " tại", " Điều", " của", " vào", " và", ",")
_SIGNATURE = re.compile(
    r"\W*(?i:nơi nhận):?$|\W*Nơi nhận:|(?:TM\. |KT\. )?(?:CHỦ TỊCH|TRƯỞNG BAN)\b"
)
_NEW_REMARK = re.compile(r"(?:Ngoài ra, )?(?:Ban|Đề nghị|Trên đây là)\b")
_UNIT = re.compile(r"\(?(?:Đơn vị(?: tính)?|ĐVT) ?:")  # it stands above a table
_ATTACHMENT = re.compile(r"(?:QUY ĐỊNH|QUY CHẾ|NỘI QUY|PHỤ LỤC|Phụ lục)\b")


class Paragraph(Struct, eq=False):
    """A paragraph as it is printed. `parent` is the heading or lead-in that it stands under."""

    text: str
    page: int
    y: int
    scanned: bool
    in_table: bool
    amending: bool = False  # it belongs to the new wording that a clause gives to another act
    attached: bool = False  # it follows the signature
    parent: Paragraph | None = None

    @property
    def level(self) -> int:
        """The index in `NUMBERS` of its number."""
        bare = self.text.lstrip('“" ')
        return next((at for at, number in enumerate(NUMBERS) if number.match(bare)), UNNUMBERED)

    @property
    def words(self) -> str:
        number = NUMBERS[self.level].match(self.text) if self.level < UNNUMBERED else None
        return self.text[number.end() :] if number and not self.amending else self.text

    @property
    def opens_list(self) -> bool:
        return self.text.endswith((":", "như sau", "như sau."))

    @property
    def is_item(self) -> bool:
        return POINT <= self.level < UNNUMBERED and self.text.endswith((".", ";"))

    @property
    def ancestors(self) -> list[Paragraph]:
        """The paragraphs that it stands under, the highest first."""
        return [*self.parent.ancestors, self.parent] if self.parent else []


def read_paragraphs(pages: Pages, scanned: Collection[int] = ()) -> list[Paragraph]:
    """Return a document's paragraphs without page numbers, running heads and the signature."""
    paragraphs: list[Paragraph] = []
    for fragment in _fragments(pages, scanned):
        if paragraphs and _continues(paragraphs[-1], fragment):
            may_be_heading = fragment.text[0].isupper() and fragment.page == paragraphs[-1].page
            paragraphs[-1].text += ("\n" if may_be_heading else " ") + fragment.text
            paragraphs[-1].scanned |= fragment.scanned
        else:
            paragraphs.append(fragment)
    quoted = quoted_positions([paragraph.text for paragraph in paragraphs])
    for position, paragraph in enumerate(paragraphs):
        paragraph.amending = position in quoted or paragraph.text.startswith(("“", '"'))
    paragraphs = list(_without_signatures(paragraphs))
    _set_parents(paragraphs)
    return paragraphs


def _fragments(pages: Pages, scanned: Collection[int]) -> Iterator[Paragraph]:
    """Yield each page's paragraphs without headers. A break may have cut some into fragments."""
    read = [read_page(number, page) for number, page in enumerate(pages, 1)]
    heads = set(headers_of(read))
    for number, page in enumerate(read, 1):
        for words in page:
            if (text := text_of(words)) not in heads:
                in_table = bool(_UNIT.match(text)) or any(
                    _is_beside(words, other) for other in page
                )
                text = text.replace("\N{FRACTION SLASH}", "/")  # as OCR reads a date's slash
                yield Paragraph(text, number, words[0].top, number in scanned, in_table)


def _is_beside(words: Words, other: Words) -> bool:
    return other is not words and max(words[0].top, other[0].top) < min(
        words[-1].middle, other[-1].middle
    )


def _continues(before: Paragraph, fragment: Paragraph) -> bool:
    if before.in_table or fragment.in_table or _SIGNATURE.match(fragment.text):
        return False
    is_closed = before.text.endswith(_ENDS_SENTENCE)
    is_cut = not is_closed and (len(before.text) > FULL_LINE or fragment.page != before.page)
    if fragment.level == BULLET:  # "kinh tế" and "- xã hội"
        return is_cut and (fragment.words[:1].islower() or fragment.page != before.page)
    if fragment.text.startswith("“"):
        return is_cut and not before.opens_list
    if fragment.level != UNNUMBERED:  # "… tại" and "Điều 5." are one reference
        begins_nothing = not fragment.words[:1].isupper() and fragment.page != before.page
        return before.text.endswith(_BEFORE_REFERENCE) or (is_cut and begins_nothing)
    if fragment.text[0].islower() or before.text.endswith(","):
        return True
    if before.text.isupper() or _stands_alone(fragment):
        return False
    # Rather join two paragraphs than part a sentence from the one that it limits.
    is_full_line = len(before.text) > FULL_LINE and before.level != ARTICLE
    return fragment.page != before.page or (is_full_line and not is_closed)


def _stands_alone(fragment: Paragraph) -> bool:
    is_title = fragment.text.isupper() and fragment.text[0].isalpha() and " " in fragment.text
    return is_title or fragment.text.startswith("Trên đây là") or bool(ENACTED.match(fragment.text))


def _without_signatures(paragraphs: Sequence[Paragraph]) -> Iterator[Paragraph]:
    """Yield the paragraphs except the signature blocks, and mark those after one as attached."""
    signed = skipping = False
    for paragraph in paragraphs:
        if _SIGNATURE.match(paragraph.text) and len(paragraph.text.partition(":")[0]) < FULL_LINE:
            signed = skipping = True
        elif _ATTACHMENT.match(paragraph.text) or paragraph.level <= ARTICLE:
            skipping = False
        if not skipping:
            paragraph.attached = signed
            yield paragraph


def _set_parents(paragraphs: Sequence[Paragraph]) -> None:
    above: list[tuple[float, Paragraph]] = []
    for paragraph, following in pairwise([*paragraphs, None]):
        assert paragraph is not None
        if _ATTACHMENT.match(paragraph.text) and not paragraph.amending:
            above.clear()
        if above and above[-1][1].is_item and _NEW_REMARK.match(paragraph.text):
            while above and (above[-1][1].is_item or above[-1][1].level == UNNUMBERED):
                above.pop()  # the list and its lead-in have ended
        rank = _rank(paragraph, following)
        while above and above[-1][0] >= rank and not paragraph.in_table:
            above.pop()
        paragraph.parent = above[-1][1] if above else None
        if not paragraph.in_table:
            above.append((rank, paragraph))


def _rank(paragraph: Paragraph, following: Paragraph | None) -> float:
    """Return a paragraph's depth in the outline; a smaller number is a higher heading.

    One without a number ranks just above the list that it opens, or else above bullets. Quoted
    amending text ranks below all of the document's own.
    """
    rank: float = paragraph.level
    if rank == UNNUMBERED:
        listed = following.level if following and paragraph.opens_list else BULLET
        is_list = following and following.amending == paragraph.amending and listed > ARTICLE
        rank = min(listed if is_list else BULLET, BULLET) - 0.5
        if paragraph.opens_list and listed == UNNUMBERED:
            rank -= 0.25
    return rank + (UNNUMBERED + 1) * paragraph.amending
