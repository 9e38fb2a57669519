"""Finds the paragraphs that an act quotes from another, even if a closing mark is missing.

An amending act quotes whole articles, which must not be taken for its own. An order or instruction
is a sentence such as "Sửa đổi Điều 2 như sau:". The parameter `article` is the number of the act's
own article in which the quotation begins.
"""

import re
from collections import Counter
from collections.abc import Sequence
from itertools import takewhile

LONGEST_UNMARKED = 400  # paragraphs
_ARTICLE = re.compile(r"[“\"«]? ?(?:Điều|ĐIỀU)\s+(\d{1,4})[a-zđ]?\s*(?:[.:]|[-–](?!\d)|$)")
_HEADING = re.compile(r"[“\"«\u2018' ]*(?:Điều|ĐIỀU) ?0*(\d{1,4}[a-zđ]?) ?(?:[.:]|[-–](?!\d)|$)")
_LEAD_IN = re.compile(r"(?:như sau[:.]?|:)$|như sau: ?(?=Điều \d)")
_AMENDING = re.compile(r"sửa|bổ sung|thay thế|thay bằng|điều chỉnh", re.IGNORECASE)
_AMENDING_ARTICLE = re.compile(r"Điều \d+[.:] Sửa đổi.*sau:$")
_NAMED = re.compile(r"(?<!sau )(?<!trước )điều (\d+[a-zđ]?\b(?:(?:,| và) \d+[a-zđ]?\b)*)")
_INSERTED = ("a", "ab", "bc", "cd", "dđ", "de", "đe", "ef", "eg", "fg", "gh", "hi", "ik", "kl")
# A straight mark opens where it stands before a word, and closes anywhere else.
_MARK = re.compile(r"""(?P<opening>^"(?= ?\w)|[“«](?![.;/ ]*$)|(?<=[ (:])"(?=\w))|[“”»"]|’’|''""")
_OPENING = re.compile(r'^[“"«]|(?<=:) ?[“"«]')
_DIVISION = re.compile(r"\W*(?:chương|mục|phần|quy định|quy chế|phụ lục)\b", re.IGNORECASE)
_END_OF_ACT = re.compile(r"Nghị quyết này (?:đã )?được (?:Hội đồng|HĐND)|\W*Nơi nhận:")
_NEXT_ORDER = re.compile(
    r"(?:\d{1,2}\.|[a-zđ]\)) (?:(?:Sửa đổi|Bổ sung|Thay thế|(?:Bãi b|Hủy b|Huỷ b|Xóa b|Xoá b|B)ỏ)\b"
    r".{0,60}(?:(?:Điều|[Kk]hoản) \d|(?:Chương|Mục|Phụ lục) [IVX\d]+\b)"
    r"|.{0,80} được sửa đổi.{0,20} như sau)"
)


def quoted_positions(paragraphs: Sequence[str]) -> set[int]:
    """Return the positions of the paragraphs that continue a quotation opened above them."""
    quoted: set[int] = set()
    article = 0
    for position, text in enumerate(paragraphs):
        if position in quoted:
            continue
        if text.startswith("Đ"):
            article = _article_number(text) or article
        if _opens(text):
            quoted.update(range(position + 1, _end(paragraphs, position, article)))
        elif article and (lead_in := _LEAD_IN.search(text)):
            quoted.update(
                range(position + 1, _unmarked_end(paragraphs, lead_in, position, article))
            )
    return quoted


def follows(article: str, before: str) -> bool:
    number, previous = (int(re.sub(r"\D", "", label) or 0) for label in (article, before))
    if article.isdecimal():
        return number == previous + 1
    return number == previous and re.sub(r"\d", "", before + article) in _INSERTED


def blank_quotations(text: str) -> str:
    """Return a paragraph of the same length, with filler in place of the words that it quotes."""
    letters, depth, start = list(text), 0, 0
    for mark in _MARK.finditer(text):
        if mark["opening"]:
            start, depth = (start if depth else mark.end()), depth + 1
        elif depth and not (depth := depth - 1):
            letters[start : mark.start()] = "_" * (mark.start() - start)
    if depth and _opens(text):
        letters[start:] = "_" * (len(text) - start)
    return "".join(letters)


def _article_number(text: str) -> int:
    return int(match[1]) if (match := _ARTICLE.match(text)) else 0


def _balance(text: str) -> int:
    return sum(1 if mark["opening"] else -1 for mark in _MARK.finditer(text))


def _opens(text: str) -> bool:
    opening = _OPENING.search(text)
    return opening is not None and _balance(text[opening.end() - 1 :]) > 0


