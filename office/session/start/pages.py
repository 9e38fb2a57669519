"""Every session, how it stands, and what to do next."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.auth import accounts, audit, desks
from hub.auth import sessions as signed_in
from hub.auth.audit import Act
from hub.meeting.base import HALL
from office.kit.rendering import show
from office.session.details.pages import may_correct_items
from office.session.start.rules import Step, by_year, checklist, desk_step, is_preparing, next_step
from office.session.visiting import Held, held, held_as, may_enter

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

LATEST = 12  # sessions that stand before the eyes; the others are folded by their years


def front(ask: Ask) -> Response:
    """Show the sessions, the newest first, and the list of the one that is at hand."""
    current, outlines = ask.site.sessions.current(), ask.site.sessions.outlines()
    allowed = may_enter(ask, outlines)
    at_hand = held_as(ask, current) if current in allowed and current else None
    steps = steps_of(ask, at_hand) if at_hand else ()
    sessions = sorted(outlines.items(), reverse=True)
    return show(
        ask,
        "start/front.html",
        sessions=sessions,
        latest=LATEST,
        earlier=by_year(sessions[LATEST:]),
        allowed=allowed,
        at_hand=at_hand,
        steps=steps,
        next=next_step(steps) if at_hand and is_preparing(at_hand.meeting) else None,
    )


def session(ask: Ask) -> Response:
    """Show one session and its list."""
    found = held(ask)
    steps = steps_of(ask, found)
    return show(
        ask,
        "start/session.html",
        held=found,
        page="overview",
        saved="saved" in ask.query,
        sought=ask.query.get("item"),
        with_items=may_correct_items(found),
        steps=steps,
        next=next_step(steps) if is_preparing(found.meeting) else None,
    )


def steps_of(ask: Ask, found: Held) -> tuple[Step, ...]:
    """Return what has to be done before a session can sit, and how far each is."""
    doors = ask.site.doors
    known = {account.person: account for account in accounts.every(doors)}
    reviewed = audit.stands(doors, Act.SETTINGS_REVIEWED, f"session-{found.number}")
    displays = len(signed_in.walls(doors, ask.now))
    chair = found.meeting.rooms[HALL].presiding or ""
    opened_on = desks.opened_on(doors, chair, found.number, ask.now)
    last = desk_step(found.meeting, found.path, known, len(desks.every(doors)), opened_on)
    return (*checklist(found.meeting, found.path, known, displays, reviewed), last)
