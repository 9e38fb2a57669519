"""Converts between a paper's plain text, with a paragraph on each line, and its blocks.

Headings and other styles are inferred from the wording.
"""

import re
from collections.abc import Iterable
from itertools import groupby, pairwise

from office.kit.tabular.words import normalize_text, split_marker
from office.text.official.addressees import SALUTATION, join_addressees
from office.text.official.document import Block, Paragraph, Style, Table
from office.text.official.texts import ARTICLE

CELLS = " | "
# A single line heads a table without rows, unless it is a sentence that happens to have a bar.
_HEADS = re.compile(r"(S?TT |[^|]+\|[^|]+)\|.*[^.,;:?!]")
_PART = re.compile(r"[IVX]{1,5}[.)]\s")
_CLAUSE = re.compile(r"\d{1,2}\.\s")
_ENACTS = ("QUYẾT NGHỊ:", "QUYẾT ĐỊNH:")
_GROUNDS = ("Căn cứ ", "Xét ", "Theo đề nghị ", "Thực hiện ")
_ASKING = re.compile(r"((cac|mot so|de xuat( va)?) )?(kien nghi|yeu cau|de nghi)\b")
LONGEST_HEADING = 120


def blocks_of(words: str) -> tuple[Block, ...]:
    """Return the paragraphs of a text. Neighbouring lines with `|` between cells are a table."""
    blocks: list[Block] = []
    lines = list(filter(None, words.splitlines()))
    preamble = lines[: next((at for at, line in enumerate(lines) if line in _ENACTS), 0)]
    for has_cells, group in groupby(pairwise([*lines, ""]), lambda pair: "|" in pair[0]):
        run = list(group)
        if has_cells and (run[1:] or _HEADS.fullmatch(run[0][0])):
            heads, *rows = (tuple(map(str.strip, line.split("|"))) for line, _ in run)
            blocks.append(Table(heads, tuple(rows)))
        else:
            blocks += (_paragraph(line, following, preamble) for line, following in run)
    return tuple(join_addressees(blocks))


def words_of(blocks: Iterable[Block]) -> str:
    """Return blocks as plain text, a line for each paragraph or row. Pictures are left out."""
    lines = []
    for block in blocks:
        if isinstance(block, Table):
            rows = filter(None, (block.heads, *block.rows))
            lines += [CELLS.join(" ".join(value.split()) for value in row) for row in rows]
        elif isinstance(block, Paragraph):
            lines.append(block.text)
    return "\n".join(filter(None, lines))


def demands_in(words: str) -> str:
    """Return the parts of a conclusion that recommend or demand, or all if it has none."""
    results, asking = [], False
    for line in filter(None, words.splitlines()):
        if _is_part(line):
            asking = bool(_ASKING.match(normalize_text(split_marker(line)[1])))
        elif asking:
            results.append(line)
    return "\n".join(results) or words


def _paragraph(line: str, following: str, preamble: list[str]) -> Paragraph:
    if line in _ENACTS or line.startswith(SALUTATION):
        return Paragraph(line, Style.CENTRED)
    if _is_part(line):
        return Paragraph(line, Style.PART)
    if _is_title(line, following):
        return Paragraph(line, Style.HEADING)
    if article := ARTICLE.match(line):
        return Paragraph(line, bold=(article[0],))
    is_ground = line.startswith(_GROUNDS if line in preamble else _GROUNDS[0])
    return Paragraph(line, Style.BASIS if is_ground and not line.endswith(":") else Style.BODY)


def _is_part(line: str) -> bool:
    is_short = len(line) <= LONGEST_HEADING and line not in _ENACTS
    return is_short and (bool(_PART.match(line)) or line.isupper())


def _is_title(line: str, following: str) -> bool:
    mark = ARTICLE if ARTICLE.match(line) else _CLAUSE
    if not mark.match(line) or len(line) > LONGEST_HEADING or line[-1] in ".,;:?!":
        return False
    return bool(following) and not (mark.match(following) or _is_part(following))
