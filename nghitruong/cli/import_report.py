"""What an import tells on standard error: the preview, line by line."""

import sys
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Meeting
from nghitruong.cli import terminal_language
from office.kit.preview.groups import MAX_INDIVIDUAL_WARNINGS, group_problems, left_out
from office.kit.preview.rules import reused_signatures
from office.kit.tabular.messages import format_location, format_problem, format_severity
from office.kit.tabular.problems import Severity
from office.kit.tabular.review import Question, Review, SeenRow, SeenTable
from office.sessions.session.importing.changes import changes, format_sitting
from office.sessions.session.importing.differences import differences

if TYPE_CHECKING:
    from office.sessions.session.reading import Reading


def print_message(key: str, **values: object) -> None:
    """Say one sentence of the catalogue."""
    _print_line(_said(key, **values))


def print_problems(reading: Reading) -> None:
    """Say every error and warning, the first few notes of a kind, and all that was left out."""
    for group in group_problems(reading.problems):
        problems = group[:MAX_INDIVIDUAL_WARNINGS] if group[0].severity is Severity.NOTE else group
        for problem in problems:
            _print_line(
                *(
                    part(problem, terminal_language())
                    for part in (format_severity, format_location, format_problem)
                )
            )
        if len(problems) < len(group):
            print_message("office.preview.and_alike", count=len(group) - len(problems))
    _tell_left_out(reading.review)
    if reused_signatures(reading.review):
        print_message("cli.import_remembered")


def print_question(question: Question) -> None:
    """Say where a question stands, and what to type for each answer."""
    place = format_location(question, terminal_language())
    _print_line(_said("cli.import_question"), place, _said(question.key, **question.values))
    for number, choice in enumerate(question.choices):
        key = "cli.import_choice" if number else "cli.import_choice_likely"
        print_message(
            key, said=_said(choice.key, **choice.values), answer=f"{question.id}={choice.value}"
        )


def print_summary(plan: Plan) -> None:
    """Say how many vote, who presides, and when."""
    chair = next((person.name for person in plan.people if person.id == plan.presiding), "–")
    print_message(
        "cli.import_gist", count=sum(person.mandate for person in plan.people), chair=chair
    )
    for sitting in plan.sittings:
        _print_line(f"  {format_sitting(sitting)}")


def print_changes(old: Meeting, plan: Plan) -> None:
    """Say what the plan has changed."""
    for heading, lines in changes(differences(old, plan), old, plan, terminal_language()).items():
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
    return text(terminal_language(), key, **values)


def _print_line(*parts: str) -> None:
    # A cell's text must not steer the terminal.
    line = "".join(
        value if value.isprintable() else " " for value in " · ".join(filter(None, parts))
    )
    print(line, file=sys.stderr, flush=True)
