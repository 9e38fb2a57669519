"""Questions with their answers and promises, for the session or one group of issues."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.state.question_state import OfficeHolder
from office.kit.tables.words import says
from office.publishing.promises.public import promises
from office.publishing.resolutions.public import resolutions
from office.publishing.sessions.public import Promise, Question, Topic
from portal.promises.counting import counted
from portal.sessions.showing import asked_session, required, show_session

if TYPE_CHECKING:
    from starlette.responses import Response

    from office.publishing.sessions.public import Session
    from portal.kit.visit import Visit

PAGE_LETTERS = 40_000  # of all quotations together, which keeps the page light
QUOTE_LETTERS = 400


class Issue(Struct, frozen=True):
    """What was asked and promised on a topic; without one, in the whole session."""

    topic: Topic | None
    questions: list[Question]
    promises: list[Promise]


def issues(session: Session) -> dict[str, Issue]:
    found = {}
    for topic in session.topics:
        asked = {it.id: it for it in session.questions if it.topic == topic.id}
        promised = [it for it in session.promises if it.question in asked]
        found[topic.id] = Issue(topic, list(asked.values()), promised)
    return found


def respondent(question: Question) -> str:
    holder = OfficeHolder(person="", office=question.office, body=question.body)
    return holder.in_one or f"{holder.office} {holder.body}".strip()


def _as_asked(session: Session, questions: list[Question]) -> list[Question]:
    """The record has them in the order in which they were registered."""
    turn = {it.id: at for at, it in enumerate(session.speeches)}
    return sorted(questions, key=lambda it: [turn.get(id, 0) for id in it.asked])


def page(visit: Visit) -> Response:
    """All questions are on one page, since each one's address is an anchor on it."""
    session = asked_session(visit)
    every, wanted = issues(session), visit.query.get("topic")
    whole = Issue(None, list(session.questions), list(session.promises))
    issue = required(every.get(wanted)) if wanted else whole
    quoted = sum(1 + len(it.answered) for it in issue.questions)
    with visit.office.connect() as connection:
        followed = {it.id: it for it in promises(connection, visit.now) if it.session == session.id}
        issued = [it for it in resolutions(connection, visit.now) if it.session == session.id]
    kept = counted((followed[it.id] for it in issue.promises if it.id in followed), visit.today)
    return show_session(
        visit, "sessions/questioning.html", session, issue=issue, issues=every, followed=followed,
        questions=_as_asked(session, issue.questions),
        respondents={it.id: respondent(it) for it in issue.questions},
        outcomes={name: count for name, count in kept.items() if count},
        resolutions=[it for it in issued if says("chất vấn", it.title)],
        letters=min(QUOTE_LETTERS, PAGE_LETTERS // (quoted + 1)),
        spoken=lambda ids: list(filter(None, map(session.speech_by_id.get, ids))),
    )  # fmt: skip
