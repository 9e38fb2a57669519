"""What the reader shows of its work, and what the clerk decides about it.

Reading again with other decisions is the only way to change a result. Ids name places in the
files, so they hold from one reading to the next.
"""

from __future__ import annotations

from msgspec import Struct

SKIP = "skip"  # of a table, a column or a row: leave it out
KEEP = "keep"  # of a row: it is a record of the table it stands in


class Layout(Struct, frozen=True):
    """What a table with certain headings holds, and each column's field by its letter."""

    table: str
    columns: dict[str, str]


class Decisions(Struct, frozen=True, kw_only=True):
    """`answers` go by the id of a question, a table, a column or a row, asked about or not.

    `cells` are corrections by row and field; `layouts` are earlier imports' by signature.
    """

    answers: dict[str, str] = {}
    cells: dict[str, dict[str, str]] = {}
    layouts: dict[str, Layout] = {}


class Choice(Struct, frozen=True):
    """A possible answer, with the key and the values of its label."""

    value: str
    key: str
    values: dict[str, str | int] = {}


class Question(Struct, frozen=True, kw_only=True):
    """Something that is not sure. Until it is answered, the first choice, the likely one, holds.

    `at` is the id of the row that it stands beside, if any; `field` names the cell there.
    """

    id: str
    key: str
    choices: tuple[Choice, ...]
    values: dict[str, str | int] = {}
    sheet: str = ""
    row: int = 0
    column: str = ""
    cell: str = ""
    at: str = ""
    field: str = ""
    answer: str | None = None


class SeenColumn(Struct, frozen=True):
    """A column that holds something, and the field it was read as, or `SKIP`."""

    id: str
    letter: str
    heading: str
    field: str
    sample: str


class SeenTable(Struct, frozen=True, kw_only=True):
    """A table that was found, and what it was read as, or `SKIP`; `why` then has the key of why."""

    id: str
    sheet: str
    row: int
    table: str
    columns: tuple[SeenColumn, ...]
    count: int
    signature: str
    remembered: bool = False
    why: str = ""

    def layout(self) -> Layout:
        return Layout(self.table, {column.letter: column.field for column in self.columns})


class SeenRow(Struct, frozen=True, kw_only=True):
    """A row with its cells by field; of one that was left out, `why` has the key of why."""

    id: str
    sheet: str
    row: int
    table: str
    cells: dict[str, str]
    text: str = ""
    why: str = ""


class Review(Struct, frozen=True, kw_only=True):
    """Everything that a preview shows beside the problems."""

    tables: tuple[SeenTable, ...] = ()
    rows: tuple[SeenRow, ...] = ()
    questions: tuple[Question, ...] = ()

    @property
    def unanswered(self) -> tuple[Question, ...]:
        return tuple(one for one in self.questions if one.answer is None)
