"""The open questions whose answer would go to a delegate who leaves.

This lets the office hand them over to another delegate.
"""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.roster.queries import acting_delegates
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights import actor_of, may
from office.kit.shortcuts import or_404
from office.oversight.ledger.tables import questions as asked_in_meetings
from office.oversight.written_questions import operations, queries
from office.oversight.written_questions.recipients import Recipients
from office.oversight.written_questions.rules import Question
from office.oversight.written_questions.tables import questions
from office.sessions.session.access import FORM_TIMEOUT


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    request, person = departure.request, departure.person
    recipients = Recipients(connection, departure.day)
    theirs = (questions.c.person == person) | (questions.c.recipient == person)
    found = queries.find(connection, queries.visible(request), theirs)[::-1]
    if person in recipients.former:
        found += (
            asked for asked in _only_in_journals(connection, request) if asked.person == person
        )
    held = [
        candidate
        for candidate in found
        if candidate.is_open(request.today) and _holds(recipients, candidate, person)
    ]
    serving = acting_delegates(connection, departure.day) if held else {}
    able = [other for other in departure.staying if other in serving]
    reads = may(actor_of(request), queries.READ, None)
    for question in held:
        name = question.code or text(request.user.language, "written_questions.of_meeting")
        about = (question.topic, question.respondent) if reads else ()
        yield Held(
            id=question.key,
            title=" · ".join(filter(None, (name, *about))),
            path=question.path,
            lost=recipients.of(question).person != person,
            receivers=able,
        )


def _holds(recipients: Recipients, question: Question, person: str) -> bool:
    """Return whether the answer goes to this person, or would if they were still a delegate."""
    last = question.recipient if question.recipient in recipients.former else question.person
    return person == (recipients.of(question).person or last)


def _only_in_journals(connection: Connection, request: PageRequest) -> Iterator[Question]:
    """Yield the sessions' questions that await a written answer and have no row yet."""
    schedule = request.site.sessions.schedule()
    owing = select(asked_in_meetings.c.session).where(asked_in_meetings.c.owed_by.is_not(None))
    numbers = {*connection.scalars(owing), schedule.last_opened(schedule.plenary)}
    for number in sorted(schedule.plenary):
        if number not in numbers:
            continue
        try:
            meeting = request.site.sessions.meeting(number, FORM_TIMEOUT)
        except UserError:  # a damaged session must not stop an account from being closed
            continue
        yield from (
            asked for asked in queries.of_meeting(connection, number, meeting) if not asked.id
        )


def _hand_over(tx: Change, departure: Departure, key: str, person: str) -> None:
    question = or_404(queries.load(tx.connection, departure.request, key))
    operations.change_recipient(tx, operations.store(tx, question), person)


HOLDING = Holding(
    label="written_questions.title",
    find=_find,
    columns=[questions.c.recipient],
    hand_over=_hand_over,
    unowned="written_questions.held_standing",
)
