"""Finds the moment in the hall at which a task's source was promised or adopted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.errors import UserError
from office.kit.formats import parse_id
from office.record.account import to_local_time
from office.record.loader import account_for
from office.record.transcripts.player import player_of
from office.record.transcripts.search import path_of
from office.record.transcripts.speeches import speeches_of
from office.session.access import get_session_by_number
from office.tasks.detail.steps import get_task
from office.tasks.rules import Source

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.record.account import Account
    from office.session.access import SessionContext

LEAD_IN = 20  # seconds: a promise is noted after it was said


def in_the_record(task: RowMapping) -> tuple[int, str] | None:
    """Return the session, and the promise or item, of a source that was heard in the hall."""
    kind, _, key = task["subject"].partition(":")
    session, _, rest = key.partition(":")
    if kind not in (Source.PROMISE, Source.RESOLUTION) or rest.startswith("note-"):
        return None
    return parse_id(session), rest if kind == Source.PROMISE else rest.rpartition(":")[0]


def look_back(request: PageRequest) -> Response:
    """Lead to the recording, or else to the hall's screen. Only this press reads the journal."""
    with request.site.office.connect() as connection:
        task = get_task(connection, request)
    if (place := in_the_record(task)) is None:
        raise UserError("detail.no_moment")
    context, account = get_session_by_number(request, place[0]), account_for(request, place[0])
    if task["subject"].startswith(Source.PROMISE):
        return request.redirect(_promised(request, context, account, place[1]))
    votes = {
        decision.vote
        for decision in account.decisions
        if decision.item == place[1] and decision.passed
    }
    events = [happening.number for happening in account.happenings if happening.vote in votes]
    if not events:
        raise UserError("detail.no_moment")
    return request.redirect(f"{context.path}/replay?event={events[-1]}")


def _promised(request: PageRequest, context: SessionContext, account: Account, id: str) -> str:
    promise = next((entry for entry in account.export.promises if entry.id == id), None)
    if promise is None:
        raise UserError("detail.no_moment")
    speech = speeches_of(account).get(str(promise.answer_number))
    if speech is None or player_of(request, context, speech) is None:
        return f"{context.path}/replay?event={promise.number}"
    said = min(speech.seconds, (to_local_time(promise.said_at) - speech.began).total_seconds())
    return f"{path_of(context.number)}/{speech.id}?at={max(0, int(said) - LEAD_IN)}"
