"""What one screen was sent at a past moment: the hub's own views, as far as a visitor may see."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec

from hub import wire
from hub.meeting import views
from hub.meeting.base import HALL
from hub.meeting.eyes import Eyes
from hub.meeting.sight import eyes_for
from hub.meeting.sitting.discussion import discussing_in
from office.record.replay.discretion import Discretion
from office.record.replay.shapes import Picture, Screen

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting
    from office.record.replay.shapes import Sought
    from office.record.replay.sight import Sight


def room_of(then: Meeting, sought: Sought) -> str:
    """Return where the screen stood; a tablet follows its delegate into their group's room."""
    if sought.screen is not Screen.TABLET:
        return sought.room if sought.room in then.rooms else HALL
    return (sought.person in then.people and discussing_in(then, sought.person)) or HALL


def picture_of(sight: Sight, then: Meeting, sought: Sought, at: int) -> Picture:
    """Return the screen after an event, its clock standing at `at`."""
    person, eyes = _in_front(then, sought, room := room_of(then, sought))
    if eyes is None:
        return Picture(withheld="no_tablet")
    if sought.screen is not Screen.TABLET and room != sought.room:
        return Picture(withheld="no_room")
    look = views.Look(then, room, eyes)
    if sight.veiled(then.number) and not look.hidden:
        return Picture(withheld="closed")
    if look.place.item in sight.secrets.items and not look.hidden:
        return Picture(withheld="secret")
    known = sight.secrets.unnamed(then if look.hidden else sight.known(then))
    parts = _parts(views.Look(known, room, eyes), person)
    discretion = Discretion(then, sight.reel.end, sight.visitor)
    discretion.keep(parts)
    parts = sight.secrets.sifted(parts)
    welcome = wire.Welcome("", sought.screen, person, eyes, room, at, latest=True)
    return Picture(
        frames=msgspec.json.encode([welcome, wire.Snapshot(then.number, parts)]).decode(),
        omitted=tuple(sorted(discretion.omitted)),
        presented=parts.get("presentation", {}).get("version", 0),
        page=parts.get("presentation", {}).get("page", 0),
        sitting=then.sitting or "",
        clips=_clips(look),
    )


def _in_front(then: Meeting, sought: Sought, room: str) -> tuple[str, Eyes | None]:
    match sought.screen:
        case Screen.HALL:
            return "", Eyes.HALL
        case Screen.DESK:
            return then.rooms[room].presiding or "", Eyes.DESK
    roles = then.roles_of(sought.person, room)
    return sought.person, eyes_for(Screen.TABLET, roles, then, sought.person)


def _parts(look: views.Look, person: str) -> dict[str, Any]:
    parts = {name: views.show(name, look) for name in views.parts_for(look.eyes)}
    return parts | {"own": views.own(look.meeting, person, look.room, look.eyes)}


def _clips(look: views.Look) -> tuple[str, ...]:
    speech, vote = look.place.speech, look.place.vote
    return (*([f"speech-{speech.id}"] if speech else ()), *([f"vote-{vote}"] if vote else ()))
