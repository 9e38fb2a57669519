"""The comparison as the table "dự thảo / tiếp thu / giải trình", for the page and as DOCX."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING

from hub.catalogue import text
from office.documents.compare.rules import Fate

if TYPE_CHECKING:
    from collections.abc import Container, Mapping, Sequence

    from office.documents.compare.clauses import Clause
    from office.documents.compare.rules import Line
    from office.kit.export import Marked


def label(language: str, clause: Clause) -> str:
    """Return where a clause is, as a lawyer cites it: `Điểm a khoản 2 Điều 3`."""
    if not clause.place.level:
        return text(language, "compare.on_page", page=clause.page).capitalize()
    numbers = clause.place._asdict().items()
    said = " ".join(text(language, f"compare.{k}", number=v) for k, v in reversed(numbers) if v)
    return said[0].upper() + said[1:]


def fate_told(language: str, line: Line) -> str:
    """Return what became of a clause, and the number it had if that is another."""
    said = text(language, f"compare.fate_{line.fate}")
    if line.old and line.new and line.old.place != line.new.place:
        return text(language, "compare.was", fate=said, place=label(language, line.old))
    return said


def stretches(lines: Sequence[Line], answered: Container[str]) -> list[tuple[bool, list[Line]]]:
    """Return the lines in runs, each with whether it can be folded away."""
    runs = groupby(lines, lambda line: line.fate is Fate.SAME and line.key not in answered)
    return [(folded, list(run)) for folded, run in runs]


def as_table(
    language: str,
    title: str,
    numbers: tuple[int, int],
    lines: Sequence[Line],
    answers: Mapping[str, str],
) -> bytes:
    """Return the DOCX of all that changed or was answered. For a child process."""
    from office.kit.export import Export, as_docx

    drafts = [text(language, "compare.draft", number=number) for number in numbers]
    headings = [text(language, "compare.place"), *drafts, text(language, "compare.response")]
    shown = (line for folded, run in stretches(lines, answers) if not folded for line in run)
    rows = [[*_cells(language, line), answers.get(line.key, "")] for line in shown]
    return as_docx(Export(text(language, "compare.table"), title, headings, rows))


def _cells(language: str, line: Line) -> list[str | Marked]:
    from office.kit.export import Marked

    places = (label(language, clause) for clause in (line.new, line.old) if clause)
    place = f"{next(places)}\n{fate_told(language, line)}"
    return [place, Marked(line.before, struck=True), Marked(line.after, struck=False)]
