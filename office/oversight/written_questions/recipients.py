"""Who gets the answer to a question: its asker, or somebody else once their mandate has ended."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select

from office.council.roster.in_office import former_delegates
from office.council.roster.tables import mandates
from office.kit.rights.actors import covers
from office.oversight.written_questions.rules import Question


class Recipient(NamedTuple):
    person: str  # empty for the Standing Committee
    name: str
    asker_left: date | None = None  # the last day of the asker's mandate


class Recipients:
    """The delegates of a day, read once for many questions."""

    def __init__(self, connection: Connection, day: date) -> None:
        query = select(mandates.c.person, mandates.c.name).where(covers(mandates, day))
        self.serving: dict[str, str] = dict(connection.execute(query).all())
        self.former = former_delegates(connection, day)

    def of(self, question: Question) -> Recipient:
        """Return the asker, or after their mandate the named delegate or the Standing Committee."""
        last_day = self.former.get(question.person)
        if last_day is None:
            return Recipient(question.person, question.asker)
        if question.recipient in self.serving:
            return Recipient(question.recipient, self.serving[question.recipient], last_day)
        return Recipient("", "", last_day)
