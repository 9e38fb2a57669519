"""The machines on which card and PIN open the desk, as the technician sets them up."""

from starlette.responses import Response

from hub.auth import desks, devices
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.rendering import show

PAGE = "/office/desks"


def every(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show the desks' machines, and how another becomes one."""
    return show(
        ask,
        "accounts/desks.html",
        400 if refusal else 200,
        refusal=refusal,
        desks={id: devices.mark(id) for id in desks.every(ask.site.doors)},
        mark=devices.mark(ask.here.visit.device),
        typed=ask.form.get("mark", ""),
    )


def make(ask: Ask) -> Response:
    """Make the machine with a mark a desk, or this one, which then waits for the chair."""
    doors, own = ask.site.doors, ask.here.visit
    devices.arrive(doors, own, ask.now)
    try:
        id = desks.marked(doors, ask.form["mark"]) if "mark" in ask.form else own.device
    except Refused as refusal:
        return every(ask, refusal)
    desks.appoint(doors, id, ask.by, ask.now, desk=True)
    return ask.go("/sign-in" if id == own.device else PAGE)


def end(ask: Ask) -> Response:
    """Let a machine be a desk no longer."""
    desks.appoint(ask.site.doors, ask.form.get("device", ""), ask.by, ask.now, desk=False)
    return ask.go(PAGE)
