"""What the voter who holds a question's code learns of it."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Stage
from office.kit.tables.cells import format_value
from office.publishing.sessions import public
from office.submissions import store
from office.submissions.tracks import Status, Step, Track
from office.voter_questions import operations, queries, rules
from office.voter_questions.rules import WITH_REPLY, State
from office.voter_questions.tables import questions

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from hub.settings import Settings


def status(
    connection: Connection, settings: Settings, submission: Row[Any], language: str, now: int
) -> Status:
    t = partial(text, language)
    row = connection.execute(queries.QUESTIONS.where(questions.c.id == submission.id)).one()
    steps = [Step(localtime(row.at).date(), t("voter_questions.step_received"))]
    if row.state == State.ERASED:
        return Status(t("voter_questions.state_erased"), steps)
    day = localtime(row.changed_at).date()
    same = questions.c.session == row.session, questions.c.number == row.number
    if others := queries.count(connection, *same) - 1:
        steps.append(Step(day, t("voter_questions.step_grouped", count=others)))
    session = public.session(connection, row.session, now)
    if row.state != State.NEW:
        shown = row.state in WITH_REPLY and not row.erased_at
        reply = store.unseal(store.key_of(settings), row.reply if shown else None).text
        path = session.path if session and row.state == State.RAISED else ""
        label = t("voter_questions.see_session") if path else ""
        steps.append(Step(day, describe(language, row), reply, path, label, cleared=True))
    note = "" if row.state in WITH_REPLY else t(f"voter_questions.note_{row.state}")
    if row.state in (State.CHAIR, State.DELEGATE) and session and session.stage is Stage.CLOSED:
        note = t("voter_questions.note_ended")
    topics = [topic.title for topic in session.topics if topic.id == row.topic] if session else []
    subject = " · ".join([*topics, session.name]) if session else ""
    headline = t(f"voter_questions.headline_{row.state}")
    return Status(headline, steps, note, subject, subject_cleared=True)


def describe(language: str, row: Row[Any]) -> str:
    """Return a question's state with its recipient, deadline or reason."""
    reason = text(language, f"voter_questions.reason_{row.reason}") if row.reason else ""
    values = {"name": row.recipient, "day": format_value(row.due), "reason": reason}
    return text(language, f"voter_questions.state_{row.state}", **values)


TRACK = Track(
    name=rules.TRACK,
    words="voter_questions.track",
    status=status,
    erase=operations.erase,
    kept_days=180,
)
