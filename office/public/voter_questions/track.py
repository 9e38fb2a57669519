"""Tells the voter who holds a question's code what has become of it."""

from functools import partial

from sqlalchemy import Connection

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.settings import Settings
from office.kit.database.records import fetch_one
from office.kit.slice import SESSIONS
from office.kit.tabular.cells import format_value
from office.public.publishing.sessions import public
from office.public.submissions import store
from office.public.submissions.tables import Submission
from office.public.submissions.tracks import Status, Step, Track
from office.public.voter_questions import operations, queries, rules
from office.public.voter_questions.queries import QueuedQuestion
from office.public.voter_questions.rules import WITH_REPLY, State
from office.public.voter_questions.tables import questions


def status(
    connection: Connection, settings: Settings, submission: Submission, language: str, now: int
) -> Status:
    """Return a question's steps for its voter, with the reply once there is one."""
    t = partial(text, language)
    question = fetch_one(
        connection, QueuedQuestion, queries.QUESTIONS.where(questions.c.id == submission.id)
    )
    steps = [Step(localtime(question.at).date(), t("voter_questions.step_received"))]
    if question.state == State.ERASED:
        return Status(t("voter_questions.state_erased"), steps)
    day = localtime(question.changed_at).date()
    same = questions.c.session == question.session, questions.c.number == question.number
    if others := queries.count(connection, *same) - 1:
        steps.append(Step(day, t("voter_questions.step_grouped", count=others)))
    session = public.session(connection, question.session, now)
    if question.state != State.NEW:
        shown = question.state in WITH_REPLY and not question.erased_at
        reply = store.unseal(store.key_of(settings), question.reply if shown else None).text
        path = session.path if session and question.state == State.RAISED else ""
        label = t("voter_questions.see_session") if path else ""
        steps.append(Step(day, describe(language, question), reply, path, label, cleared=True))
    note = "" if question.state in WITH_REPLY else t(f"voter_questions.note_{question.state}")
    if (
        question.state in (State.CHAIR, State.DELEGATE)
        and session
        and session.stage is Stage.CLOSED
    ):
        note = t("voter_questions.note_ended")
    topics = (
        [topic.title for topic in session.topics if topic.id == question.topic] if session else []
    )
    subject = " · ".join([*topics, session.name]) if session else ""
    headline = t(f"voter_questions.headline_{question.state}")
    return Status(headline, steps, note, subject, subject_cleared=True)


def describe(language: str, question: QueuedQuestion) -> str:
    """Return a question's state with its recipient, deadline or reason."""
    reason = text(language, f"voter_questions.reason_{question.reason}") if question.reason else ""
    values = {"name": question.recipient, "day": format_value(question.due), "reason": reason}
    return text(language, f"voter_questions.state_{question.state}", **values)


TRACK = Track(
    name=rules.TRACK,
    words="voter_questions.track",
    status=status,
    page=SESSIONS,
    erase=operations.erase,
    kept_days=180,
)
