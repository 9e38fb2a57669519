"""Bold, italic and underlined words and merged cells, the same in PDF, DOCX and on the pages.

A run is some text with its look, a string of the letters "b", "i" and "u". A paragraph's inset is a
table or picture that is drawn in its place.
"""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import groupby
from typing import NamedTuple

from msgspec.structs import replace

from office.kit.fonts import clean_for_print
from office.text.official.document import Block, Paragraph, Runs, Style, Table
from office.text.official.texts import ARTICLE, pad_row, split_bold


class PlacedCell(NamedTuple):
    """A cell in one row. One that reaches down from above has no height and no words."""

    column: int
    width: int
    height: int
    runs: Runs
    open_below: bool = False

    @property
    def text(self) -> str:
        return "".join(words for words, _ in self.runs)


def display_block(block: Block) -> Block:
    """Return the block that is drawn: a paragraph's inset if it has one, or else itself."""
    return block.inset if isinstance(block, Paragraph) and block.inset else block


def implied_format(style: Style) -> str:
    return {Style.BODY: "", Style.BASIS: "i"}.get(style, "b")


def runs_of(paragraph: Paragraph) -> Runs:
    """Return a paragraph's runs of words with their formatting.

    An article's number is bold by default.
    """
    # A keyed paragraph must come back from Word as it went out.
    article = None if paragraph.key else ARTICLE.match(paragraph.text)
    bold = paragraph.bold or ((article[0],) if article else ())
    cut = split_bold(clean_for_print(paragraph.text), tuple(map(clean_for_print, bold)))
    return paragraph.runs or tuple((words, "b" * strong) for words, strong in cut)


def normalize_runs(paragraph: Paragraph) -> Paragraph:
    """Fit a paragraph's runs to its text, and drop them if style and bold phrases suffice."""
    if not paragraph.runs:
        return paragraph
    runs = refit_runs(paragraph.runs, paragraph.text, implied_format(paragraph.style))
    simple = replace(paragraph, runs=(), bold=tuple(value for value, look in runs if look == "b"))
    same = refit_runs(runs_of(simple), paragraph.text) == runs
    return simple if same else replace(paragraph, runs=runs, bold=())


def refit_runs(runs: Runs, text: str, implied: str = "") -> Runs:
    """Apply the formatting of `runs` to a text that may have changed.

    Return no runs if all of it is plain. `implied` is formatting that the style gives anyway. A
    space gets what its neighbours share, so the same words always give the same runs.
    """
    letters = (look.replace(implied, "") for words, look in runs for _ in "".join(words.split()))
    old = "".join(words for words, _ in runs).split()
    words = iter(
        _carry_formatting(old, [[next(letters) for _ in word] for word in old], text.split())
    )
    looks: list[str] = []
    word = next(words, [])
    for is_space, group in groupby(text, str.isspace):
        if is_space:
            both = "".join(value for value in "".join(looks[-1:]) if word and value in word[0])
            looks += [both for _ in group]
        else:
            looks, word = looks + word, next(words, [])
    cut = groupby(zip(text, looks, strict=True), lambda entry: entry[1])
    return (
        tuple(("".join(value for value, _ in part), look) for look, part in cut)
        if any(looks)
        else ()
    )


def _carry_formatting(
    old: Sequence[str], looks: list[list[str]], new: Sequence[str]
) -> Iterator[list[str]]:
    """Yield the formatting of each new word's letters.

    A retyped word is formatted like the one that it replaces.
    """
    if old == new or not any(map(any, looks)):
        yield from looks if old == new else ([""] * len(word) for word in new)
        return
    for _, old_start, old_end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        for at, word in enumerate(new[new_start:new_end], old_start):
            replaced = looks[min(at, old_end - 1)] if old_end > old_start else [""]
            yield (replaced + replaced[-1:] * len(word))[: len(word)]


def cells_of(table: Table) -> list[list[PlacedCell]]:
    """Return the rows as they are drawn, the heads first if there are any."""
    rows = [row for row in (table.heads, *table.rows) if row]
    count, special = max(map(len, rows), default=0), {cell[:2]: cell for cell in table.cells}
    below: dict[tuple[int, int], PlacedCell] = {}
    results: list[list[PlacedCell]] = []
    for at, row in enumerate(pad_row(entry, count) for entry in rows):
        results.append([])
        column = 0
        while column < count:
            _, _, width, height, runs = special.get((at, column), (0, 0, 1, 1, ()))
            width, height = max(1, min(width, count - column)), max(1, min(height, len(rows) - at))
            placed_cell = PlacedCell(
                column, width, height, runs or ((row[column], ""),), height > 1
            )
            results[-1].append(placed_cell := below.get((at, column), placed_cell))
            for down in range(1, placed_cell.height):
                below[at + down, column] = PlacedCell(column, width, 0, (), down < height - 1)
            column += placed_cell.width
    return results
