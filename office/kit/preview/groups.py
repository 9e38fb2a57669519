"""Groups imported rows as ready, needing review or skipped."""

from collections import defaultdict
from collections.abc import Iterable

from msgspec import Struct

from office.kit.tabular.problems import Problem, Severity
from office.kit.tabular.review import SKIP, Question, Review, SeenColumn, SeenRow, SeenTable

MAX_INDIVIDUAL_WARNINGS = 3  # more of one kind are shown as a group


class ReviewItem(Struct):
    row: SeenRow | None
    problems: list[Problem] = []
    questions: list[Question] = []

    @property
    def errors(self) -> list[Problem]:
        return [problem for problem in self.problems if problem.severity is Severity.ERROR]

    @property
    def fields(self) -> list[str]:
        """The affected fields, without duplicates."""
        names = [item.field for item in self.problems] + [item.field for item in self.questions]
        return list(dict.fromkeys(filter(None, names)))


class LeftOut(Struct, frozen=True):
    tables: list[SeenTable]
    columns: list[tuple[SeenTable, SeenColumn]]
    rows: list[SeenRow]

    def __len__(self) -> int:
        return len(self.tables) + len(self.columns) + len(self.rows)


class RowGroups(Struct, frozen=True):
    """The rows that are `ready`, that need a `look`, and that are `left` out.

    `warnings` and `notes` hold the problems that are not shown beside a row, grouped by their key.
    """

    ready: list[SeenRow]
    look: list[ReviewItem]
    left: LeftOut
    warnings: list[list[Problem]]
    notes: list[list[Problem]]


def group_rows(review: Review, problems: Iterable[Problem]) -> RowGroups:
    """Sort rows, questions and problems; errors come first, then questions."""
    groups = group_problems(problems)
    single = [problem for group in groups if _is_listed_individually(group) for problem in group]
    rest = [group for group in groups if not _is_listed_individually(group)]
    rows = {row.id: row for row in review.rows}
    items: dict[object, ReviewItem] = {}

    def item_for(row_id: str) -> ReviewItem:
        return items.setdefault(
            row_id if row_id in rows else object(), ReviewItem(rows.get(row_id))
        )

    for question in review.questions:
        item_for(question.at).questions.append(question)
    for problem in single:
        item_for(problem.at).problems.append(problem)
    return RowGroups(
        ready=[row for row in review.rows if not row.why and row.id not in items],
        look=sorted(items.values(), key=lambda review_item: not review_item.errors),
        left=left_out(review),
        warnings=[group for group in rest if group[0].severity is Severity.WARNING],
        notes=[group for group in rest if group[0].severity is Severity.NOTE],
    )


def left_out(review: Review) -> LeftOut:
    read = [table for table in review.tables if table.table != SKIP]
    return LeftOut(
        tables=[table for table in review.tables if table.table == SKIP],
        columns=[
            (table, column) for table in read for column in table.columns if column.field == SKIP
        ],
        rows=[row for row in review.rows if row.why],
    )


def group_problems(problems: Iterable[Problem]) -> list[list[Problem]]:
    groups = defaultdict(list)
    for problem in problems:
        groups[problem.key].append(problem)
    return list(groups.values())


def _is_listed_individually(group: list[Problem]) -> bool:
    """Return whether a group's problems are shown beside their rows: errors and rare warnings."""
    severity = group[0].severity
    return severity is Severity.ERROR or (
        severity is Severity.WARNING and len(group) <= MAX_INDIVIDUAL_WARNINGS
    )
