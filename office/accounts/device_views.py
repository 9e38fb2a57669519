"""The clerk's page of devices: which are locked, whose seat a tablet stands on."""

from contextlib import suppress

from starlette.responses import Response

from hub.auth import accounts, devices
from hub.meeting.base import UserError
from hub.web.requests import PageRequest
from office.accounts import lookup
from office.kit.rendering import render


def every(request: PageRequest, error: UserError | None = None) -> Response:
    """Show the devices, locked ones first."""
    auth = request.site.auth
    known = lookup.accounts_apart(request.site.council_session(), accounts.list_accounts(auth))
    names = {account.person: account for account in known}
    return render(
        request,
        "accounts/devices.html",
        refusal=error,
        form=request.form,
        people=request.site.council_session().people,
        devices=devices.list_devices(auth),
        names=names,
    )


def unlock(request: PageRequest) -> Response:
    """Let a device try again: one touch."""
    devices.unlock(
        request.site.auth, request.form.get("device", ""), request.acting_user, request.now
    )
    return request.redirect("/office/devices")


def bind(request: PageRequest) -> Response:
    """Say on whose seat a tablet stands, or on nobody's."""
    raw_value = request.form.get("person", "").strip()
    try:
        person = _whose(request, raw_value) if raw_value else None
    except UserError as error:
        return every(request, error)
    devices.bind(
        request.site.auth, request.form.get("device", ""), person, request.acting_user, request.now
    )
    return request.redirect("/office/devices")


def _whose(request: PageRequest, raw_value: str) -> str:
    """Return whom a number or sign-in name means, else a seat or a name."""
    with suppress(UserError):
        return accounts.find_by_identifier(request.site.auth, raw_value).person
    meeting = request.site.council_session()
    results = lookup.find_by_seat(meeting, raw_value) or lookup.called(meeting, raw_value)
    if len(results) != 1:
        raise UserError("doors.seat_several" if results else "doors.seat_nobody", typed=raw_value)
    return results[0]
