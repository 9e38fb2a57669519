"""Collects the problems and questions of one import run, with the clerk's decisions."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from msgspec.structs import replace

from office.kit.tabular.problems import Problem
from office.kit.tabular.review import Choice, Decisions, Question, Review, SeenTable
from office.kit.tabular.schema import Schema

if TYPE_CHECKING:
    from office.kit.tabular.rows import Row


@dataclass
class Findings:
    schema: Schema
    decisions: Decisions
    problems: list[Problem] = field(default_factory=list)
    questions: dict[str, Question] = field(default_factory=dict)
    tables: list[SeenTable] = field(default_factory=list)
    rows: list[Row] = field(default_factory=list)
    covers: list[str] = field(default_factory=list)  # lines of text that head no table
    asked_once: dict[str, set[str]] = field(default_factory=dict)  # of `Row.ask_once`, by kind

    def put_question(self, question: Question) -> str:
        """Record a question, and return the clerk's answer or else its first choice.

        Each id is asked once.
        """
        question = self.questions.get(question.id, question)
        answer = self.decisions.answers.get(question.id)
        if answer not in [choice.value for choice in question.choices]:
            answer = None
        self.questions[question.id] = replace(question, answer=answer)
        return answer or question.choices[0].value

    def review(self) -> Review:
        # The parts of a row are made later than the rows below it.
        places = {row.id: index for index, row in enumerate(self.rows)}
        rows = sorted(self.rows, key=lambda row: places[row.whole_id])
        return Review(
            tables=tuple(self.tables),
            rows=tuple(row.seen() for row in rows),
            questions=tuple(self.questions.values()),
        )


def choices(*values: str) -> tuple[Choice, ...]:
    """Return choices labelled from the catalogue. Pass the default first."""
    return tuple(Choice(value, f"office.answer.{value}") for value in dict.fromkeys(values))


def literal_choice(value: str, label: str) -> Choice:
    return Choice(value, "office.answer.quoted", {"label": label})
