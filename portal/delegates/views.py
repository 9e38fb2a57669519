"""All delegates by group, and what one of them has done."""

from starlette.responses import Response

from office.kit.shortcuts import truthy_or_404
from office.public.delegate_messages.queries import takes_messages
from office.public.publishing.promises.public import promises
from office.public.publishing.sessions.public import (
    Delegate,
    by_term,
    current_term,
    record_of,
    terms_of,
)
from portal.council.paging import Paged
from portal.delegates.meetings import as_file, attended_by, upcoming_meetings
from portal.kit.requests import PortalRequest
from portal.sessions.context import published_delegates, published_sessions, render_with_helpers
from portal.sessions.delegate_search import search_delegates


def index(request: PortalRequest) -> Response:
    sessions = published_sessions(request)
    serving = [entry for entry in published_delegates(request) if entry.in_office]
    groups: dict[str, list[Delegate]] = {}
    for delegate in serving:
        groups.setdefault(delegate.group, []).append(delegate)
    meetings = [meeting for meeting in upcoming_meetings(request) if not meeting.cancelled]
    delegate_search = search_delegates(request, serving)
    near = {person.group for people in delegate_search.found.values() for person in people}
    record = record_of(by_term(sessions), _term(request))
    counted_at = next((held.published for held in record.sessions if held.delegates), None)
    return render_with_helpers(
        request,
        "delegates/list.html",
        latest={"term": record.term, "published": counted_at},
        total=len(serving),
        groups=dict(sorted(groups.items(), key=lambda entry: entry[0] not in near)),
        sought=delegate_search,
        record=record,
        meetings=meetings,
        attended_by=attended_by,
    )


def show(request: PortalRequest) -> Response:
    delegate, every_term = _get_delegate(request), by_term(published_sessions(request))
    terms = terms_of(every_term, record_of(every_term, _term(request)), delegate)
    chosen = request.query.get("term")
    record = truthy_or_404(
        next((term for term in terms if not chosen or term.term == chosen), None)
    )
    sessions = record.sessions
    rolls = [session for session in sessions if delegate.key in session.delegate_by_key]
    votes = [
        (session, vote)
        for session in sessions
        for vote in session.votes[::-1]
        if delegate.key in (vote.names or ())
    ]
    speeches = [
        (session, speech)
        for session in sessions
        for speech in session.speeches[::-1]
        if speech.delegate == delegate.key
    ]
    asked = {
        (question.session, question.id)
        for session in sessions
        for question in session.questions
        if question.delegate == delegate.key
    }
    followed, writable = promises(request.db, request.now), takes_messages(request.db)
    return render_with_helpers(
        request,
        "delegates/delegate.html",
        who=delegate,
        rolls=rolls,
        terms=terms,
        record=record,
        votes=Paged(request, votes),
        speeches=Paged(request, speeches),
        minutes=round(sum(speech.seconds for _, speech in speeches) / 60),
        questions=len(asked),
        promises=sum(
            (session.id, promise.question) in asked
            for session in sessions
            for promise in session.promises
        ),
        followed=followed,
        takes_messages=writable,
        meetings=attended_by(delegate, upcoming_meetings(request)),
    )


def calendar(request: PortalRequest) -> Response:
    delegate = _get_delegate(request)
    return as_file(request, attended_by(delegate, upcoming_meetings(request)), delegate.name)


def _get_delegate(request: PortalRequest) -> Delegate:
    by_key = {delegate.key: delegate for delegate in published_delegates(request)}
    return truthy_or_404(by_key.get(request.path["key"]))


def _term(request: PortalRequest) -> str:
    return current_term(request.db, request.now)
