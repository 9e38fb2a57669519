"""Finds tables of contents, whose lines look like headings but only list them."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from office.kit.tabular.words import normalize_text

LONGEST_ENTRY = 400
MOST_LINES_BETWEEN = 4  # a title's further lines, or the other cells of a table's row
_LABEL = re.compile(r"\W*(?:bảng )?m[ụu]c l[ụu]c\b(?!.*[.;]$| ngân sách).{0,80}", re.IGNORECASE)
_ENTRY = re.compile(
    r"[-+•*| ]*(?:\d{1,3}\.?[ |]+)?(?P<unit>[đd]i[ềêe]u|chương|phần|(?:tiểu )?mục|phụ lục|mẫu)"
    r"(?: số| thứ)? ?(?:0*(?P<number>\d{1,4}[a-zđ]?|[ivxl]+|nhất|hai|ba)\b|(?<=lục)|(?<=lục ))",
    re.IGNORECASE,
)
_PAGE = re.compile(
    r"(?:(?P<leader>(?:[._·-] ?){3}|… ?)|(?<!điều)(?<!khoản)(?<!số)(?<!thứ)(?<!tháng) )"
    r"\(?(?:trang |tr\. ?)?\d{1,3}\)?[ |]*$",
    re.IGNORECASE,
)
_PAGE_CELL = re.compile(r"(?:trang )?\d{1,3}", re.IGNORECASE)
_HEADS = re.compile(r"(?:\W|s?tt|số|nội dung|tên|điều|mục|trang|1)+", re.IGNORECASE)
_PROSE = re.compile(r"Căn cứ |Số ?:|(?i:mục lục)|.*[.;:,][”\"]?$")


class _Entry(NamedTuple):
    """A line that begins as a heading does."""

    position: int
    name: tuple[str, str]  # ("dieu", "5a")
    words: str
    paged: bool
    dotted: bool


def contents_positions(paragraphs: Sequence[str]) -> set[int]:
    """Return the positions of all paragraphs in tables of contents, with their labels."""
    entries = [entry for at in range(len(paragraphs)) if (entry := _entry_at(paragraphs, at))]
    headings = _Headings(paragraphs, entries)
    found = {at for at, text in enumerate(paragraphs) if _LABEL.fullmatch(text)}
    for run in map(headings.trimmed, _runs(paragraphs, entries)):
        if not (run[1:] or any(entry.dotted for entry in run)):
            continue
        label = _label_above(paragraphs, run[0].position)
        if (run[1:] or label is not None) and headings.are_listed_by(
            run, labelled=label is not None
        ):
            start = _start(paragraphs, run[0]) if label is None else label
            found.update(range(start, _end(paragraphs, run[-1])))
    return found


def without_contents(paragraphs: Sequence[str]) -> list[str]:
    """Return the paragraphs that are not in a table of contents."""
    contents = contents_positions(paragraphs)
    return [text for at, text in enumerate(paragraphs) if at not in contents]


class _Headings:
    """Compares a run of entries with the headings elsewhere in the text."""

    def __init__(self, paragraphs: Sequence[str], entries: Sequence[_Entry]) -> None:
        self._named: dict[tuple[str, str], list[_Entry]] = defaultdict(list)
        for entry in entries:
            self._named[entry.name].append(entry)
        starts = [*(entry.position for entry in entries), len(paragraphs)]
        self._lengths = {at: sum(map(len, paragraphs[at:end])) for at, end in pairwise(starts)}

    def trimmed(self, run: list[_Entry]) -> list[_Entry]:
        """Drop from the end of a run the real headings that follow the table of contents."""
        paged = _most([entry.paged for entry in run[:3]])
        while run and not run[-1].paged and (paged or not self._others(run[-1])):
            if run[-1].name[0] == "dieu" and self._others(run[-1]):
                break
            run.pop()
        return run

    def are_listed_by(self, run: Sequence[_Entry], *, labelled: bool) -> bool:
        """Return whether a run of entries is a table of contents.

        It is if most have dotted leaders or recur with more text. Otherwise it needs two of three
        signs: a label above it, page numbers, and headings that recur.
        """
        paged = _most([entry.paged for entry in run])
        elsewhere = _most([self._recurs(entry, by_number=labelled) for entry in run])
        dotted = _most([entry.dotted for entry in run])
        repeated = _most([self._is_longer_elsewhere(entry) for entry in run[:-1]])
        return dotted or repeated or labelled + paged + elsewhere >= 2

    def _others(self, entry: _Entry) -> list[_Entry]:
        # A bound, so that a text which repeats one heading is still read quickly.
        return [other for other in self._named[entry.name][:20] if other is not entry]

    def _recurs(self, entry: _Entry, *, by_number: bool) -> bool:
        """Return whether an entry occurs again.

        Unless `by_number`, its first words must agree too, which tells it from an attachment's
        article.
        """
        start = [] if by_number else entry.words.split()[:2]
        return any(other.words.split()[: len(start)] == start for other in self._others(entry))

    def _is_longer_elsewhere(self, entry: _Entry) -> bool:
        """Return whether the same heading stands elsewhere with more text below it."""
        length = self._lengths[entry.position]
        return any(
            other.words.startswith(entry.words) and self._lengths[other.position] > length
            for other in self._others(entry)
            if not other.paged and (entry.words or entry.name[0] != "dieu" or not other.words)
        )


def _most(answers: Sequence[bool]) -> bool:
    return 2 * sum(answers) > len(answers)


def _entry_at(paragraphs: Sequence[str], position: int) -> _Entry | None:
    if not (match := _ENTRY.match(text := paragraphs[position])):
        return None
    rest = text[match.end() :]
    page = _PAGE.search(rest) if len(rest) <= LONGEST_ENTRY else None
    words = normalize_text(rest[: page.start() if page else LONGEST_ENTRY])
    below = paragraphs[position + 1 : position + (2 if words else 3)]
    paged = bool(page) or any(map(_PAGE_CELL.fullmatch, below))
    name = normalize_text(match["unit"]), (match["number"] or "").lower()
    return _Entry(position, name, words, paged, bool(page and page["leader"] and words))


def _runs(paragraphs: Sequence[str], entries: Sequence[_Entry]) -> Iterator[list[_Entry]]:
    """Yield entries that follow each other without text between them, and without repeating."""
    run: list[_Entry] = []
    names: set[tuple[str, str]] = set()
    for entry in entries:
        between = paragraphs[run[-1].position + 1 : entry.position] if run else []
        repeats = entry.name in names and entry.name[0] not in ("muc", "tieu muc")
        if repeats or not _is_padding(between):
            yield run
            run, names = [], set()
        run.append(entry)
        names.add(entry.name)
    yield run


def _is_padding(lines: Sequence[str]) -> bool:
    """Return whether lines can stand between two entries, as titles and cells do."""
    if any(len(text) > LONGEST_ENTRY or _PROSE.match(text) for text in lines):
        return False
    return sum(not _PAGE.search(text) for text in lines) <= MOST_LINES_BETWEEN


def _label_above(paragraphs: Sequence[str], position: int) -> int | None:
    """Return the position of the label "Mục lục" shortly above an entry, if there is one."""
    above = range(position - 1, max(-1, position - 3 * MOST_LINES_BETWEEN), -1)
    label = next((at for at in above if _LABEL.fullmatch(paragraphs[at])), None)
    between = [] if label is None else paragraphs[label + 1 : position]
    return label if _is_padding(between) and not any(map(_ENTRY.match, between)) else None


def _start(paragraphs: Sequence[str], first: _Entry) -> int:
    """Return the position of the column heads or dotted lines above the first entry."""
    start = first.position
    while start and (_HEADS.fullmatch(paragraphs[start - 1]) or _is_dotted(paragraphs[start - 1])):
        start -= 1
    return start


def _is_dotted(text: str) -> bool:
    page = _PAGE.search(text[-LONGEST_ENTRY:])
    return bool(page and page["leader"])


def _end(paragraphs: Sequence[str], last: _Entry) -> int:
    """Return the position after the last entry's other cells and the dotted lines below it."""
    end = last.position + 1
    for position in range(end, len(paragraphs)):
        text = paragraphs[position]
        if _PAGE_CELL.fullmatch(text) or _is_dotted(text):
            end = position + 1
        elif last.words or position > last.position + 1:
            break
    return end
