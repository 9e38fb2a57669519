"""The clerk's page of devices: which are locked, whose seat a tablet stands on."""

from contextlib import suppress

from starlette.responses import Response

from hub.auth import accounts, devices
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.accounts import finding
from office.kit.rendering import show


def every(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show the devices, locked ones first."""
    doors = ask.site.doors
    known = finding.accounts_apart(ask.site.at_hand(), accounts.every(doors))
    names = {account.person: account for account in known}
    return show(
        ask,
        "accounts/devices.html",
        400 if refusal else 200,
        refusal=refusal,
        form=ask.form,
        people=ask.site.at_hand().people,
        devices=devices.every(doors),
        names=names,
    )


def unlock(ask: Ask) -> Response:
    """Let a device try again: one touch."""
    devices.unlock(ask.site.doors, ask.form.get("device", ""), ask.by, ask.now)
    return ask.go("/office/devices")


def bind(ask: Ask) -> Response:
    """Say on whose seat a tablet stands, or on nobody's."""
    typed = ask.form.get("person", "").strip()
    try:
        person = _whose(ask, typed) if typed else None
    except Refused as refusal:
        return every(ask, refusal)
    devices.bind(ask.site.doors, ask.form.get("device", ""), person, ask.by, ask.now)
    return ask.go("/office/devices")


def _whose(ask: Ask, typed: str) -> str:
    """Return whom a number or sign-in name means, else a seat or a name."""
    with suppress(Refused):
        return accounts.named(ask.site.doors, typed).person
    meeting = ask.site.at_hand()
    found = finding.seated_at(meeting, typed) or finding.called(meeting, typed)
    if len(found) != 1:
        raise Refused("doors.seat_several" if found else "doors.seat_nobody", typed=typed)
    return found[0]
