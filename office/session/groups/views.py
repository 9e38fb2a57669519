"""The page of the groups: made, led, and the delegates shared out among them."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from hub.errors import UserError
from hub.meeting.kinds import Stage
from hub.meeting.sitting.group_rooms import GiveUpGroupRoom, ShareDelegatesOut, shares_of
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import told_apart
from office.kit.fingerprints import fingerprint_of
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.session.access import SessionContext, get_session, require_unchanged, run_commands
from office.session.groups import rules

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.sitting.group_rooms import Share
    from hub.meeting.state.meeting import Meeting, Room
    from hub.web.requests import PageRequest

FIELDS = 1500  # one for every delegate and every delegate group


def index(request: PageRequest) -> Response:
    """Show every group; asked for, the sharing is filled in with a suggestion and not stored."""
    context = get_session(request)
    told = rules.suggested(context.meeting) if "suggest" in request.query else None
    return _front(request, context, told)


def make(request: PageRequest) -> Response:
    """Make some rooms more."""
    context = get_session(request)
    try:
        run_commands(
            request, context, *rules.new_rooms(context.meeting, request.form.get("count", ""))
        )
    except UserError as error:
        return _front(request, context, refusal=error, refused="make")
    return request.redirect(f"{context.path}/groups?saved")


def change(request: PageRequest) -> Response:
    """Call a group something else, or let others lead it."""
    context = get_session(request)
    room = context.meeting.rooms.get(request.path["room"])
    if room is None:
        raise UserError("unknown_room")
    try:
        require_unchanged(request, _led(room))
        run_commands(request, context, *rules.changed(room, request.form))
    except UserError as error:
        return _front(request, get_session(request), refusal=error, refused=room.id)
    return request.redirect(f"{context.path}/groups?saved")


def give_up(request: PageRequest) -> Response:
    """Give a group up in which nothing has happened."""
    context = get_session(request)
    try:
        run_commands(request, context, GiveUpGroupRoom(room=request.path["room"]))
    except UserError as error:
        return _front(request, context, refusal=error, refused=request.path["room"])
    return request.redirect(f"{context.path}/groups?saved")


def share(request: PageRequest) -> Response:
    """Share the delegates out as the form says; what another has changed is not undone."""
    context = get_session(request)
    seen = shares_of(context.meeting)
    filled = rules.filled_in(context.meeting, request.form)
    try:
        require_unchanged(request, seen)
        run_commands(request, context, ShareDelegatesOut(seen=seen, shares=filled))
    except UserError as error:
        return _front(request, context, filled, error, "share")
    return request.redirect(f"{context.path}/groups?saved#share")


def _front(
    request: PageRequest,
    context: SessionContext,
    told: tuple[Share, ...] | None = None,
    refusal: UserError | None = None,
    refused: str = "",
) -> Response:
    meeting = context.meeting
    return render(
        request,
        "groups/front.html",
        held=context,
        page="groups",
        refusal=refusal,
        refused=refused,
        saved="saved" in request.query,
        suggested="suggest" in request.query,
        open=_open(context),
        figures=rules.figures(meeting),
        leads=rules.leads(meeting),
        wanted=rules.wanted(meeting),
        most=rules.MOST_AT_ONCE,
        sections=load_sections(request, Slot.GROUPS, f"session:{context.number}"),
        **_choices(meeting, shares_of(meeting) if told is None else told),
    )


def _choices(meeting: Meeting, shares: tuple[Share, ...]) -> dict[str, object]:
    """Return whom the forms offer, and where each stands in them."""
    people = sorted(told_apart(meeting).values(), key=lambda person: sort_key(person.name))
    return {
        "people": people,
        "delegates": [person for person in people if person.mandate],
        "sizes": Counter(person.group for person in people if person.mandate),
        "groups_at": {group: entry.room for entry in shares for group in entry.groups},
        "people_at": {person: entry.room for entry in shares for person in entry.members},
        "seen": fingerprint_of(shares_of(meeting)),
        "led_mark": lambda room: fingerprint_of(_led(room)),
    }


def _led(room: Room) -> tuple[str, str | None, str | None]:
    return room.name, room.presiding, room.secretary


def _open(context: SessionContext) -> bool:
    """Say whether anything can still be changed: a closed session's record stands."""
    return context.meeting.session.stage is not Stage.CLOSED
