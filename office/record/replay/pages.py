"""The page on which a past moment is looked at, and the part of it that changes with each step."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import quote, urlencode

from msgspec.structs import replace
from sqlalchemy import select
from starlette.responses import HTMLResponse

from hub.meeting.base import HALL, SECOND, Refused
from hub.meeting.people import Role
from hub.web.rendering import drawn
from hub.web.security import POLICY
from office.documents.tables import paper_items
from office.kit.rendering import show, templates
from office.kit.written import id_in
from office.record.replay.apart import moment_for
from office.record.replay.drawing import Drawing
from office.record.replay.presented import if_readable
from office.record.replay.shapes import Screen, Sought, Visitor
from office.session.recordings.secrecy import open_shelf
from office.session.visiting import held

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.people import Person
    from hub.web.asking import Ask
    from office.record.replay.shapes import Moment
    from office.session.visiting import Held

WITH_FRAME = f"{POLICY.format(socket='')}; frame-src 'self'"


def front(ask: Ask) -> Response:
    """Show a moment. A time that is none leaves the visitor where they were, and says why."""
    found = held(ask)
    named = ask.query.get("screen") in (Screen.DESK, Screen.TABLET)
    if named and not _visitor(ask, found).at_desk:  # a colleague's link
        query = urlencode({**ask.query, "screen": Screen.HALL, "instead": "1"})
        return ask.go(f"{found.path}/replay?{query}")
    sought, refusal = _sought(ask, found), None
    try:
        moment = moment_for(ask, found.number, sought)
    except Refused as refused:
        if not refused.reason.startswith("replay."):
            raise
        before = replace(sought, typed="", event=_event_before(ask, found))
        moment, refusal = moment_for(ask, found.number, before), refused
    page = show(
        ask,
        "replay/front.html",
        400 if refusal else 200,
        refusal=refusal,
        instead="instead" in ask.query,
        delegates=_delegates(found),
        **_values(ask, found, sought, moment),
    )
    page.headers["content-security-policy"] = WITH_FRAME
    return page


def step(ask: Ask) -> Response:
    """Answer the page's script with what differs from moment to moment."""
    found = held(ask)
    sought = _sought(ask, found)
    values = _values(ask, found, sought, moment_for(ask, found.number, sought))
    return HTMLResponse(drawn(templates(), "replay/step.html", ask.site, ask.here, **values))


def screen_of(ask: Ask, found: Held) -> Screen:
    """Return the screen that the address names, if the visitor may look at it."""
    named = ask.query.get("screen", "")
    screen = Screen(named) if named in tuple(Screen) else Screen.HALL
    if screen is not Screen.HALL and not _visitor(ask, found).at_desk:
        raise Refused("doors.not_allowed")
    return screen


def _visitor(ask: Ask, found: Held) -> Visitor:
    return Visitor(ask.session.person, found.roles)


def _sought(ask: Ask, found: Held) -> Sought:
    query, meeting = ask.query, found.meeting
    with ask.site.office.connect() as connection:
        secret = select(paper_items.c.item).filter_by(session=found.number)
        items = frozenset(connection.scalars(secret))
    first = next((one.id for one in _delegates(found)), "")
    return Sought(
        visitor=_visitor(ask, found),
        secret=items,
        screen=screen_of(ask, found),
        room=query["room"] if query.get("room") in meeting.rooms else HALL,
        person=query["person"] if query.get("person") in meeting.people else first,
        event=id_in(query["event"]) if query.get("event") else _unless_typed(ask, found),
        typed=query.get("at", "").strip(),
        day=query.get("day", ""),
        today=ask.site.sessions.hour(found.number),
    )


def _unless_typed(ask: Ask, found: Held) -> int | None:
    return None if ask.query.get("at", "").strip() else _event_before(ask, found)


def _event_before(ask: Ask, found: Held) -> int | None:
    """Return the event at which the form was sent."""
    return min(id_in(ask.query.get("from", "")), found.meeting.number) or None


def _delegates(found: Held) -> list[Person]:
    return [one for one in found.meeting.people.values() if Role.DELEGATE in one.roles]


def _values(ask: Ask, found: Held, sought: Sought, moment: Moment) -> dict[str, Any]:
    presented = moment.picture.presented
    return {
        "held": found,
        "sought": sought,
        "m": moment,
        "draw": Drawing(moment, sought, f"{found.path}/replay", ask.here.language),
        "document": if_readable(ask, found, presented) if presented else None,
        "recording": _recording(ask, found, moment) if sought.visitor.at_desk else "",
    }


def _recording(ask: Ask, found: Held, moment: Moment) -> str:
    """Return the address of the clip that holds the moment, at that second, or of its sitting's."""
    sitting = moment.picture.sitting
    if not sitting or not (shelf := open_shelf(ask, found, sitting)).is_there:
        return ""
    path, plan = f"{found.path}/recordings/{quote(sitting, safe='')}", shelf.plan()
    for clip in plan.wanted if plan else ():
        holds = clip.id in moment.picture.clips and clip.began <= moment.at <= clip.spans[-1].ended
        if holds and shelf.file(f"{clip.id}.mp3"):
            heard = sum(max(0, min(moment.at, span.ended) - span.began) for span in clip.spans)
            return f"{path}/{clip.id}.mp3#t={heard // SECOND}"
    return path
