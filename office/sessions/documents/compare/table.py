"""The comparison as the table "dự thảo / tiếp thu / giải trình", for the page and as DOCX.

Its columns are the old draft, the new one, and the office's response to comments.
"""

from collections.abc import Container, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from hub.catalogue import text
from office.kit.text import capfirst
from office.sessions.documents.compare.clauses import Clause
from office.sessions.documents.compare.rules import ClauseDiff, Fate

if TYPE_CHECKING:
    from office.kit.export import MarkedText

MOST_CELLS = 5  # that are named beside one clause


def label(language: str, clause: Clause) -> str:
    """Return where a clause is, as a lawyer cites it: `Điểm a khoản 2 Điều 3`."""
    if not clause.place.level:
        return text(language, "compare.on_page", page=clause.page).capitalize()
    numbers = clause.place._asdict().items()
    content = " ".join(text(language, f"compare.{k}", number=v) for k, v in reversed(numbers) if v)
    return capfirst(content)


def describe_fate(language: str, line: ClauseDiff) -> str:
    content = text(language, f"compare.fate_{line.fate}")
    if line.old and line.new and line.old.place != line.new.place:
        return text(language, "compare.was", fate=content, place=label(language, line.old))
    return content


def name_cells(language: str, line: ClauseDiff) -> list[str]:
    """Return the row and column of a clause's changed cells: `Dòng “Mầm non”, cột “Phường”`."""
    names = [
        text(language, "compare.cell", row=cell.row, column=cell.column)
        if cell.column
        else text(language, "compare.row", row=cell.row)
        for cell in line.cells
    ]
    names = list(dict.fromkeys(names))
    return [*names[:MOST_CELLS], "…"] if names[MOST_CELLS:] else names


def stretches(
    lines: Sequence[ClauseDiff], answered: Container[str]
) -> list[tuple[bool, list[ClauseDiff]]]:
    """Group the lines into runs, each with whether it can be folded: unchanged and unanswered."""
    runs = groupby(lines, lambda line: line.fate is Fate.SAME and line.key not in answered)
    return [(folded, list(run)) for folded, run in runs]


def as_table(
    language: str,
    title: str,
    numbers: tuple[int, int],
    lines: Sequence[ClauseDiff],
    answers: Mapping[str, str],
) -> bytes:
    """Return a DOCX table of the clauses that changed or were answered.

    Run it in a child process.
    """
    from office.kit.export import Export, as_docx

    drafts = [text(language, "compare.draft", number=number) for number in numbers]
    headings = [text(language, "compare.place"), *drafts, text(language, "compare.response")]
    shown = (line for folded, run in stretches(lines, answers) if not folded for line in run)
    rows = [[*_cells(language, line), answers.get(line.key, "")] for line in shown]
    return as_docx(Export(text(language, "compare.table"), title, headings, rows))


def _cells(language: str, line: ClauseDiff) -> list[str | MarkedText]:
    from office.kit.export import MarkedText

    places = (label(language, clause) for clause in (line.new, line.old) if clause)
    place = "\n".join([next(places), *name_cells(language, line), describe_fate(language, line)])
    return [place, MarkedText(line.before, struck=True), MarkedText(line.after, struck=False)]
