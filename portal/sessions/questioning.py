"""Questions with their answers and promises, for the session or one group of issues."""

from msgspec import Struct
from starlette.responses import Response

from hub.meeting.state.question_state import OfficeHolder
from office.kit.shortcuts import truthy_or_404
from office.kit.tabular.words import search_words
from office.public.publishing.promises.public import promises
from office.public.publishing.resolutions.public import resolutions
from office.public.publishing.sessions.public import Question, Session, SpokenPromise, Topic
from portal.kit.requests import PortalRequest
from portal.promises.counts import count_promises
from portal.sessions.context import get_session, show_session

PAGE_LETTERS = 40_000  # of all quotations together, which keeps the page light
QUOTE_LETTERS = 400


class Issue(Struct, frozen=True):
    """What was asked and promised on a topic; without one, in the whole session."""

    topic: Topic | None
    questions: list[Question]
    promises: list[SpokenPromise]


def issues(session: Session) -> dict[str, Issue]:
    result = {}
    for topic in session.topics:
        asked = {
            question.id: question for question in session.questions if question.topic == topic.id
        }
        promised = [promise for promise in session.promises if promise.question in asked]
        result[topic.id] = Issue(topic, list(asked.values()), promised)
    return result


def respondent(question: Question) -> str:
    """Return the office and the body that answer a question, as one name."""
    holder = OfficeHolder(person="", office=question.office, body=question.body)
    return holder.in_one or f"{holder.office} {holder.body}".strip()


def _as_asked(session: Session, questions: list[Question]) -> list[Question]:
    """Sort questions in the order in which they were asked, not registered."""
    turn = {speech.id: at for at, speech in enumerate(session.speeches)}
    return sorted(questions, key=lambda question: [turn.get(id, 0) for id in question.asked])


def page(request: PortalRequest) -> Response:
    """Show the questions of a session or of one topic.

    All are on one page, since each one's address is an anchor on it.
    """
    session = get_session(request)
    every, wanted = issues(session), request.query.get("topic")
    whole = Issue(None, list(session.questions), list(session.promises))
    issue = truthy_or_404(every.get(wanted)) if wanted else whole
    quoted = sum(1 + len(question.answered) for question in issue.questions)
    followed = {
        promise.id: promise
        for promise in promises(request.db, request.now)
        if promise.session == session.id
    }
    issued = [
        resolution
        for resolution in resolutions(request.db, request.now, imported=False, tasks=False)
        if resolution.session == session.id
    ]
    kept = count_promises(
        (followed[promise.id] for promise in issue.promises if promise.id in followed),
        request.today,
    )
    return show_session(
        request,
        "sessions/questioning.html",
        session,
        issue=issue,
        issues=every,
        followed=followed,
        questions=_as_asked(session, issue.questions),
        respondents={question.id: respondent(question) for question in issue.questions},
        outcomes={name: count for name, count in kept.items() if count},
        resolutions=[
            resolution for resolution in issued if search_words("chất vấn", resolution.title)
        ],
        letters=min(QUOTE_LETTERS, PAGE_LETTERS // (quoted + 1)),
        spoken=lambda ids: list(filter(None, map(session.speech_by_id.get, ids))),
    )
