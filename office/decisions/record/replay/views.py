"""The page on which a past moment is looked at, and the part of it that changes with each step.

Only one who is `at_desk` may see the chair's console and the tablets; anybody else sees the hall
display.
"""

from typing import Any
from urllib.parse import quote, urlencode

from msgspec.structs import replace
from sqlalchemy import select
from starlette.responses import HTMLResponse, Response

from hub.errors import UserError
from hub.meeting.base import HALL, SECOND
from hub.meeting.people import Person, Role
from hub.web.rendering import render_to_string
from hub.web.requests import PageRequest
from hub.web.security import POLICY
from office.decisions.record.recordings.secrecy import open_shelf
from office.decisions.record.replay.presented import find_readable_version
from office.decisions.record.replay.process import moment_for
from office.decisions.record.replay.scrubber import MomentFormatter
from office.decisions.record.replay.shapes import Moment, ReplayQuery, Screen, Visitor
from office.kit.formats import parse_id
from office.kit.rendering import render, templates
from office.sessions.documents.tables import paper_items
from office.sessions.session.access import SessionContext, get_session

WITH_FRAME = f"{POLICY.format(socket='')}; frame-src 'self'"


def index(request: PageRequest) -> Response:
    """Show a moment. After an invalid time, stay at the previous moment and say why."""
    context = get_session(request)
    named = request.query.get("screen") in (Screen.DESK, Screen.TABLET)
    if named and not _visitor(request, context).at_desk:  # a colleague's link
        parameters = urlencode({**request.query, "screen": Screen.HALL, "instead": "1"})
        return request.redirect(f"{context.path}/replay?{parameters}")
    query, error = _read_query(request, context), None
    try:
        moment = moment_for(request, context.number, query)
    except UserError as refused:
        if not refused.reason.startswith("replay."):
            raise
        before = replace(query, typed="", event=_event_before(request, context))
        moment, error = moment_for(request, context.number, before), refused
    page = render(
        request,
        "replay/front.html",
        refusal=error,
        instead="instead" in request.query,
        delegates=_delegates(context),
        **_values(request, context, query, moment),
    )
    page.headers["content-security-policy"] = WITH_FRAME
    return page


def step(request: PageRequest) -> Response:
    context = get_session(request)
    query = _read_query(request, context)
    values = _values(request, context, query, moment_for(request, context.number, query))
    return HTMLResponse(
        render_to_string(templates(), "replay/step.html", request.site, request.user, **values)
    )


def screen_of(request: PageRequest, context: SessionContext) -> Screen:
    """Return the screen that the address names, if the visitor may look at it."""
    named = request.query.get("screen", "")
    screen = Screen(named) if named in tuple(Screen) else Screen.HALL
    if screen is not Screen.HALL and not _visitor(request, context).at_desk:
        raise UserError("doors.not_allowed")
    return screen


def _visitor(request: PageRequest, context: SessionContext) -> Visitor:
    return Visitor(request.session.person, context.roles)


def _read_query(request: PageRequest, context: SessionContext) -> ReplayQuery:
    parameters, meeting = request.query, context.meeting
    secret = select(paper_items.c.item).filter_by(session=context.number)
    items = frozenset(request.db.scalars(secret))
    first = next((person.id for person in _delegates(context)), "")
    asked_event = parameters.get("event")
    return ReplayQuery(
        visitor=_visitor(request, context),
        secret=items,
        screen=screen_of(request, context),
        room=parameters["room"] if parameters.get("room") in meeting.rooms else HALL,
        person=parameters["person"] if parameters.get("person") in meeting.people else first,
        event=parse_id(asked_event) if asked_event else _unless_typed(request, context),
        typed=parameters.get("at", "").strip(),
        day=parameters.get("day", ""),
        today=request.site.sessions.hour(context.number),
    )


def _unless_typed(request: PageRequest, context: SessionContext) -> int | None:
    """Return the event at which the form was sent, or None if a time was typed."""
    return None if request.query.get("at", "").strip() else _event_before(request, context)


def _event_before(request: PageRequest, context: SessionContext) -> int | None:
    return min(parse_id(request.query.get("from", "")), context.meeting.number) or None


def _delegates(context: SessionContext) -> list[Person]:
    return [person for person in context.meeting.people.values() if Role.DELEGATE in person.roles]


def _values(
    request: PageRequest, context: SessionContext, query: ReplayQuery, moment: Moment
) -> dict[str, Any]:
    presented = moment.picture.presented
    return {
        "held": context,
        "sought": query,
        "m": moment,
        "draw": MomentFormatter(moment, query, f"{context.path}/replay", request.user.language),
        "document": find_readable_version(request, context, presented) if presented else None,
        "recording": _recording(request, context, moment) if query.visitor.at_desk else "",
    }


def _recording(request: PageRequest, context: SessionContext, moment: Moment) -> str:
    """Return the address of the moment in its clip, or else that of the sitting's recordings."""
    sitting = moment.picture.sitting
    if not sitting or not (shelf := open_shelf(request, context, sitting)).is_there:
        return ""
    path, plan = f"{context.path}/recordings/{quote(sitting, safe='')}", shelf.plan()
    for clip in plan.wanted if plan else ():
        holds = clip.id in moment.picture.clips and clip.began <= moment.at <= clip.spans[-1].ended
        if holds and shelf.file(f"{clip.id}.mp3"):
            heard = sum(max(0, min(moment.at, span.ended) - span.began) for span in clip.spans)
            return f"{path}/{clip.id}.mp3#t={heard // SECOND}"
    return path
