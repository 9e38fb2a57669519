"""Keeps denouncers and their words out of an import's preview and its file of errors.

The preview shows the file's rows, the problems found in them, and the questions that the importer
asks the user about unclear cells. A remark is a problem or a question; either may quote a cell. The
cells in `SEALED` are hidden whole, and in the others only the writer's details are.
"""

from collections.abc import Container, Mapping

from msgspec.structs import replace

from office.casework.letters.identity import FIELDS, Writer, mask_writer
from office.kit.imports.draft import ImportDraft
from office.kit.tabular.problems import Problem
from office.kit.tabular.review import Question, SeenRow, SeenTable
from office.text.privacy.redaction import MASK
from office.text.privacy.summaries import points_at

SEALED = (*FIELDS, "summary", "answer")
_QUOTED = ("value", "words", "heading", "remark")
_ABOUT_ROW = ("office.ask.status_heading", "office.ask.status_remark")
_SAMPLED = ("order", "people", "received", "sent_on", "due", "answered_on")


def conceal(draft: ImportDraft, ordinary: Container[str]) -> ImportDraft:
    """Return the draft with every row masked, except those whose ids are in `ordinary`.

    An ordinary letter is one that surely holds no denunciation.
    """
    review = draft.review
    writers = {
        row.id: Writer(**{field: row.cells.get(field, "") for field in FIELDS})
        for row in review.rows
        if row.id not in ordinary
    }
    review = replace(
        review,
        tables=tuple(map(_without_samples, review.tables)),
        rows=tuple(
            _masked_row(row, writers[row.id]) if row.id in writers else row for row in review.rows
        ),
        questions=tuple(_masked_remark(question, writers) for question in review.questions),
    )
    problems = tuple(_masked_remark(problem, writers) for problem in draft.problems)
    return replace(draft, review=review, problems=problems)


def _without_samples(table: SeenTable) -> SeenTable:
    """Mask the sample cell of every column that holds more than a number or a date."""
    columns = (
        column if column.field in _SAMPLED else replace(column, sample=column.sample and MASK)
        for column in table.columns
    )
    return replace(table, columns=tuple(columns))


def _masked_row(row: SeenRow, writer: Writer) -> SeenRow:
    """Mask a row's sealed cells whole, and its writer in the other cells."""
    hidden = (*SEALED, "neutral") if points_at(writer, row.cells.get("neutral", "")) else SEALED
    cells = {
        field: MASK if cell and field in hidden else mask_writer(writer, cell, protected=True)
        for field, cell in row.cells.items()
    }
    return replace(row, cells=cells, text=MASK)


def _masked_remark[Remark: (Problem, Question)](
    remark: Remark, writers: Mapping[str, Writer]
) -> Remark:
    """Mask what a problem or question quotes. A field's own error message quotes nothing."""
    writer = writers.get(remark.at)
    is_about_table = _is_about_table(remark)
    if not (writer or is_about_table) or remark.key == "office.import.cell_invalid":
        return remark
    masked: dict[str, str | int] = {name: MASK for name in _QUOTED if name in remark.values}
    # A question about an empty cell quotes the whole row.
    is_cell = "value" in masked and remark.key not in _ABOUT_ROW
    if writer and remark.field and remark.field not in SEALED and is_cell:
        value = mask_writer(writer, str(remark.values["value"]), protected=True)
        masked["value"] = value
        if "words" in masked and MASK not in value and str(remark.values["words"]) in value:
            del masked["words"]
    return replace(remark, values=remark.values | masked)


def _is_about_table(remark: Problem | Question) -> bool:
    """Return whether a remark is a question about no single row, and not about dates."""
    return isinstance(remark, Question) and not remark.at and "date" not in remark.key
