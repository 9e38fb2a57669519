"""The page of devices: desk machines, hall displays and the delegates' tablets."""

from contextlib import suppress

from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from hub.auth import accounts, desks, devices, pairing, sessions
from hub.errors import UserError
from hub.meeting.base import HALL
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.council.accounts import lookup
from office.council.accounts.paths import DEVICES
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.roles import OPERATORS

NAME_LENGTH = 60


def index(request: PageRequest, error: UserError | None = None) -> Response:
    """List the devices. Those who are not operators see only the desk machines."""
    auth = request.site.auth
    with suppress(DBAPIError):  # the mark shown must be known, but a full disk must not hide it
        devices.record_seen(auth, request.user.visit, request.now)
    operates = request.user.may(OPERATORS)  # a secretary sees only the desk machines
    meeting = request.site.council_session()
    known = lookup.accounts_apart(meeting, accounts.list_accounts(auth))
    displays = pairing.displays(auth) if operates else []
    return render(
        request,
        "accounts/devices.html",
        refusal=error,
        form=request.form,
        operates=operates,
        enrols=operates and auth.settings.has_security_level,
        desks={id: devices.short_id(id) for id in desks.list_desks(auth)},
        mark=devices.short_id(request.user.visit.device),
        displays=[
            (display, sessions.of_person(auth, display.id, request.now)) for display in displays
        ],
        sections=load_sections(request, Slot.DISPLAYS, ""),
        rooms=_rooms(request),
        devices=devices.list_devices(auth) if operates else [],
        people=meeting.people,
        names={account.person: account for account in known},
    )


def make_desk(request: PageRequest) -> Response:
    """Make the machine with the typed mark a desk. Without a mark, make this one a desk."""
    auth = request.site.auth
    this_device = request.user.visit.device
    devices.record_seen(auth, request.user.visit, request.now)
    try:
        id = (
            desks.find_by_short_id(auth, request.form["mark"])
            if "mark" in request.form
            else this_device
        )
    except UserError as error:
        return index(request, error)
    desks.set_desk(auth, id, request.acting_user, request.now, desk=True)
    return request.redirect("/sign-in" if id == this_device else DEVICES)


def end_desk(request: PageRequest) -> Response:
    device = request.form.get("device", "")
    desks.set_desk(request.site.auth, device, request.acting_user, request.now, desk=False)
    return request.redirect(DEVICES)


def pair_display(request: PageRequest) -> Response:
    name = within(" ".join(request.form.get("name", "").split()), NAME_LENGTH)
    digits = request.form.get("digits", "")
    room = request.form.get("room") or HALL
    try:
        if not name:
            raise UserError("doors.name_needed")
        if room != HALL and room not in _rooms(request):
            raise UserError("unknown_room")
        pairing.pair_display(
            request.site.auth, digits, name, room, request.acting_user, request.now
        )
    except UserError as error:
        return index(request, error)
    return request.redirect(DEVICES)


def sign_out_display(request: PageRequest) -> Response:
    display = request.form.get("display", "")
    sessions.revoke_person(request.site.auth, display, request.acting_user, request.now)
    return request.redirect(DEVICES)


def _rooms(request: PageRequest) -> dict[str, str]:
    rooms = request.site.council_session().rooms | request.site.at_hand().rooms
    return {room.id: room.name for room in rooms.values() if not room.aside}


def unlock(request: PageRequest) -> Response:
    """Unlock a device, so that somebody can try to sign in on it again."""
    devices.unlock(
        request.site.auth, request.form.get("device", ""), request.acting_user, request.now
    )
    return request.redirect(DEVICES)


def bind(request: PageRequest) -> Response:
    raw_value = request.form.get("person", "").strip()
    try:
        person = _find_person(request, raw_value) if raw_value else None
    except UserError as error:
        return index(request, error)
    devices.bind(
        request.site.auth, request.form.get("device", ""), person, request.acting_user, request.now
    )
    return request.redirect(DEVICES)


def enrol(request: PageRequest) -> Response:
    """Bind the device with a mark to a delegate, who can then sign in on it from anywhere."""
    auth = request.site.auth
    try:
        id = desks.find_by_short_id(auth, request.form.get("device_mark", ""))
        person = _find_person(request, request.form.get("owner", "").strip())
    except UserError as error:
        return index(request, error)
    devices.bind(auth, id, person, request.acting_user, request.now, enrolled=True)
    return request.redirect(f"{DEVICES}#tablets")


def _find_person(request: PageRequest, raw_value: str) -> str:
    """Return the person whom a number, sign-in name, seat or name means. Refuse if unclear."""
    with suppress(UserError):
        return accounts.find_by_identifier(request.site.auth, raw_value).person
    meeting = request.site.council_session()
    results = lookup.find_by_seat(meeting, raw_value) or lookup.find_by_name(meeting, raw_value)
    if len(results) != 1:
        raise UserError("doors.seat_several" if results else "doors.seat_nobody", typed=raw_value)
    return results[0]
