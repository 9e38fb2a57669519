"""The draft of an import: an uploaded file whose rows the user is still reviewing."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from office.kit.doubles import wording
from office.kit.fingerprints import fingerprint_of
from office.kit.tabular.messages import format_problem
from office.kit.tabular.problems import Problem, Severity
from office.kit.tabular.review import Decisions, Review, SeenRow

ROWS = "rows"  # the name of the only table in the import's schema
DUPLICATE = "twice"
FINISHED = "finished"


def identity_of(sources: tuple[str, ...], row: Mapping[Any, Any]) -> str:
    """Return a row's duplicate key, ignoring case, punctuation and tone placement (Hòa, Hoà)."""
    return fingerprint_of([wording(row[source]).split() for source in sources])


class ImportRecord(Struct, frozen=True, array_like=True):
    """A valid row as JSON. `forced` stores it even if it is a duplicate."""

    values: str
    forced: bool


class ImportDraft(Struct, frozen=True, kw_only=True):
    """An import under review. `grids` stays compressed, since only the child process needs it.

    `stored` and `records` identify rows by their ids in the review.
    """

    name: str
    grids: bytes = b""
    decisions: Decisions = Decisions()
    stale: bool = False  # the file must be parsed again with these decisions
    stored: frozenset[str] = frozenset()
    review: Review = Review()
    problems: tuple[Problem, ...] = ()
    records: dict[str, ImportRecord] = {}

    @property
    def mark(self) -> str:
        """A fingerprint of the valid rows, which shows whether the user has seen these ones."""
        return fingerprint_of(self.records)

    @property
    def faulty(self) -> list[SeenRow]:
        return [row for row in self.review.rows if not row.why and row.id not in self.records]

    @property
    def doubles(self) -> int:
        return sum(row.why.endswith(DUPLICATE) for row in self.review.rows)

    @property
    def left_out(self) -> list[tuple[str, int]]:
        """The key of each reason to leave rows out, with their number, most rows first."""
        counts = Counter(row.why for row in self.review.rows if row.why)
        for table in self.review.tables:
            if table.why and table.count:
                counts[table.why] += table.count
        return counts.most_common()

    @property
    def unfinished(self) -> bool:
        return any(problem.severity is Severity.ERROR for problem in self.problems)

    @property
    def nothing_new(self) -> bool:
        """Whether nothing is left to import or decide: all rows are duplicates or finished work."""
        settled = {row.id for row in self.review.rows if row.why.endswith((DUPLICATE, FINISHED))}
        asked = {question.at for question in self.review.questions if question.answer is None}
        has_work = self.records or self.faulty or self.unfinished or self.stale
        return bool(settled) and not has_work and asked <= {"", *settled}

    def faults(self, fields: Sequence[str], language: str) -> list[list[str]]:
        messages = defaultdict(list)
        for problem in self.problems:
            messages[problem.at].append(f"{problem.column}: {format_problem(problem, language)}")
        return [
            [*(row.cells.get(field, "") for field in fields), "\n".join(messages[row.id])]
            for row in self.faulty
        ]

    def without(self, stored: frozenset[str]) -> ImportDraft:
        """Return the draft without the rows that have been stored."""
        review = replace(
            self.review,
            rows=tuple(row for row in self.review.rows if row.id not in stored),
            questions=tuple(
                question for question in self.review.questions if question.at not in stored
            ),
        )
        problems = tuple(problem for problem in self.problems if problem.at not in stored)
        records = {id: record for id, record in self.records.items() if id not in stored}
        return replace(self, stored=stored, review=review, problems=problems, records=records)
