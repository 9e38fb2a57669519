"""Reads the title above a draft's body and the recipients below it."""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile, zip_longest

from msgspec import Struct

from office.decisions.record.resolutions.text.fragments import tidy
from office.kit.formats import parse_list
from office.kit.text import capfirst
from office.papers.outgoing.recipients import MOST_RECIPIENTS
from office.sessions.documents.compare.breaks import DRAFT_LABEL
from office.text.official.document import Block, Paragraph, Table

MOST_TITLE_LINES = 12
_KIND = re.compile(r"(?i:\(?dự thảo\)? )?(?:NGHỊ QUYẾT\b(?! (?i:số))|(?i:nghị quyết)$):? ?(.*)")
_BODY = re.compile(r"Căn cứ |QUYẾT NGHỊ\b|Điều 1\s*[.:]|Xét (?i:tờ|đề|báo)|Sau khi |Theo đề nghị ")
_COUNCIL = re.compile(r"(THƯỜNG TRỰC )?(HỘI ĐỒNG NHÂN DÂN|HĐND)|KH(ÓA|OÁ) [IVXL\d….]|KỲ HỌP THỨ")
_YEAR_NUMBER = re.compile(r"\bSố\b[^/]{0,20}/ ?20[\d.…]{1,4} ?/ ?NQ")
_DRAFT_NOTE = re.compile(r"\(dự thảo[^()]*\)", re.IGNORECASE)
_RECIPIENTS = re.compile(r"\W*nơi nhận ?(?::|$)(.*)", re.IGNORECASE)
_SIGNATURE = re.compile(
    r"\b(?:TM|KT)\. .*|(?:PHÓ )?CHỦ (?:TỊCH|TỌA|TOẠ)(?: KỲ HỌP)?|\((?i:đã ký|chữ ký|ký)\b[^()]*\)"
)
_ANNEX = re.compile(r"(?i:phụ lục|biểu số)\b|QUY (ĐỊNH|CHẾ)|DANH (MỤC|SÁCH)|CỘNG H")
_FILE_COPY = re.compile(r"\W*Lưu(?: ?:| VT| VP| hồ sơ|\W*$)", re.IGNORECASE)
_BULLETS = "-–—+•*\uf02d\uf0b7"


class Details(Struct, frozen=True):
    """A draft's title and recipients. Each is empty if the draft has none."""

    title: str = ""
    recipients: list[str] = []
    numbered_by_year: bool = False  # "Số: …/2026/NQ-HĐND", as only a normative resolution is


def details_in(blocks: Sequence[Block]) -> Details:
    lines = [tidy(line) for block in blocks for text in _texts(block) for line in text.splitlines()]
    lines = [line for line in lines if any(map(str.isalnum, line))]
    head = takewhile(lambda line: not (_KIND.match(line) or _BODY.match(line)), lines)
    return Details(_title(lines), _recipients(lines), any(map(_YEAR_NUMBER.search, head)))


def _texts(block: Block) -> Iterator[str]:
    """Yield a block's texts. A table, as in a letterhead or signature, is read by columns."""
    if isinstance(block, Table):
        for column in zip_longest(block.heads, *block.rows, fillvalue=""):
            yield from column
    elif isinstance(block, Paragraph):
        yield block.text


def _title(lines: Sequence[str]) -> str:
    """Return the title that follows the line "NGHỊ QUYẾT", or nothing."""
    for at, line in enumerate(lines, 1):
        if _BODY.match(line):
            break
        if kind := _KIND.match(line):
            title = _joined_title([kind[1], *lines[at : at + MOST_TITLE_LINES]])
            return capfirst(title)
    return ""


def _joined_title(lines: Sequence[str]) -> str:
    """Join lines into a title, up to the council's name, the body or a full stop."""
    title = ""
    for line in lines:
        council = _COUNCIL.match(line) and not title.endswith(("CỦA", "ĐẠI BIỂU"))
        if council or _BODY.match(line) or title.endswith("."):
            break
        if not DRAFT_LABEL.fullmatch(line):
            title = tidy(f"{title} {_DRAFT_NOTE.sub('', line)}")
    return title.strip("_-–—. ")


def _recipients(lines: Sequence[str]) -> list[str]:
    """Return the names listed after "Nơi nhận:".

    An article or a form in an annex may say that too, so the list with the file copy counts, or
    else the last one before the annexes.
    """
    lists: list[list[str]] = []
    for at, line in enumerate(lines, 1):
        if lists and _ANNEX.match(line):
            break
        if label := _RECIPIENTS.match(line):
            lists.append(_entries([label[1], *lines[at : at + 3 * MOST_RECIPIENTS]]))
            if any(map(_FILE_COPY.match, lists[-1])):
                break
    names = (
        parse_list(value.lstrip(_BULLETS).removesuffix("./.") for value in lists[-1])
        if lists
        else []
    )
    return [name for name in names if any(map(str.isalpha, name))][:MOST_RECIPIENTS]


def _entries(lines: Sequence[str]) -> list[str]:
    """Return the entries of a list of recipients, with wrapped lines joined.

    The signature, which may stand between them in a PDF, is skipped.
    """
    entries: list[str] = []
    signed = False
    for line in lines:
        if _ANNEX.match(line) or _RECIPIENTS.match(line):
            break
        bare = _SIGNATURE.sub("", line).strip()
        signed = signed or bool(entries and not bare)
        for part in filter(None, re.split(rf"(?<=[;.,]) (?=[{_BULLETS}])", bare)):
            last = entries[-1] if entries else ""
            bulleted = last.startswith(tuple(_BULLETS))
            if part[0] not in _BULLETS and (_FILE_COPY.match(last) or (signed and not bulleted)):
                return entries
            if part[0] in _BULLETS or not bulleted:
                entries.append(part)
            elif part.endswith(";") or not (signed or last.endswith((";", "."))):
                entries[-1] += f" {part}"
    return entries
