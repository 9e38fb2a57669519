"""Who may answer a reopened case: it goes one level up, to another person."""

from sqlalchemy import Connection, select

from hub.clock import localtime
from office.casework.assignments.contacts import heads_of, with_deputies
from office.casework.feedback.rules import AnswerState
from office.casework.feedback.tables import FeedbackCase, answers


def why_cannot_answer(connection: Connection, case: FeedbackCase, person: str, now: int) -> str:
    """Return the catalogue key of the reason why a person may not answer, or "" if they may.

    The centre may name whoever answered before, where the body has no other account.
    """
    if not case.reopened_on or case.person == person:
        return ""
    authors = select(answers.c.owner).filter_by(feedback=case.id, state=AnswerState.PUBLISHED)
    if connection.scalar(authors.order_by(answers.c.id.desc()).limit(1)) == person:
        return "feedback.another_person"
    people = allowed_answerers(connection, case, now)
    return "feedback.one_level_up" if people and person not in people else ""


def allowed_answerers(connection: Connection, case: FeedbackCase, now: int) -> list[str]:
    """Return the only accounts that may answer a reopened case. If there is none, a link may."""
    if not case.person:
        return []
    heads = heads_of(connection, case, localtime(now).date())
    return [*with_deputies(connection, case.person, now), *heads]
