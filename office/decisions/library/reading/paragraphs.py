"""Turns plain text, Markdown or the lines of a scan into clean paragraphs."""

import html
import re
from collections.abc import Iterator, Sequence
from itertools import chain, pairwise

from office.decisions.record.resolutions.text.fragments import mark_in, tidy
from office.sessions.documents.compare.breaks import PAGE_NUMBER, RULE

LONGEST_WRAPPED_LINE = 200
_CHARACTERS = str.maketrans("Ðð\uf02d\uf0b7", "Đđ--", "\xad\u200b\u200c\u200d\u2060\ufeff")
_BLOCK_TAG = re.compile(r"</?(?:jsontable|p|div|table|tr|h[1-6])\b[^<>]{0,300}>")
_SPACE_TAG = re.compile(r"</?(?:br|td|th|tbody|thead)\b[^<>]{0,300}>|<!--[^<>]{0,300}-->")
_INLINE_MARKUP = re.compile(
    r"</?(?:[biua]|em|strong|span|su[bp])(?: \w+=[^<>]{0,300})?>|\\(?=[.()\[\]_*+-]|$)|\*{2,}"
    r"|^\*|\*$|(?<=[ (“\"])\*(?=[^ )])|(?<=[^ (])\*(?!\w)|^> (?=\D)"
    r"|(?<!\w)__?(?=[^\W_]|\()|(?<=[^ _])__?(?!\w)"
)
_LINK = re.compile(r"!?\[([^\[\]]{0,300})\]\([^() ]{1,500}\)")
_HEADING = re.compile(r"#{1,6} ")
_TABLE_RULE = re.compile(r"[|:\- ]+")
# Recognition loses marks, and typists leave out the stop or put a dash.
_ARTICLE = re.compile(
    r"[ĐD](?i:i[eêềếểèé]u) ?0{0,2}(\d{1,4}(?:[a-zđ]| ?[a-zđA-ZĐ](?= ?[.:]|$| [-–]))?)"
    r"(?:( ?[.:](?!\d{1,2}\b(?!%))(?: ?[-–](?= )|-)?| [-–—] | ?(?:[-–—)]|/\.?)(?! ?\d))"
    r"|$| |(?=[A-ZĐ][^\W\dA-Z]))"
)
_FOOTNOTE = re.compile(r"^(Điều \d{1,4}[a-zđ]?) ?(\[\d{1,3}\])\.")  # of a consolidated text
_CITED_ACT = re.compile(
    r"(?:(?:nghị quyết|nghị định|quyết định|thông tư)(?! này (?:có|đã|được|thay))|(?:bộ )?luật"
    r"|hiến pháp|pháp lệnh|của|khoản|và|chương|phụ lục|quy (?:định|chế) (?:này|ban hành|kèm))\b",
    re.IGNORECASE,
)
_CITED_AFTER_DASH = re.compile(r"của |và |[,;.]|Điều \d|(?:Nghị quyết|Nghị định) số|Luật ")
_BARE_LABEL = re.compile(r"Số ?:|(?:Điều )?\d+[.:]")
_USUAL_HEADING = re.compile(
    r"(?:Điều )?\d+[.:] (?:Phạm vi điều chỉnh(?:(?:,| và) đối tượng áp dụng)?|Đối tượng áp dụng"
    r"|(?:Hiệu lực|Điều khoản|Trách nhiệm) thi hành|Tổ chức thực hiện)"
)
_ITEM = re.compile(r"[“\"]?(?:[-+•–] ?|\d{1,2}(?:\.\d{1,2})*[.)/] |[a-zđ]\d?[.)/] |[IVX]+[.-] )")
_OWN_LINE = re.compile(
    r"(?:NGHỊ QUYẾT|QUYẾT ĐỊNH|QUYẾT NGHỊ|NGHỊ ĐỊNH|THÔNG TƯ) ?:?"
    r"|(?i:chương|phụ lục(?: số)?) [IVXL\d]+|PHỤ LỤC|\(?(?i:dự thảo)\)?|(?i:mục lục)"
    r"|.*(?:\.\.\.|…) ?\d{1,3}"  # a line of the contents
)
_NEW_PARAGRAPH = re.compile(
    r"Căn cứ\b|Số ?:|Nơi nhận|CỘNG H[ÒO]|Độc lập|(?:TM|KT)\. |\((?i:ban hành|kèm theo)"
    r"|BỘ TRƯỞNG|THỦ TƯỚNG|CHỦ TỊCH|QUỐC HỘI$|CHÍNH PHỦ$"
    r"|(?:HỘI ĐỒNG|ỦY BAN|UỶ BAN)(?: NHÂN| ?$)|[^,\d]{2,30}, ngày \d+ tháng \d+ năm \d{4}$"
)
_UNFINISHED = re.compile(
    r"\b(?:tại|của|và|theo|các|số|ở|với|do|bởi|khoản(?: \d+)?|điều|điểm|bỏ|ĐẠI BIỂU|TP\.)$",
    re.IGNORECASE,
)
_SENTENCE_END = re.compile(r"[.;:!?][”\")]?$")


