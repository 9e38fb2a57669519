"""An import that is being looked over."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace

from office.kit.form_marks import mark_of
from office.kit.tables.problems import Problem, Severity
from office.kit.tables.review import Decisions, Review, SeenRow
from office.kit.tables.tell import sentence_of
from office.kit.tables.words import spoken

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


ROWS = "rows"  # the one table of such an import
TWICE = "twice"


def identity_of(sources: tuple[str, ...], row: Mapping[Any, Any]) -> str:
    """Capitals, punctuation and where a tone stands (Hòa, Hoà) make no other row."""
    return mark_of([" ".join(map(spoken, str(row[it] or "").split())).split() for it in sources])


class Record(Struct, frozen=True, array_like=True):
    """A row that can go in, as JSON; `forced` although it is there."""

    values: str
    forced: bool


class Draft(Struct, frozen=True, kw_only=True):
    """`grids` stay packed, since only the child process needs them. Rows go by their ids."""

    name: str
    grids: bytes = b""
    decisions: Decisions = Decisions()
    stale: bool = False  # it has yet to be read with these decisions
    stored: frozenset[str] = frozenset()
    review: Review = Review()
    problems: tuple[Problem, ...] = ()
    records: dict[str, Record] = {}

    @property
    def mark(self) -> str:
        return mark_of(self.records)

    @property
    def faulty(self) -> list[SeenRow]:
        return [it for it in self.review.rows if not it.why and it.id not in self.records]

    @property
    def doubles(self) -> int:
        return sum(it.why.endswith(TWICE) for it in self.review.rows)

    @property
    def unfinished(self) -> bool:
        return any(it.severity is Severity.ERROR for it in self.problems)

    def faults(self, fields: Sequence[str], language: str) -> list[list[str]]:
        """Return the cells of each faulty row, and after them what is wrong."""
        told = defaultdict(list)
        for problem in self.problems:
            told[problem.at].append(f"{problem.column}: {sentence_of(problem, language)}")
        return [
            [*(row.cells.get(it, "") for it in fields), "\n".join(told[row.id])]
            for row in self.faulty
        ]

    def without(self, stored: frozenset[str]) -> Draft:
        """Return the draft without the rows that have gone in."""
        review = replace(
            self.review,
            rows=tuple(it for it in self.review.rows if it.id not in stored),
            questions=tuple(it for it in self.review.questions if it.at not in stored),
        )
        problems = tuple(it for it in self.problems if it.at not in stored)
        records = {id: it for id, it in self.records.items() if id not in stored}
        return replace(self, stored=stored, review=review, problems=problems, records=records)
