"""Who may answer a reopened case: it goes one level up, to another person."""

from sqlalchemy import Connection, RowMapping, select

from hub.clock import localtime
from office.assignments.contacts import heads_of, with_deputies
from office.feedback.rules import AnswerState
from office.feedback.tables import answers


def barred(connection: Connection, case: RowMapping, person: str, now: int) -> str:
    """Return why a person may not answer, or nothing.

    The centre may name whoever answered before, where the body has no other account.
    """
    if not case["reopened_on"] or case["person"] == person:
        return ""
    authors = select(answers.c.owner).filter_by(feedback=case["id"], state=AnswerState.PUBLISHED)
    if connection.scalar(authors.order_by(answers.c.id.desc()).limit(1)) == person:
        return "feedback.another_person"
    people = reserved_for(connection, case, now)
    return "feedback.one_level_up" if people and person not in people else ""


def reserved_for(connection: Connection, case: RowMapping, now: int) -> list[str]:
    """Return the open accounts that alone may answer. If there is none, a link may."""
    if not case["person"]:
        return []
    heads = heads_of(connection, case, localtime(now).date())
    return [*with_deputies(connection, case["person"], now), *heads]