def _end(paragraphs: Sequence[str], start: int, article: int) -> int:
    limit, closed = _closing(paragraphs, start)
    first = _OPENING.split(paragraphs[start], maxsplit=1)[-1]
    last_quoted = _article_number(first)
    numbers = {at: _article_number(paragraphs[at]) for at in range(start + 1, limit)}
    last_position = {number: at for at, number in numbers.items()}
    has_order = any(map(_NEXT_ORDER.match, paragraphs[start + 1 : limit]))
    named = _amended_articles(
        " ".join(paragraphs[max(start - 1, 0) : start + 1]).partition(first)[0]
    )
    for position, number in numbers.items():
        if not closed and _NEXT_ORDER.match(paragraphs[position]):
            return position
        if not number:
            continue
        follows = 0 <= number - last_quoted <= 1 if last_quoted else bool(_DIVISION.match(first))
        is_next = number == article + 1 and position == last_position[number]
        # Even a closing mark may be a stray one, further down in the act's own text.
        is_next &= not (has_order and str(number) in named)
        ends_here = (is_next and not follows) if closed else (is_next or not follows)
        if ends_here:
            return position
        last_quoted = number
    return limit


def _unmarked_end(
    paragraphs: Sequence[str], lead_in: re.Match[str], start: int, article: int
) -> int:
    order = lead_in.string[: lead_in.start()]
    named = _amended_articles(order)
    last = _label(lead_in.string[lead_in.end() :])
    if not (last or _begins_articles(paragraphs, start + 1)):
        return start + 1
    limit, own_next = _next_instruction(paragraphs, start), str(article + 1)
    labels = {at: label for at in range(start + 1, limit) if (label := _label(paragraphs[at]))}
    if not (_AMENDING.search(order) or named & {last, *list(labels.values())[:1]}):
        return start + 1
    ahead = Counter(map(_label, paragraphs[start + 1 : limit + 1]))
    # A closing mark or the next clause shows that the act's own article has not ended yet.
    is_within = _balance(paragraphs[limit - 1]) < 0 or any(
        map(_NEXT_ORDER.match, paragraphs[limit : limit + 1])
    )
    for position, label in labels.items():
        ahead[label] -= 1
        named.discard(last)
        goes_on = not last or follows(label, last)
        # The act's own next number may be a quoted article too, if the amendment names it or the
        # number comes again below.
        if label == own_next:
            is_quoted = (label in named and (is_within or not last)) or (
                (goes_on or label in named) and ahead[label] > 0
            )
        else:
            is_quoted = goes_on or label in named or is_within or ahead[own_next] > 0
        if not is_quoted:
            return position if last else start + 1
        last = label
    return limit


def _amended_articles(order: str) -> set[str]:
    """Return the articles that an instruction such as "Sửa đổi Điều 2 và Điều 5a" rewrites."""
    words = _HEADING.sub("", order, count=1) if _HEADING.match(order) else order
    return set(re.findall(r"\d+[a-zđ]?", " ".join(_NAMED.findall(words.lower()))))


def _label(text: str) -> str:
    return match[1] if (match := _HEADING.match(text)) else ""


def _begins_articles(paragraphs: Sequence[str], position: int) -> bool:
    lines = paragraphs[position : position + 5]
    if not lines or not (_label(lines[0]) or _DIVISION.match(lines[0])):
        return False
    if _OPENING.match(lines[0]) and (not _opens(lines[0]) or _closing(paragraphs, position)[1]):
        return False
    titles = takewhile(lambda text: not _label(text), lines)
    return any(map(_label, lines)) and not any(text.endswith((".", ";")) for text in titles)


def _next_instruction(paragraphs: Sequence[str], start: int) -> int:
    """Return the position at which the amending act's own text evidently resumes."""
    limit = min(start + LONGEST_UNMARKED, len(paragraphs))
    for position in range(start + 1, limit):
        text = paragraphs[position]
        is_order = (
            text.endswith("sau:") and _AMENDING.search(text) and _NAMED.search(text.lower(), 1)
        )
        if is_order or _AMENDING_ARTICLE.match(text):
            return position
        if _NEXT_ORDER.match(text) or _END_OF_ACT.match(text) or text == "CHỦ TỊCH":
            return position
        if _balance(text) < 0 or text.endswith("./."):
            return position + 1
    return limit


def _closing(paragraphs: Sequence[str], start: int) -> tuple[int, bool]:
    """Return how far a quotation can reach, and whether a mark closes it there."""
    for position in range(start + 1, len(paragraphs)):
        text = paragraphs[position]
        if _balance(text) < 0:
            return position + 1, True
        if _opens(text) or _END_OF_ACT.match(text):
            return position, False
    return len(paragraphs), False
