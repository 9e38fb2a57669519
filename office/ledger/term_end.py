"""The promises and written answers that are still owed when a term ends."""

from typing import NamedTuple

from sqlalchemy import select

from hub.web.requests import PageRequest
from office.ledger.rules import Work
from office.ledger.tables import questions
from office.ledger.verdicts import judged_promises
from office.ledger.views import THREAD
from office.tasks.rules import OPEN


class OwedPromise(NamedTuple):
    path: str
    body: str
    text: str
    tasks: list[Work]  # the open ones; without any, nobody follows the promise


class Owed(NamedTuple):
    promises: list[OwedPromise]
    answers: int


def still_owed(request: PageRequest, subject: str) -> Owed | None:
    """Return the promises and written answers that bodies still owe, or None if there are none."""
    with request.site.office.connect() as connection:
        judged = judged_promises(connection, request.today)
        answers = connection.scalars(select(questions.c.id).where(questions.c.owed_by.is_not(None)))
        count = len(answers.all())
    promises = [
        OwedPromise(
            f"{THREAD}?promise={row.id}",
            row.body,
            row.text,
            [task for task in tasks if task.status in OPEN],
        )
        for row, tasks, judgement in judged
        if not judgement.kept_on
    ]
    promises.sort(key=lambda promise: bool(promise.tasks))
    return Owed(promises, count) if promises or count else None
