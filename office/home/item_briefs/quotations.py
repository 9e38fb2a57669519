"""Cuts whole clauses out of a document, with everything that limits them."""

import re
from collections.abc import Sequence

from msgspec import Struct

from office.decisions.record.resolutions.text.fragments import ENACTED
from office.home.item_briefs.paragraphs import (
    ARTICLE,
    BULLET,
    CLAUSE,
    NUMBERS,
    UNNUMBERED,
    Paragraph,
)
from office.home.item_briefs.shapes import Fragment
from office.sessions.documents.content import GRID

LONGEST = 1400  # letters; a longer clause is left out, never shortened
LONGEST_HEADING = 120
LONGEST_LIST = 40  # paragraphs
# A paragraph that begins so limits or explains the one before it.
_LIMITS = re.compile(
    r"\(|(?:Trường hợp|Trong trường hợp|Riêng|Trừ|Ngoại trừ|Nếu|Không|Điều kiện|Trong đó|Tuy nhiên"
    r"|Chỉ|Ngoài ra|Quy định này|Mức (?:\w+ ){0,3}(?:này|trên|nêu trên))\b"
)

_PREAMBLE = re.compile(r"(?:báo cáo|có ý kiến|tổng hợp)[^.:]{0,90} như sau[:.]?$|^QUYẾT NGHỊ")


class Quotation(Struct, frozen=True, kw_only=True):
    """Whole paragraphs of a document, one a line, and the place where they begin."""

    pieces: list[Fragment]
    lead: list[str] = []
    article: str = ""
    clause: str = ""
    attached: bool = False
    page: int
    y: int
    scanned: bool = False
    has_table: bool = False  # its figures follow in a table
    is_point: bool = False  # the committee asks something of the drafter
    fate: str = ""  # of a changed clause, whose place is in the old version if it was removed

    @property
    def text(self) -> str:
        return "".join(text for text, _ in self.pieces)


class Extract(Struct, frozen=True):
    quotations: list[Quotation] = []
    total: int = 0


def clause_at(paragraphs: Sequence[Paragraph], position: int) -> list[Paragraph]:
    """Return a paragraph with the list that it opens and the paragraphs that limit it."""
    first = paragraphs[position]
    if whole_list := _list_with_condition(paragraphs, position):
        return whole_list
    clause = [first]
    for paragraph in paragraphs[position + 1 :]:
        listed = any(member.opens_list and member in paragraph.ancestors for member in clause)
        listed |= paragraph.parent in clause and _follows_item(paragraph)
        limits = paragraph.level == UNNUMBERED or (
            paragraph.level >= BULLET and paragraph.parent in (first, first.parent)
        )
        if not (listed or (limits and _LIMITS.match(paragraph.words))):
            break
        if not paragraph.in_table:
            clause.append(paragraph)
    return clause


def _follows_item(paragraph: Paragraph) -> bool:
    is_plain = paragraph.level == UNNUMBERED and not paragraph.in_table
    after_item = paragraph.parent is not None and paragraph.parent.is_item
    return is_plain and after_item and not ENACTED.match(paragraph.text)


def _list_with_condition(paragraphs: Sequence[Paragraph], position: int) -> list[Paragraph]:
    """Return the whole list of the item at `position`, if a condition may apply to all of it.

    That is so when plain text follows the last item and no other. Otherwise return an empty list.
    """
    item = paragraphs[position]
    if not item.is_item or item.parent is None:
        return []
    near = paragraphs[max(0, position - LONGEST_LIST) : position + LONGEST_LIST]
    items = [other for other in near if other.parent is item.parent and other.level == item.level]
    followed = {other.parent for other in near if other.parent in items and _follows_item(other)}
    if followed != {items[-1]}:
        return []
    return [
        other for other in near if (other in items or other.parent in items) and not other.in_table
    ]


def quote(clause: Sequence[Paragraph], strong: re.Pattern[str] | None = None) -> Quotation | None:
    """Quote a clause, unless it is too long. What `strong` finds is marked."""
    first = clause[0]
    text = "\n".join([first.words, *(paragraph.text for paragraph in clause[1:])])
    if whole := re.fullmatch(r"“([^“”]+)”\.?", text):  # a line has its own quotation marks
        text = whole[1]
    if len(text) > LONGEST:
        return None
    stands_alone = ENACTED.match(first.text)  # it merely follows the last article
    leads = [above for above in first.ancestors if _governs(above) and not stands_alone]
    # The document opens at the lead-in, if that is on the same page.
    lead_in = leads[-1] if leads and leads[-1].opens_list else first
    return Quotation(
        pieces=_marked(text, strong) if strong else [(text, "")],
        lead=[above.words for above in leads],
        article=article_of(first),
        clause=_clause_number(first),
        attached=first.attached,
        page=first.page,
        y=lead_in.y if lead_in.page == first.page and first.y - lead_in.y < GRID // 4 else first.y,
        scanned=any(paragraph.scanned for paragraph in (*leads, *clause)),
    )


def article_of(paragraph: Paragraph) -> str:
    for above in (*paragraph.ancestors, paragraph):
        if not above.amending and (number := NUMBERS[ARTICLE].match(above.text)):
            return number[1]
    return ""


def _clause_number(paragraph: Paragraph) -> str:
    unquoted = (other for other in (*paragraph.ancestors, paragraph) if not other.amending)
    numbers = (re.match(r"\w+", other.text) for other in unquoted if other.level == CLAUSE)
    return next((number[0] for number in numbers if number), "")


def _governs(above: Paragraph) -> bool:
    is_sentence = above.text.endswith(".") and len(above.text) > LONGEST_HEADING
    is_preamble = (
        above.parent is None and above.level == UNNUMBERED and _PREAMBLE.search(above.text)
    )
    return bool(above.words) and not is_preamble and (above.opens_list or not is_sentence)


def _marked(text: str, strong: re.Pattern[str]) -> list[Fragment]:
    """Split a text into fragments, with each match of a pattern marked as strong."""
    fragments, end = [], 0
    for match in strong.finditer(text):
        fragments += [(text[end : match.start()], ""), (match[0], "strong")]
        end = match.end()
    return [fragment for fragment in (*fragments, (text[end:], "")) if fragment[0]]
