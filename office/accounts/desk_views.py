"""The machines on which card and PIN open the desk, as the technician sets them up."""

from contextlib import suppress

from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from hub.auth import desks, devices
from hub.meeting.base import UserError
from hub.web.requests import PageRequest
from office.kit.rendering import render

PAGE = "/office/desks"


def every(request: PageRequest, error: UserError | None = None) -> Response:
    """Show the desks' machines, and how another becomes one."""
    with suppress(DBAPIError):  # the mark shown must be known, but a full disk must not hide it
        devices.record_seen(request.site.auth, request.user.visit, request.now)
    return render(
        request,
        "accounts/desks.html",
        refusal=error,
        desks={id: devices.short_id(id) for id in desks.list_desks(request.site.auth)},
        mark=devices.short_id(request.user.visit.device),
        typed=request.form.get("mark", ""),
    )


def make(request: PageRequest) -> Response:
    """Make the machine with a mark a desk, or this one, which then waits for the chair."""
    auth, client_info = request.site.auth, request.user.visit
    devices.record_seen(auth, client_info, request.now)
    try:
        id = (
            desks.find_by_short_id(auth, request.form["mark"])
            if "mark" in request.form
            else client_info.device
        )
    except UserError as error:
        return every(request, error)
    desks.set_desk(auth, id, request.acting_user, request.now, desk=True)
    return request.redirect("/sign-in" if id == client_info.device else PAGE)


def end(request: PageRequest) -> Response:
    """Let a machine be a desk no longer."""
    desks.set_desk(
        request.site.auth,
        request.form.get("device", ""),
        request.acting_user,
        request.now,
        desk=False,
    )
    return request.redirect(PAGE)
