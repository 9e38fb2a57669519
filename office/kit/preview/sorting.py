"""What was read, in three piles: ready, to be looked at, left out."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from msgspec import Struct

from office.kit.tables.problems import Problem, Severity
from office.kit.tables.review import SKIP, Question, SeenColumn, SeenRow, SeenTable

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.kit.tables.review import Review

FEW = 3  # more warnings of one kind are said once


class Matter(Struct):
    """What is wrong with or unsure about one row, or about something that is no row."""

    row: SeenRow | None
    problems: list[Problem] = []
    questions: list[Question] = []

    @property
    def errors(self) -> list[Problem]:
        return [one for one in self.problems if one.severity is Severity.ERROR]

    @property
    def fields(self) -> list[str]:
        """The fields that it is about, each once."""
        named = [one.field for one in self.problems] + [one.field for one in self.questions]
        return list(dict.fromkeys(filter(None, named)))


class LeftOut(Struct, frozen=True):
    """All that holds something and was not read."""

    tables: list[SeenTable]
    columns: list[tuple[SeenTable, SeenColumn]]
    rows: list[SeenRow]

    def __len__(self) -> int:
        return len(self.tables) + len(self.columns) + len(self.rows)


class Piles(Struct, frozen=True):
    """`warnings` and `notes` are the problems that stand beside no row, like with like."""

    ready: list[SeenRow]
    look: list[Matter]
    left: LeftOut
    warnings: list[list[Problem]]
    notes: list[list[Problem]]


def piles_of(review: Review, problems: Iterable[Problem]) -> Piles:
    """Sort rows, questions and problems; errors come first, then questions."""
    groups = alike(problems)
    single = [one for group in groups if _told_singly(group) for one in group]
    rest = [group for group in groups if not _told_singly(group)]
    rows = {row.id: row for row in review.rows}
    matters: dict[object, Matter] = {}

    def matter(at: str) -> Matter:
        return matters.setdefault(at if at in rows else object(), Matter(rows.get(at)))

    for question in review.questions:
        matter(question.at).questions.append(question)
    for problem in single:
        matter(problem.at).problems.append(problem)
    return Piles(
        ready=[row for row in review.rows if not row.why and row.id not in matters],
        look=sorted(matters.values(), key=lambda one: not one.errors),
        left=left_out(review),
        warnings=[group for group in rest if group[0].severity is Severity.WARNING],
        notes=[group for group in rest if group[0].severity is Severity.NOTE],
    )


def left_out(review: Review) -> LeftOut:
    """Return the tables, the columns of the other tables, and the rows that were not read."""
    read = [table for table in review.tables if table.table != SKIP]
    return LeftOut(
        tables=[table for table in review.tables if table.table == SKIP],
        columns=[(table, one) for table in read for one in table.columns if one.field == SKIP],
        rows=[row for row in review.rows if row.why],
    )


def alike(problems: Iterable[Problem]) -> list[list[Problem]]:
    """Return the problems by their kinds."""
    groups = defaultdict(list)
    for problem in problems:
        groups[problem.key].append(problem)
    return list(groups.values())


def _told_singly(group: list[Problem]) -> bool:
    severity = group[0].severity
    return severity is Severity.ERROR or (severity is Severity.WARNING and len(group) <= FEW)
