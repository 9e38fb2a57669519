"""Rebuilds what one screen was sent at a past moment, as far as the visitor may see it."""

from typing import Any

import msgspec

from hub import wire
from hub.meeting import views
from hub.meeting.base import HALL
from hub.meeting.sitting.discussion import discussing_in
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewer_roles import viewer_for
from hub.meeting.viewers import ViewerKind
from office.decisions.record.replay.privacy import PrivacyFilter
from office.decisions.record.replay.shapes import ReplayQuery, Screen, ScreenSnapshot
from office.decisions.record.replay.visibility import Visibility


def room_of(then: Meeting, query: ReplayQuery) -> str:
    """Return the room of the wanted screen. A tablet follows its delegate into their group."""
    if query.screen is not Screen.TABLET:
        return query.room if query.room in then.rooms else HALL
    return (query.person in then.people and discussing_in(then, query.person)) or HALL


def picture_of(
    visibility: Visibility, then: Meeting, query: ReplayQuery, at: int
) -> ScreenSnapshot:
    """Return a screen's frames for the meeting `then`, with its clock at `at`.

    If the visitor may not see the screen, return only the reason.
    """
    person, viewer = _user_of_screen(then, query, room := room_of(then, query))
    if viewer is None:
        return ScreenSnapshot(withheld="no_tablet")
    if query.screen is not Screen.TABLET and room != query.room:
        return ScreenSnapshot(withheld="no_room")
    view = views.ViewContext(then, room, viewer)
    if visibility.is_closed_at(then.number) and not view.hidden:
        return ScreenSnapshot(withheld="closed")
    if view.place.item in visibility.secrets.items and not view.hidden:
        return ScreenSnapshot(withheld="secret")
    meeting = visibility.secrets.redact_items(then if view.hidden else visibility.known(then))
    parts = _parts(views.ViewContext(meeting, room, viewer), person)
    privacy_filter = PrivacyFilter(then, visibility.replay.end, visibility.visitor)
    privacy_filter.apply(parts)
    parts = visibility.secrets.redact_parts(parts)
    welcome = wire.Welcome("", query.screen, person, viewer, room, at, latest=True)
    return ScreenSnapshot(
        frames=msgspec.json.encode([welcome, wire.Snapshot(then.number, parts)]).decode(),
        omitted=tuple(sorted(privacy_filter.omitted)),
        presented=parts.get("presentation", {}).get("version", 0),
        page=parts.get("presentation", {}).get("page", 0),
        sitting=then.sitting or "",
        clips=_clips(view),
    )


def _user_of_screen(then: Meeting, query: ReplayQuery, room: str) -> tuple[str, ViewerKind | None]:
    """Return who used the wanted screen, and their viewer kind; None if they had no tablet."""
    match query.screen:
        case Screen.HALL:
            return "", ViewerKind.HALL
        case Screen.DESK:
            return then.rooms[room].presiding or "", ViewerKind.DESK
    roles = then.roles_of(query.person, room)
    return query.person, viewer_for(Screen.TABLET, roles, then, query.person)


def _parts(view: views.ViewContext, person: str) -> dict[str, Any]:
    """Return all parts of the state that a screen receives, as JSON values."""
    parts = {name: views.part_json(name, view) for name in views.parts_for(view.viewer)}
    return parts | {"own": views.own_json(view.meeting, person, view.room, view.viewer)}


def _clips(view: views.ViewContext) -> tuple[str, ...]:
    """Return the names of the clips of the speech and the vote that are under way."""
    speech, vote = view.place.speech, view.place.vote
    return (*([f"speech-{speech.id}"] if speech else ()), *([f"vote-{vote}"] if vote else ()))
