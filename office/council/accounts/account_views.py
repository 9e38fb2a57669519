"""What an administrator can do to an account: duties, credentials, locks and closing."""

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
from office.council.accounts.management import (
    STANDING,
    close_account,
    copy_closed,
    hand_over,
    selected_roles,
)
from office.council.accounts.reauthentication import reauthenticated
from office.kit.changes import change
from office.kit.edit_conflicts import merged_ticks
from office.kit.holdings import handover
from office.kit.holdings.departure import departure_of
from office.kit.rendering import render
from office.kit.shortcuts import or_404


def act(request: PageRequest) -> Response:
    action = or_404(_ACTS.get(request.path["act"]))
    person = request.path["person"]
    handler = handover.with_review(lambda sent: action(sent, person))
    # Each of these could lead to a fresh sign-in as an administrator.
    if action in (_set_up, _set_standing, _unlock):
        return reauthenticated(handler)(request)
    return handler(request)


def _set_standing(request: PageRequest, person: str) -> Response:
    held = accounts.find(request.site.auth, person).standing
    ticked = merged_ticks(request.form, "standing", selected_roles(request), held)
    roles = frozenset(role for role in STANDING if role in ticked)
    if person == request.session.person and Role.ADMINISTRATOR not in roles:
        raise UserError("doors.not_oneself")
    if held - roles:
        _review(request, person, roles=roles | request.site.roles_of(person))
    accounts.set_standing(request.site.auth, person, roles, request.acting_user, request.now)
    request.site.sessions.outlines()  # reads again which accounts are unchecked
    if held - roles:
        hand_over(request, person, former_roles=held)
    return request.redirect(f"/office/people/{person}")


def _new_pin(request: PageRequest, person: str) -> Response:
    pin = accounts.new_pin(request.site.auth, person, request.acting_user, request.now)
    if "sign_out" in request.form:
        handover.sign_out_devices(request, person)
    return _issued(request, person, "doors.new_pin", pin=pin)


def _new_card(request: PageRequest, person: str) -> Response:
    card = accounts.new_card(request.site.auth, person, request.acting_user, request.now)
    return _issued(request, person, "doors.new_card", card=card)


def _set_up(request: PageRequest, person: str) -> Response:
    token = links.issue(request.site.auth, person, Purpose.SET_UP, request.acting_user, request.now)
    return _issued(request, person, "doors.new_set_up", link=f"{request.origin}/set-up/{token}")


def _sign_in_link(request: PageRequest, person: str) -> Response:
    """Issue a link to a seat, or to an operator's room; all other duties need the password."""
    purpose = (
        Purpose.ROOM
        if rights.is_only_room_operator(roles_expected(request.site, person))
        else Purpose.SEAT
    )
    token = links.issue(request.site.auth, person, purpose, request.acting_user, request.now)
    return _issued(request, person, "doors.new_link", link=f"{request.origin}/in/{token}")


def _close(request: PageRequest, person: str) -> Response:
    """Close an account, after asking what becomes of its work and access."""
    if accounts.find(request.site.auth, person).person != request.session.person:
        _review(request, person, closing=True)
    close_account(request, person)
    return request.redirect(f"/office/people/{person}")


def _open(request: PageRequest, person: str) -> Response:
    if accounts.find(request.site.auth, person).closed:  # an older version ended nothing on closing
        site, by = request.site, request.acting_user
        with suppress(SQLAlchemyError), change(site.office, by, request.now) as tx:
            handover.end_access(tx, departure_of(tx.connection, request, person))
    accounts.set_closed(request.site.auth, person, False, request.acting_user, request.now)
    copy_closed(request)
    return request.redirect(f"/office/people/{person}")


def _review(
    request: PageRequest,
    person: str,
    *,
    roles: frozenset[Role] | None = None,
    closing: bool = False,
) -> None:
    """Ask first what becomes of somebody's holdings, if the form wants that.

    The question is skipped if the office's database fails.
    """
    with suppress(SQLAlchemyError):
        departure = departure_of(request.db, request, person, roles=roles, closing=closing)
        handover.review(request.db, departure)


def _unlock(request: PageRequest, person: str) -> Response:
    lockout.unlock(request.site.auth, person, request.acting_user, request.now)
    return request.redirect(f"/office/people/{person}")


def _unlink(request: PageRequest, person: str) -> Response:
    identities.unlink(request.site.auth, person, request.acting_user, request.now)
    return request.redirect(f"/office/people/{person}")


def _sign_out(request: PageRequest, person: str) -> Response:
    keep = request.session.id if person == request.session.person else ""
    sessions.revoke_person(request.site.auth, person, request.acting_user, request.now, keep=keep)
    return request.redirect(f"/office/people/{person}")


def _end_session(request: PageRequest, person: str) -> Response:
    theirs = {session.id for session in sessions.of_person(request.site.auth, person, request.now)}
    wanted = request.form.get("session", "")
    if wanted not in theirs:
        raise UserError("doors.session_gone")
    sessions.revoke(request.site.auth, wanted, request.acting_user, request.now)
    return request.redirect(f"/office/people/{person}")


def _issued(
    request: PageRequest,
    person: str,
    heading: str,
    *,
    pin: str = "",
    card: str = "",
    link: str = "",
) -> Response:
    """Show a newly issued secret. This is the only time that it can be read."""
    return render(
        request,
        "accounts/issued.html",
        account=accounts.find(request.site.auth, person),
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
