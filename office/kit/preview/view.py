"""The state of an import's preview page: its tab, its rows and the row being edited."""

from collections.abc import Mapping, Sequence
from itertools import groupby
from math import ceil
from urllib.parse import urlencode

from office.kit.preview.groups import ReviewItem, group_rows
from office.kit.preview.rules import MAX_CELL_LENGTH, Labels, parse_action, reused_signatures
from office.kit.tabular.messages import format_location, format_problem, format_severity
from office.kit.tabular.problems import Problem, Severity
from office.kit.tabular.review import Decisions, Review, SeenRow

TABS = ("ready", "look", "left", "columns")
PAGE = 50


class View:
    """Context for the macros of `preview/parts.html`. `where` holds the page's query parameters."""

    longest = MAX_CELL_LENGTH
    most = PAGE
    place = staticmethod(format_location)
    sentence = staticmethod(format_problem)
    severity = staticmethod(format_severity)

    def __init__(
        self,
        review: Review,
        problems: Sequence[Problem],
        decisions: Decisions,
        labels: Labels,
        where: Mapping[str, str],
    ) -> None:
        self.review = review
        self.decisions = decisions
        self.labels = labels
        self.piles = group_rows(review, problems)
        self.errors = sum(problem.severity is Severity.ERROR for problem in problems)
        self.remembered = bool(reused_signatures(review))
        self.rows = {row.id: row for row in review.rows}
        self.open = self.rows.get(where.get("edit", ""))
        first = "look" if self.piles.look or self.piles.warnings else "ready"
        self.tab = where["tab"] if where.get("tab") in TABS else first
        self.ready = [row for row in self.piles.ready if row.table not in labels.fixed]
        tab_rows = {"ready": self.ready, "left": self.piles.left.rows}.get(self.tab, [])
        self.pages = range(1, ceil(len(tab_rows) / PAGE) + 1)
        self.page = next((page for page in self.pages if str(page) == where.get("page")), 1)
        self.listed = tab_rows[(self.page - 1) * PAGE : self.page * PAGE]

    def matters(self) -> list[ReviewItem]:
        """Return the items to review: one page of problems, and every question.

        No question may be accepted unseen.
        """
        return [
            matter
            for index, matter in enumerate(self.piles.look)
            if index < PAGE or matter.questions
        ]

    def tables(self) -> list[tuple[list[str], list[SeenRow]]]:
        runs = [list(run) for _, run in groupby(self.listed, lambda row: (row.table, row.sheet))]
        return [(self._filled(rows), rows) for rows in runs]

    def fields(self, row: SeenRow) -> dict[str, str]:
        return self.labels.fields.get(row.table, {})

    def _filled(self, rows: list[SeenRow]) -> list[str]:
        return [
            field for field in self.fields(rows[0]) if any(row.cells.get(field) for row in rows)
        ]


def return_query(form: Mapping[str, str], before: Review, after: Review) -> str:
    """Return the query and anchor to redirect to. New questions switch to the review tab."""
    action, target = parse_action(form)
    where = {name: form.get(name, "") for name in ("tab", "page")}
    if action in ("tab", "page", "edit"):
        where = {action: target} if action == "tab" else where | {action: target}
    asked_before = {question.id for question in before.questions}
    if any(question.id not in asked_before for question in after.unanswered):
        where["tab"] = "look"
    return f"?{urlencode(where)}#rows"
