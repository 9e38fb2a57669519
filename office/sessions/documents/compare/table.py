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


def describe_fate(language: str, diff: ClauseDiff) -> str:
    content = text(language, f"compare.fate_{diff.fate}")
    if diff.old and diff.new and diff.old.place != diff.new.place:
        return text(language, "compare.was", fate=content, place=label(language, diff.old))
    return content


def name_cells(language: str, diff: ClauseDiff) -> list[str]:
    """Return the row and column of a clause's changed cells: `Dòng “Mầm non”, cột “Phường”`."""
    names = [
        text(language, "compare.cell", row=cell.row, column=cell.column)
        if cell.column
        else text(language, "compare.row", row=cell.row)
        for cell in diff.cells
    ]
    names = list(dict.fromkeys(names))
    return [*names[:MOST_CELLS], "…"] if names[MOST_CELLS:] else names


def stretches(
    diffs: Sequence[ClauseDiff], answered: Container[str]
) -> list[tuple[bool, list[ClauseDiff]]]:
    """Group the clauses into runs, each with whether it can be folded: unchanged and unanswered."""
    runs = groupby(diffs, lambda diff: diff.fate is Fate.SAME and diff.key not in answered)
    return [(folded, list(run)) for folded, run in runs]


def as_table(
    language: str,
    title: str,
    numbers: tuple[int, int],
    diffs: Sequence[ClauseDiff],
    answers: Mapping[str, str],
) -> bytes:
    """Return a DOCX table of the clauses that changed or were answered.

    Run it in a child process.
    """
    from office.kit.export import Export, as_docx

    drafts = [text(language, "compare.draft", number=number) for number in numbers]
    headings = [text(language, "compare.place"), *drafts, text(language, "compare.response")]
    shown = (diff for folded, run in stretches(diffs, answers) if not folded for diff in run)
    rows = [[*_cells(language, diff), answers.get(diff.key, "")] for diff in shown]
    return as_docx(Export(text(language, "compare.table"), title, headings, rows))


def _cells(language: str, diff: ClauseDiff) -> list[str | MarkedText]:
    from office.kit.export import MarkedText

    places = (label(language, clause) for clause in (diff.new, diff.old) if clause)
    place = "\n".join([next(places), *name_cells(language, diff), describe_fate(language, diff)])
    return [place, MarkedText(diff.before, struck=True), MarkedText(diff.after, struck=False)]
