"""Finds the moment in the hall at which a task's source was promised or adopted."""

from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks.detail.steps import get_requested_task
from office.casework.tasks.rules import Source
from office.casework.tasks.tables import Task
from office.decisions.record.account import Account, to_local_time
from office.decisions.record.loader import account_for
from office.decisions.record.transcripts.player import player_of
from office.decisions.record.transcripts.search import path_of
from office.decisions.record.transcripts.speeches import speeches_of
from office.kit.subjects import PartKey, Subject
from office.sessions.session.access import SessionContext, get_session_by_number

LEAD_IN = 20  # seconds: a promise is noted after it was said


def place_in_record(task: Task) -> PartKey | None:
    """Return the session's number with the id of the promise or agenda item behind a task.

    Return None for any other source, and for a promise that is only a note (`note-…`).
    """
    subject = Subject.parse(task.subject)
    session, rest = subject.part_key
    if subject.kind not in (Source.PROMISE, Source.RESOLUTION) or rest.startswith("note-"):
        return None
    if subject.kind == Source.PROMISE:
        return PartKey(session, rest)
    item, _, _article = rest.rpartition(":")
    return PartKey(session, item)


def show_moment(request: PageRequest) -> Response:
    """Redirect to the recording of a task's source, or else to the replay of the hall's screen.

    The journal is read only here, so that the task's own page stays fast.
    """
    task = get_requested_task(request.db, request)
    if (place := place_in_record(task)) is None:
        raise UserError("detail.no_moment")
    context, account = get_session_by_number(request, place.id), account_for(request, place.id)
    if task.subject.startswith(Source.PROMISE):
        return request.redirect(_path_of_promise(request, context, account, place.part))
    votes = {
        decision.vote
        for decision in account.decisions
        if decision.item == place.part and decision.passed
    }
    events = [happening.number for happening in account.happenings if happening.vote in votes]
    if not events:
        raise UserError("detail.no_moment")
    return request.redirect(f"{context.path}/replay?event={events[-1]}")


def _path_of_promise(
    request: PageRequest, context: SessionContext, account: Account, id: str
) -> str:
    promise = next((entry for entry in account.export.promises if entry.id == id), None)
    if promise is None:
        raise UserError("detail.no_moment")
    speech = speeches_of(account).get(str(promise.answer_number))
    if speech is None or player_of(request, context, speech) is None:
        return f"{context.path}/replay?event={promise.number}"
    seconds = min(speech.seconds, (to_local_time(promise.said_at) - speech.began).total_seconds())
    return f"{path_of(context.number)}/{speech.id}?at={max(0, int(seconds) - LEAD_IN)}"
