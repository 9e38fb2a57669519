"""The page on which discussion groups are created and get their leaders and members."""

from collections import Counter

from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.kinds import Stage
from hub.meeting.sitting.group_rooms import GiveUpGroupRoom, Share, ShareDelegatesOut, shares_of
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting, Room
from hub.web.requests import PageRequest
from office.kit.fingerprints import fingerprint_of
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.sessions.session.access import (
    SessionContext,
    get_session,
    known_session,
    require_unchanged,
    run_commands,
)
from office.sessions.session.groups import rules

FIELDS = 1500  # one for every delegate and every delegate group


def index(request: PageRequest) -> Response:
    """Show the groups. With `?suggest`, fill in a suggested assignment without storing it."""
    context = get_session(request)
    suggestion = rules.suggested(context.meeting) if "suggest" in request.query else None
    return _front(request, context, suggestion)


def make(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        run_commands(
            request, context, *rules.new_rooms(context.meeting, request.form.get("count", ""))
        )
    except UserError as error:
        return _front(request, context, refusal=error, refused="make")
    return request.redirect(f"{context.path}/groups?saved")


def change(request: PageRequest) -> Response:
    context = get_session(request)
    room = context.meeting.rooms.get(request.path["room"])
    if room is None:
        raise UserError("unknown_room")
    try:
        require_unchanged(request, _editable_fields(room))
        run_commands(request, context, *rules.changed(room, request.form))
    except UserError as error:
        return _front(request, get_session(request), refusal=error, refused=room.id)
    return request.redirect(f"{context.path}/groups?saved")


def give_up(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        run_commands(request, context, GiveUpGroupRoom(room=request.path["room"]))
    except UserError as error:
        return _front(request, context, refusal=error, refused=request.path["room"])
    return request.redirect(f"{context.path}/groups?saved")


def share(request: PageRequest) -> Response:
    """Assign the delegates as the form says, unless somebody has changed that meanwhile."""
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
    shares: tuple[Share, ...] | None = None,
    refusal: UserError | None = None,
    refused: str = "",
) -> Response:
    """Render the page of the discussion groups.

    `shares` is an assignment of delegates to rooms, shown in place of the stored one. `refused`
    names the form that caused `refusal`: "make", "share" or a room's id.
    """
    meeting = context.meeting
    return render(
        request,
        "groups/front.html",
        held=known_session(request, context),
        page="groups",
        refusal=refusal,
        refused=refused,
        saved="saved" in request.query,
        suggested="suggest" in request.query,
        open=_is_editable(context),
        figures=rules.figures(meeting),
        leads=rules.leads(meeting),
        wanted=rules.wanted(meeting),
        most=rules.MOST_AT_ONCE,
        sections=load_sections(request, Slot.GROUPS, f"session:{context.number}"),
        **_choices(meeting, shares_of(meeting) if shares is None else shares),
    )


def _choices(meeting: Meeting, shares: tuple[Share, ...]) -> dict[str, object]:
    people = sorted(told_apart(meeting).values(), key=lambda person: sort_key(person.name))
    return {
        "people": people,
        "delegates": [person for person in people if person.mandate],
        "sizes": Counter(person.group for person in people if person.mandate),
        "groups_at": {group: entry.room for entry in shares for group in entry.groups},
        "people_at": {person: entry.room for entry in shares for person in entry.members},
        "seen": fingerprint_of(shares_of(meeting)),
        "led_mark": lambda room: fingerprint_of(_editable_fields(room)),
    }


def _editable_fields(room: Room) -> tuple[str, str | None, str | None]:
    return room.name, room.presiding, room.secretary


def _is_editable(context: SessionContext) -> bool:
    """Return whether the groups can still be changed, which is until the session closes."""
    return context.meeting.session.stage is not Stage.CLOSED
