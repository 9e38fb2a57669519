"""The administrator's pages: everybody's account, and what to do when somebody can't get in."""

from collections.abc import Callable
from contextlib import suppress

from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.auth import accounts, identities, links, lockout, rights, sessions
from hub.auth.links import Purpose
from hub.errors import UserError
from hub.meeting.people import Role
from hub.web.links import qr_data_uri
from hub.web.requests import PageRequest
from hub.web.users import roles_expected
from office.accounts.management import (
    STANDING,
    close_account,
    copy_closed,
    hand_over,
    selected_roles,
)
from office.accounts.reauthentication import reauthenticated
from office.kit.changes import change
from office.kit.edit_conflicts import merged_ticks
from office.kit.holdings import handover
from office.kit.holdings.departure import departure_of
from office.kit.rendering import render
from office.kit.shortcuts import or_404


def act(request: PageRequest) -> Response:
    """Do one of the acts an administrator has for an account."""
    doing = or_404(_ACTS.get(request.path["act"]))
    person = request.path["person"]
    handler = handover.with_review(lambda sent: doing(sent, person))
    if doing in (
        _set_up,
        _set_standing,
        _unlock,
    ):  # each could lead to an administrator's fresh sign-in
        return reauthenticated(handler)(request)
    return handler(request)


def _set_standing(request: PageRequest, who: str) -> Response:
    held = accounts.find(request.site.auth, who).standing
    ticked = merged_ticks(request.form, "standing", selected_roles(request), held)
    roles = frozenset(role for role in STANDING if role in ticked)
    if who == request.session.person and Role.ADMINISTRATOR not in roles:
        raise UserError("doors.not_oneself")
    if held - roles:
        _review(request, who, roles=roles | request.site.roles_of(who))
    accounts.set_standing(request.site.auth, who, roles, request.acting_user, request.now)
    if held - roles:
        hand_over(request, who, former_roles=held)
    return request.redirect(f"/office/people/{who}")


def _new_pin(request: PageRequest, who: str) -> Response:
    pin = accounts.new_pin(request.site.auth, who, request.acting_user, request.now)
    if "sign_out" in request.form:
        handover.sign_out_devices(request, who)
    return _issued(request, who, "doors.new_pin", pin=pin)


def _new_card(request: PageRequest, who: str) -> Response:
    card = accounts.new_card(request.site.auth, who, request.acting_user, request.now)
    return _issued(request, who, "doors.new_card", card=card)


def _set_up(request: PageRequest, who: str) -> Response:
    token = links.issue(request.site.auth, who, Purpose.SET_UP, request.acting_user, request.now)
    return _issued(request, who, "doors.new_set_up", link=f"{request.origin}/set-up/{token}")


def _sign_in_link(request: PageRequest, who: str) -> Response:
    """Issue a link to a seat, or to an operator's room; all other duties need the password."""
    purpose = (
        Purpose.ROOM
        if rights.is_only_room_operator(roles_expected(request.site, who))
        else Purpose.SEAT
    )
    token = links.issue(request.site.auth, who, purpose, request.acting_user, request.now)
    return _issued(request, who, "doors.new_link", link=f"{request.origin}/in/{token}")


def _close(request: PageRequest, who: str) -> Response:
    if accounts.find(request.site.auth, who).person != request.session.person:
        _review(request, who, closing=True)
    close_account(request, who)
    return request.redirect(f"/office/people/{who}")


def _open(request: PageRequest, who: str) -> Response:
    if accounts.find(request.site.auth, who).closed:  # an older version ended nothing on closing
        site, by = request.site, request.acting_user
        with suppress(SQLAlchemyError), change(site.office, by, request.now) as tx:
            handover.end_access(tx, departure_of(tx.connection, request, who))
    accounts.set_closed(request.site.auth, who, False, request.acting_user, request.now)
    copy_closed(request)
    return request.redirect(f"/office/people/{who}")


def _review(
    request: PageRequest, who: str, *, roles: frozenset[Role] | None = None, closing: bool = False
) -> None:
    """Show first what somebody holds, if the form asks for that and the office's database works."""
    with suppress(SQLAlchemyError), request.site.office.connect() as connection:
        departure = departure_of(connection, request, who, roles=roles, closing=closing)
        handover.review(connection, departure)


def _unlock(request: PageRequest, who: str) -> Response:
    lockout.unlock(request.site.auth, who, request.acting_user, request.now)
    return request.redirect(f"/office/people/{who}")


def _unlink(request: PageRequest, who: str) -> Response:
    identities.unlink(request.site.auth, who, request.acting_user, request.now)
    return request.redirect(f"/office/people/{who}")


def _sign_out(request: PageRequest, who: str) -> Response:
    keep = request.session.id if who == request.session.person else ""
    sessions.revoke_person(request.site.auth, who, request.acting_user, request.now, keep=keep)
    return request.redirect(f"/office/people/{who}")


def _end_session(request: PageRequest, who: str) -> Response:
    theirs = {session.id for session in sessions.of_person(request.site.auth, who, request.now)}
    wanted = request.form.get("session", "")
    if wanted not in theirs:
        raise UserError("doors.session_gone")
    sessions.revoke(request.site.auth, wanted, request.acting_user, request.now)
    return request.redirect(f"/office/people/{who}")


def _issued(
    request: PageRequest, who: str, heading: str, *, pin: str = "", card: str = "", link: str = ""
) -> Response:
    """Show a secret the only time it can be read; the page is kept nowhere."""
    return render(
        request,
        "accounts/issued.html",
        account=accounts.find(request.site.auth, who),
        heading=heading,
        pin=pin,
        card=card,
        link=link,
        picture=qr_data_uri(card or link) if card or link else "",
        link_hours=request.site.auth.settings.set_up_link_hours,
    )


_ACTS: dict[str, Callable[[PageRequest, str], Response]] = {
    "pin": _new_pin,
    "card": _new_card,
    "set-up": _set_up,
    "link": _sign_in_link,
    "standing": _set_standing,
    "close": _close,
    "open": _open,
    "unlock": _unlock,
    "unlink": _unlink,
    "sign-out": _sign_out,
    "session": _end_session,
}
