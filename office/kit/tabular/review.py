"""The reader's results for the preview, and the clerk's decisions about them.

A result changes only by reading again with other decisions. Ids are derived from positions in the
files, so they are stable between runs.
"""

from msgspec import Struct

SKIP = "skip"  # omit a table, column or row
KEEP = "keep"  # treat a row as a record of its table
UNDECIDED = "undecided"  # hold back the rows that a question affects


class Layout(Struct, frozen=True):
    """What a table with certain headings holds, and each column's field by its letter."""

    table: str
    columns: dict[str, str]


class Decisions(Struct, frozen=True, kw_only=True):
    """`answers` are keyed by the id of a question, table, column or row.

    `cells` are corrections by row and field. `layouts` come from earlier imports, by signature.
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
    """A question for the clerk. The first choice applies until it is answered.

    `at` is the id of its row, if any, and `field` names the cell in that row.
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
    """A detected table and its kind. If that is `SKIP`, `why` is the reason's key."""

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
    """A row's cells by field. For a skipped row, `why` is the reason's key."""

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
        return tuple(question for question in self.questions if question.answer is None)
