"""Takes the layout out of two versions: the same words break elsewhere in another file.

Where one version may have been cut by a page or a narrow cell, the other is asked whether it
has those words in one piece. Only a repeated table head and page numbers are dropped.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from typing import NamedTuple

DRAFT_LABEL = re.compile(r"\(?dự thảo(?: lần(?: thứ)? \w+)?\)?", re.IGNORECASE)  # no change of law
_RULE = re.compile(r"[_\-\u2013\u2014=* ]{3,}")  # typed in one file, drawn in the other
_PAGE_NUMBER = re.compile(r"(?:Trang\s*)?-?\s*(\d{1,4})(?:\s*/\s*\d{1,4})?\s*-?")
SHORTEST_RUNNING = 20  # letters: what is shorter may be a table's cell
CELLS = 12  # of one row, at most
CONTEXT = 3  # words after a break that must agree


class Paragraph(NamedTuple):
    page: int
    text: str


def unbroken(old: Sequence[str], new: Sequence[str]) -> tuple[list[Paragraph], list[Paragraph]]:
    """Return the paragraphs of two versions whose pages have a paragraph a line.

    A header or footer comes once, at the end and on page 0.
    """
    (was, was_running), (now, now_running) = _body(old), _body(new)
    was, now = _whole_words(was, now), _whole_words(now, was)
    was, now = _without_repeated_heads(was), _without_repeated_heads(now)
    return [*_rejoined(was, now), *was_running], [*_rejoined(now, was), *now_running]


def _body(texts: Sequence[str]) -> tuple[list[list[str]], list[Paragraph]]:
    pages = [_lines(text) for text in texts]
    running = _running(pages)
    pages = [[line for line in page if line not in running] for page in pages]
    on_top = any(page[:1] == [str(number)] for number, page in enumerate(pages, 1))
    bare = [_unnumbered(page, number, on_top) for number, page in enumerate(pages, 1)]
    return bare, [Paragraph(0, line) for line in running]


def _lines(page: str) -> list[str]:
    lines = (" ".join(line.split()) for line in page.splitlines() if line.strip())
    return [line for line in lines if not (DRAFT_LABEL.fullmatch(line) or _RULE.fullmatch(line))]


def _running(pages: Sequence[list[str]]) -> list[str]:
    """Return the lines at the edge of every page. Of three or more, the first may go without."""
    edges = [
        {line for line in (*lines[:2], *lines[-2:]) if lines.count(line) == 1}
        for lines in (pages[1:] if pages[2:] else pages)
    ]
    everywhere = set.intersection(*edges) if edges[1:] else set()
    return sorted(line for line in everywhere if len(line) >= SHORTEST_RUNNING)


def _unnumbered(lines: list[str], number: int, on_top: bool) -> list[str]:
    for edge, rest in ((lines[:1], lines[1:]), (lines[-1:], lines[:-1])):
        printed = _PAGE_NUMBER.fullmatch("".join(edge))
        if printed and int(printed[1]) <= number:  # a higher one is a figure of a table
            return rest
    if on_top and lines and number > 1:  # it stood close enough to be read into the first line
        return [lines[0].removeprefix(f"{number} "), *lines[1:]]
    return lines


def _whole_words(pages: list[list[str]], other: list[list[str]]) -> list[list[str]]:
    """Mend a word that was too wide for its cell. Never a figure: 1 and 0 are not 10."""
    words = {line for page in other for line in page if line.isalpha()}
    known = {line for page in other for line in page}
    return [list(_mended(page, words, known)) for page in pages]


def _mended(lines: list[str], words: set[str], known: set[str]) -> Iterator[str]:
    at = 0
    while at < len(lines):
        ways = ((size, "".join(lines[at : at + size]).replace(" ", "")) for size in (1, 2))
        whole = (way for way in ways if way[1] in words and lines[at] not in known)
        size, line = next(whole, (1, lines[at]))
        yield line
        at += size


def _without_repeated_heads(pages: list[list[str]]) -> list[list[str]]:
    """Drop the head of a table where it is printed again on a new page."""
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


def _rejoined(pages: list[list[str]], other: list[list[str]]) -> list[Paragraph]:
    """Give each paragraph its rest. At the top of a page that may be any cell of the last row."""
    theirs = sorted(f"{line} " for page in other for line in page)
    found: list[Paragraph] = []
    for number, page in enumerate(pages, 1):
        for line in page:
            reach = CELLS if found and found[-1].page < number else 1
            near = range(len(found))[: -reach - 1 : -1]
            at = next((at for at in near if _goes_on_with(found[at].text, line, theirs)), None)
            if at is None:
                found.append(Paragraph(number, line))
            else:
                found[at] = found[at]._replace(text=f"{found[at].text} {line}")
    return found


def _goes_on_with(begun: str, rest: str, theirs: list[str]) -> bool:
    beginning = " ".join([begun, *rest.split()[:CONTEXT], ""])
    at = bisect_left(theirs, beginning)
    return at < len(theirs) and theirs[at].startswith(beginning)