def paragraphs_of(text: str) -> list[str]:
    """Split a text into paragraphs, removing markup and joining wrapped lines.

    A table's row is one paragraph that begins with a bar. Articles begin with `Điều 1.`.
    """
    text = _SPACE_TAG.sub(" ", _BLOCK_TAG.sub("\n\n", text))
    text = re.sub(r"&#?\w{2,7};", lambda entity: html.unescape(entity[0]), text)
    text = "\n".join(_clean_lines(re.sub(r"\xad\r?\n", "", text).translate(_CHARACTERS)))
    lines = list(_join_rows(re.sub(r"(?m)^Điều\n(?=\d)", "Điều ", text).split("\n")))
    wrapped = _is_wrapped(lines)
    paragraphs: list[list[str]] = []
    after_blank = False
    for line in lines:
        if line and paragraphs and _continues(paragraphs[-1], line, wrapped and not after_blank):
            paragraphs[-1].append(line)
        elif line:
            paragraphs.append([line])
        after_blank = not line
    return [standard_heading(" ".join(paragraph)) for paragraph in paragraphs]


def standard_heading(text: str) -> str:
    """Write an article's heading as `Điều 3. …`. "Điều 3 của Luật …" is no heading."""
    line = _FOOTNOTE.sub(r"\1.\2", text) if "[" in text[:12] else text
    if not (match := _ARTICLE.match(line)):
        return text
    rest = line[match.end() :].strip()
    is_citation = match[2] and match[2].strip() in "-–—)" and _CITED_AFTER_DASH.match(rest)
    if (
        (match[2] and not is_citation)
        or not rest
        or (rest[0].isupper() and not _CITED_ACT.match(rest))
    ):
        return f"Điều {match[1].replace(' ', '').lower()}. {rest}".strip()
    return text


def _clean_lines(text: str) -> Iterator[str]:
    """Yield a text's lines without markup, rules and page numbers."""
    pages = [page.strip().splitlines() for page in text.split("\f")]
    for raw in chain.from_iterable(map(_without_page_number, pages) if pages[1:] else pages):
        line = " ".join(_INLINE_MARKUP.sub("", _LINK.sub(r"\1", tidy(raw))).split())
        if heading := _HEADING.match(line):
            yield from ("", standard_heading(line[heading.end() :].rstrip("# ")), "")
        else:
            yield "" if RULE.fullmatch(line) or line.startswith("```") else line


def _without_page_number(lines: list[str]) -> list[str]:
    """Return a page's lines without a page number at its top, or else at its bottom."""
    if lines and PAGE_NUMBER.fullmatch(tidy(lines[0])):
        return lines[1:]
    return lines[:-1] if lines and PAGE_NUMBER.fullmatch(tidy(lines[-1])) else lines


def _join_rows(lines: Sequence[str]) -> Iterator[str]:
    """Yield the lines, with each row of a table joined into one.

    Converters write a row on one line, or each bar on a line of its own, two between rows.
    """
    last_bar = max((at for at, line in enumerate(lines) if line == "|"), default=-1)
    row: list[str] = []
    for position, (line, following) in enumerate(pairwise([*lines, ""])):
        if row or (line == "|" and following and position < last_bar):
            row.append(line)
            ends = line.endswith("|") and following in ("", "|")
            if len(row) > 1 and (ends or position >= last_bar):
                yield from _row(row)
                row = []
        elif line.startswith("|"):
            yield from _row([line])
        else:
            yield line


def _row(lines: Sequence[str]) -> Iterator[str]:
    """Yield a table's row as one line.

    A table that only lays out a letterhead, a signature or the articles is read as text.
    """
    text = " ".join(filter(None, lines))
    if re.search(r"CỘNG H[ÒO]|^\| ?(?:Luật s|S)ố ?:|Nơi nhận", text) or any(
        mark_in(line)[0] == 1 for line in lines
    ):
        yield from map(str.strip, "\n".join(lines).replace("|", "\n\n").split("\n"))
    elif not _TABLE_RULE.fullmatch(text):
        yield text


def _is_wrapped(lines: Sequence[str]) -> bool:
    """Return whether lines end at the page's margin, rather than with their paragraphs."""
    cut = sum(
        bool(above) and line[:1].islower() and not _ITEM.match(line)
        for above, line in pairwise(lines)
    )
    return cut > sum(len(line) > LONGEST_WRAPPED_LINE and line[0] != "|" for line in lines)


def _continues(paragraph: Sequence[str], line: str, wrapped: bool) -> bool:
    """Return whether a line continues the paragraph above it.

    Unless lines are `wrapped`, only the evident rest of a sentence joins the line above.
    """
    above = paragraph[-1]
    if "|" in (above[0], line[0]):
        return False
    ended = bool(_SENTENCE_END.search(above[-2:]))
    if mark_in(standard_heading(line))[0] == 1:
        return _cites_article(above, line) if wrapped else above.endswith((" tại", " của"))
    unfinished = bool(_UNFINISHED.search(above[-12:]))
    if _ITEM.match(f"{line} "):
        dash_in_title = line[0] in "-–" and above.isupper() and line.isupper()
        return wrapped and (unfinished or dash_in_title)
    if line[0].islower() or line[0] in ",;.)":
        return wrapped or not ended
    if not wrapped:
        return above.endswith((" tại", " của", " và", " theo", "quyết số", "định số"))
    start = " ".join(paragraph[:4])
    if unfinished or _BARE_LABEL.fullmatch(start):
        return True
    complete = ended or _OWN_LINE.fullmatch(start) or _USUAL_HEADING.fullmatch(start)
    return not (complete or _NEW_PARAGRAPH.match(line) or _OWN_LINE.fullmatch(line))


def _cites_article(above: str, line: str) -> bool:
    """Return whether a line that looks like a heading only ends a citation.

    An example is "… tại khoản 2" followed by "Điều 3.".
    """
    if re.search(r"\b(?:tại|của|và|[Kk]hoản \d+,?)$", above[-12:]):
        return True
    return not mark_in(line)[0] and bool(_UNFINISHED.search(above[-12:]))
