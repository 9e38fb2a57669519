"""A delegate's own questions (chất vấn) in the last meetings and the coming ones."""

from collections.abc import Iterator
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.meeting.outside import without_any_closed_period
from hub.meeting.questioning.question_stages import stage_of
from hub.meeting.sitting.schedule import Timing
from hub.meeting.state.host_state import MeetingPurpose
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import Question, QuestionStage
from hub.web.requests import PageRequest
from office.oversight.ledger.tables import Promise
from office.oversight.ledger.thread import list_promises
from office.sessions.documents.tables import paper_items


class OwnQuestion(NamedTuple):
    question: Question
    session: str
    respondent: str
    stage: QuestionStage
    promises: list[Promise]
    key: str  # of its page, once it is answered in writing


def own_questions(request: PageRequest) -> tuple[list[OwnQuestion], list[str]]:
    """Return the questions, and the names of sessions that could not be loaded in time."""
    schedule = request.site.sessions.schedule()
    # The Standing Committee's meetings for questioning count as the council's sessions do.
    questionings = [
        number
        for number in schedule.latest_first
        if (host := schedule.outlines[number].host) and host.purpose is MeetingPurpose.QUESTIONING
    ]
    held = [number for number in questionings if schedule.outlines[number].begun]
    last = {schedule.last_held(), *held[:1]}
    questions: list[OwnQuestion] = []
    unavailable = []
    for number in schedule.order:
        recent = number in last or schedule.timing[number] <= Timing.UPCOMING
        questioning = number in schedule.plenary or number in questionings
        if not (recent and questioning and request.user.roles_in(number)):
            continue
        try:
            meeting = without_any_closed_period(request.site.sessions.meeting(number))
        except UserError:
            unavailable.append(schedule.names[number])
            continue
        asked = _asked_by(request.db, number, meeting, request.session.person)
        questions += (question._replace(session=schedule.names[number]) for question in asked)
    return questions, unavailable


def _asked_by(
    connection: Connection, number: int, meeting: Meeting, person: str
) -> Iterator[OwnQuestion]:
    """Yield a person's questions in a meeting, the latest first, except those of secret items."""
    secret = set(connection.scalars(select(paper_items.c.item).filter_by(session=number)))
    # The ledger holds only the promises that were made in public.
    promised = list_promises(connection, number)
    questioning = meeting.questioning
    for question in reversed(questioning.questions.values()):
        group = questioning.groups.get(question.group or "")
        is_secret = question.item in secret or (group is not None and group.item in secret)
        if question.person != person or is_secret:
            continue
        holder = questioning.office_holders.get(question.to)
        yield OwnQuestion(
            question=question,
            session=meeting.session.name,
            respondent=holder.body if holder else "",
            stage=stage_of(meeting, question),
            promises=[row for row in promised if row.question == f"{number}:{question.id}"],
            key=f"{number}-{question.id}",
        )
