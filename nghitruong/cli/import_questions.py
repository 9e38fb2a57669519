"""The preview's questions in the shell: they end an import until they are answered or accepted."""

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from hub.meeting.sitting.outline import Outline
from nghitruong.cli import CommandError, terminal_language
from nghitruong.cli.import_report import print_message, print_question
from office.kit.preview.rules import allowed_answers
from office.kit.tabular.review import Choice, Question, Review
from office.sessions.session.importing.labels import labels_in

if TYPE_CHECKING:
    from office.sessions.session.importing.placement import Placement

STOP = Choice("stop", "cli.import_stop")
MOSTLY = 3 / 4  # a list that is shorter than this of the stored one may be one group's


def print_questions(
    placed: Placement, stored: Mapping[int, Outline], answers: Mapping[str, str]
) -> list[Question]:
    """Tell and return the questions that are open; Stopped at an answer that fits none."""
    review, questions = placed.reading.review, tuple(_about_sessions(placed, stored))
    whole = Review(
        tables=review.tables, rows=review.rows, questions=(*review.questions, *questions)
    )
    allowed = allowed_answers(whole, labels_in(terminal_language()))
    unanswered = [
        entry for entry in whole.unanswered if answers.get(entry.id) not in allowed[entry.id]
    ]
    for question in unanswered:
        print_question(question)
    for id, value in answers.items():
        if value not in allowed.get(id, ()):
            raise CommandError("cli.import_answer_unknown", answer=f"{id}={value}")
        if value == STOP.value:
            raise CommandError("cli.import_stopped")
    return unanswered


def accept(unanswered: list[Question], *, wanted: bool) -> None:
    """Go on with the likely answers if that is `wanted` and none of them is to stop."""
    if any(question.choices[0] == STOP for question in unanswered):
        raise CommandError("cli.import_begun")
    if unanswered and not wanted:
        raise CommandError("cli.import_questions_open", count=len(unanswered))
    if unanswered:
        print_message("cli.import_accepted", count=len(unanswered))


def _about_sessions(placed: Placement, stored: Mapping[int, Outline]) -> Iterator[Question]:
    def asked(id: str, key: str, *choices: Choice, **values: str | int) -> Question:
        return Question(id=id, key=key, choices=choices, values=values)

    go_on = Choice("yes", "cli.import_go_on")
    if placed.begun:
        separate = Choice("separate", "office.importing.begun_separate")
        yield asked("begun", "office.importing.begun", STOP, separate, number=placed.begun)
    if (number := placed.lender) and not placed.from_roster:
        key, name, count = (
            "office.importing.people_lent",
            stored[number].session.name,
            stored[number].delegates,
        )
        yield asked("people", key, go_on, STOP, number=number, name=name, count=count)
    count = len(placed.reading.plan.delegates)
    if placed.target and 0 < count < MOSTLY * (was := stored[placed.target].delegates):
        yield asked("fewer", "cli.import_fewer", go_on, STOP, count=count, was=was)
    if "agenda" in placed.supplied:
        key, count = "office.importing.programme_kept", stored[placed.target].items
        yield asked("programme", key, go_on, STOP, number=placed.target, count=count)
