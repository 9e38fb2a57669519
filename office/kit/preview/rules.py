"""What a preview's form decides, and what of it is worth remembering."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from office.kit.tables.review import KEEP, SKIP

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from office.kit.tables.review import Decisions, Layout, Review, SeenTable

LONGEST = 2000  # characters of a corrected cell


class Labels(Struct, frozen=True):
    """What an import calls its tables and their fields, in the reader's language.

    A row may be moved among the tables that are `alike`; one of a `fixed` table can't be dropped.
    """

    tables: dict[str, str]
    fields: dict[str, dict[str, str]]
    alike: tuple[str, ...] = ()
    fixed: tuple[str, ...] = ()
    offered: dict[str, list[str]] = {}  # by `table-field`, where a cell takes one of a few words


def pressed(form: Mapping[str, str]) -> tuple[str, str]:
    """Return what the pressed key does, and to what; nothing for the gold key."""
    act, _, subject = form.get("do", "").partition(":")
    return act, subject


def decided(
    before: Decisions, form: Mapping[str, str], review: Review, labels: Labels
) -> Decisions:
    """Return the decisions with all that was chosen, typed and pressed."""
    act, subject = pressed(form)
    given = dict((*_changed(form, "is:"), *_changed(form, "answer:")))
    given |= {subject: act} if act in (KEEP, SKIP) else {}
    allowed = possible(review, labels)
    given = {id: value for id, value in given.items() if value in allowed.get(id, ())}
    # The fields of one kind of table mean nothing in another.
    void = {column.id for table in review.tables if table.id in given for column in table.columns}
    answers = {id: value for id, value in (before.answers | given).items() if id not in void}
    cell, _, suggestion = subject.partition("=")
    typed = {**form, f"cell:{cell}": suggestion} if act == "use" else form
    cells = _corrected(before, typed, review, labels)
    if act == "undo":
        answers.pop(subject, None)
        cells.pop(subject, None)
    after = replace(before, answers=answers, cells=cells)
    return afresh(after, review) if act == "forget" else after


def possible(review: Review, labels: Labels) -> dict[str, set[str]]:
    """Return the answers that each row, table, column and question can take."""
    found = {
        row.id: {KEEP, SKIP, *(labels.alike if row.table in labels.alike else ())}
        for row in review.rows
        if row.table not in labels.fixed
    }
    for table in review.tables:
        found[table.id] = {SKIP, *labels.tables}
        found |= {one.id: {SKIP, *labels.fields.get(table.table, ())} for one in table.columns}
    for question in review.questions:
        found.setdefault(question.id, set()).update(one.value for one in question.choices)
    return found


def within(decisions: Decisions, review: Review) -> Decisions:
    """Return the decisions without those about a file that was taken away again."""
    ids = {one.id for one in review.rows} | {one.id for one in review.questions}
    ids = ids.union(*map(_ids, review.tables))
    return replace(
        decisions,
        answers={id: value for id, value in decisions.answers.items() if id in ids},
        cells={id: cells for id, cells in decisions.cells.items() if id in ids},
    )


def remembered(review: Review) -> set[str]:
    """Return the signatures of the tables that were read as an earlier import settled it."""
    return {table.signature for table in review.tables if table.remembered}


def afresh(decisions: Decisions, review: Review) -> Decisions:
    """Return the decisions without the layouts that these tables were read by."""
    used = remembered(review)
    layouts = {key: one for key, one in decisions.layouts.items() if key not in used}
    return replace(decisions, layouts=layouts)


def learnt(review: Review, decisions: Decisions) -> dict[str, Layout]:
    """Return the layouts that were asked about, decided on, or of use again.

    Where the same headings stand over two things, members and guests, they tell nothing.
    """
    settled = {*decisions.answers, *(question.id for question in review.questions)}
    found = {
        table.signature: table.layout()
        for table in review.tables
        if table.signature and (table.remembered or settled & _ids(table))
    }
    for table in review.tables:
        if table.signature in found and found[table.signature].table != table.table:
            del found[table.signature]
    return found


def _ids(table: SeenTable) -> set[str]:
    return {table.id, *(column.id for column in table.columns)}


def _changed(form: Mapping[str, str], prefix: str) -> Iterator[tuple[str, str]]:
    """Yield the fields that differ from how they were shown: an old page undoes nothing."""
    for name, value in form.items():
        if name.startswith(prefix) and value.split() != form.get(f"was:{name}", "").split():
            yield name.removeprefix(prefix), value


def _corrected(
    before: Decisions, form: Mapping[str, str], review: Review, labels: Labels
) -> dict[str, dict[str, str]]:
    cells = dict(before.cells)
    fields = {row.id: labels.fields.get(row.table, {}) for row in review.rows}
    for name, value in _changed(form, "cell:"):
        field, _, row = name.partition(":")
        if field in fields.get(row, ()):
            cells[row] = cells.get(row, {}) | {field: value.strip()[:LONGEST]}
    return cells
