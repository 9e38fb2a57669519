"""Takes page numbers, headers and repeated table heads out of the text of pages."""

import re
from collections.abc import Sequence
from typing import NamedTuple

DRAFT_LABEL = re.compile(r"\(?dự thảo(?: lần(?: thứ)? \w+)?\)?", re.IGNORECASE)  # no change of law
RULE = re.compile(r"[_\-\u2013\u2014=* ]{3,}")  # typed in one file, drawn in the other
PAGE_NUMBER = re.compile(r"(?:Trang\s*)?-?\s*(\d{1,4})(?:\s*/\s*\d{1,4})?\s*-?")
SHORTEST_RUNNING = 20  # letters: what is shorter may be a table's cell
CELLS = 12  # of one row, at most


class Paragraph(NamedTuple):
    page: int
    text: str


def body_paragraphs(texts: Sequence[str]) -> list[Paragraph]:
    """Return the paragraphs of pages that have one on each line. Headers come last, on page 0."""
    pages, running = _body(texts)
    numbered = enumerate(_without_repeated_heads(pages), 1)
    return [Paragraph(number, line) for number, page in numbered for line in page] + running


def _body(texts: Sequence[str]) -> tuple[list[list[str]], list[Paragraph]]:
    pages = [_lines(text) for text in texts]
    running = running_lines(pages)
    pages = [[line for line in page if line not in running] for page in pages]
    on_top = any(page[:1] == [str(number)] for number, page in enumerate(pages, 1))
    bare = [_without_page_number(page, number, on_top) for number, page in enumerate(pages, 1)]
    return bare, [Paragraph(0, line) for line in running]


def _lines(page: str) -> list[str]:
    lines = (" ".join(line.split()) for line in page.splitlines() if line.strip())
    return [line for line in lines if not (DRAFT_LABEL.fullmatch(line) or RULE.fullmatch(line))]


def running_lines(pages: Sequence[list[str]]) -> list[str]:
    """Return the headers and footers: the lines at the edge of every page.

    Of three or more pages, the first need not have them.
    """
    edges = [
        {line for line in (*lines[:2], *lines[-2:]) if lines.count(line) == 1}
        for lines in (pages[1:] if pages[2:] else pages)
    ]
    everywhere = set.intersection(*edges) if edges[1:] else set()
    return sorted(line for line in everywhere if len(line) >= SHORTEST_RUNNING)


def _without_page_number(lines: list[str], number: int, on_top: bool) -> list[str]:
    """Return a page's lines without the page number at its top or bottom.

    `on_top` says that this document prints its page numbers at the top.
    """
    for edge, rest in ((lines[:1], lines[1:]), (lines[-1:], lines[:-1])):
        printed = PAGE_NUMBER.fullmatch("".join(edge))
        if printed and int(printed[1]) <= number:  # a higher one is a figure of a table
            return rest
    if on_top and lines and number > 1:  # it stood close enough to be read into the first line
        return [lines[0].removeprefix(f"{number} "), *lines[1:]]
    return lines


def _without_repeated_heads(pages: list[list[str]]) -> list[list[str]]:
    seen, kept = "\n", []
    for page in pages:
        cells = 0
        while cells < min(CELLS, len(page)) and _is_head(page[: cells + 1], seen):
            cells += 1
        kept.append(page[cells:] if cells > 1 else page)
        seen += "".join(f"{line}\n" for line in kept[-1])
    return kept


def _is_head(cells: list[str], seen: str) -> bool:
    return any(map(str.isalpha, cells[-1])) and "\n{}\n".format("\n".join(cells)) in seen
