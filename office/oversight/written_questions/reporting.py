"""Lists the answered questions for the reports on supervision."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, select

from office.oversight.supervision.year.work import SupervisionWork
from office.oversight.written_questions.queries import find
from office.oversight.written_questions.tables import answers, questions
from office.papers.paperwork.drafts import say


def list_work(connection: Connection, first: date, last: date) -> Iterator[SupervisionWork]:
    """Yield the questions that were answered between two days.

    Those of a meeting are left out, since they count with its questioning. The title omits the
    topic, which not every reader may know.
    """
    answered = select(answers.c.question).where(answers.c.day.between(first, last))
    for question in find(connection, questions.c.id.in_(answered), questions.c.session.is_(None)):
        given = (answer for answer in question.answers if not (answer.task or answer.taken_back))
        if days := [answer.day for answer in given if first <= answer.day <= last]:
            title = say("written_questions.reported", to=question.respondent)
            yield SupervisionWork(max(days), title, question.asker, person=question.person)
