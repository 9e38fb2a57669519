"""What an import tells on standard error: the preview, line by line."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.cli import spoken_language
from office.kit.preview.rules import remembered
from office.kit.preview.sorting import FEW, alike, left_out
from office.kit.tables.problems import Severity
from office.kit.tables.tell import place_of, sentence_of, severity_of
from office.session.importing.changes import changes, sitting_said
from office.session.importing.differences import differences

if TYPE_CHECKING:
    from hub.meeting.sitting.session import Plan
    from hub.meeting.state.meeting import Meeting
    from office.kit.tables.review import Question, Review, SeenRow, SeenTable
    from office.session.reading import Reading


def tell(key: str, **values: object) -> None:
    """Say one sentence of the catalogue."""
    _print_line(_said(key, **values))


def tell_reading(reading: Reading) -> None:
    """Say every error and warning, the first few notes of a kind, and all that was left out."""
    for group in alike(reading.problems):
        told = group[:FEW] if group[0].severity is Severity.NOTE else group
        for one in told:
            _print_line(
                *(part(one, spoken_language()) for part in (severity_of, place_of, sentence_of))
            )
        if len(told) < len(group):
            tell("office.preview.and_alike", count=len(group) - len(told))
    _tell_left_out(reading.review)
    if remembered(reading.review):
        tell("cli.import_remembered")


def tell_question(question: Question) -> None:
    """Say where a question stands, and what to type for each answer."""
    place = place_of(question, spoken_language())
    _print_line(_said("cli.import_question"), place, _said(question.key, **question.values))
    for number, choice in enumerate(question.choices):
        key = "cli.import_choice" if number else "cli.import_choice_likely"
        tell(key, said=_said(choice.key, **choice.values), answer=f"{question.id}={choice.value}")


def tell_gist(plan: Plan) -> None:
    """Say how many vote, who presides, and when."""
    chair = next((one.name for one in plan.people if one.id == plan.presiding), "–")
    tell("cli.import_gist", count=sum(one.mandate for one in plan.people), chair=chair)
    for sitting in plan.sittings:
        _print_line(f"  {sitting_said(sitting)}")


def tell_changes(old: Meeting, plan: Plan) -> None:
    """Say what the plan has changed."""
    for heading, lines in changes(differences(old, plan), old, plan, spoken_language()).items():
        _print_line(heading)
        for line in lines:
            _print_line(f"  {line}")


def _tell_left_out(review: Review) -> None:
    left, word = left_out(review), _said("cli.import_left_out")
    for table in left.tables:
        whole = _said("office.preview.whole_table", count=table.count)
        _print_line(word, _place(table), whole, table.why and _said(table.why))
    for table, column in left.columns:
        place = _said("office.preview.column_at", sheet=table.sheet, letter=column.letter)
        _print_line(word, f"{place} [{column.id}]", column.heading or column.sample)
    for row in left.rows:
        _print_line(word, _place(row), row.text, _said(row.why))


def _place(one: SeenRow | SeenTable) -> str:
    place = _said("office.preview.row_at", sheet=one.sheet, row=one.row) if one.row else one.sheet
    return f"{place} [{one.id}]"


def _said(key: str, **values: object) -> str:
    return text(spoken_language(), key, **values)


def _print_line(*parts: str) -> None:
    # A cell's text must not steer the terminal.
    line = "".join(it if it.isprintable() else " " for it in " · ".join(filter(None, parts)))
    print(line, file=sys.stderr, flush=True)
