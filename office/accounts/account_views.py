"""The administrator's pages: everybody's account, and what to do when somebody can't get in."""

import logging
import re
from collections.abc import Callable
from contextlib import suppress

from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.auth import accounts, identities, links, lockout, rights, sessions
from hub.auth.links import Purpose
from hub.meeting.base import UserError
from hub.meeting.people import Role
from hub.web.links import qr_data_uri
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from hub.web.users import roles_expected
from office.accounts.reauthentication import reauthenticated
from office.kit.changes import change
from office.kit.edit_conflicts import merged_ticks
from office.kit.holdings import handover
from office.kit.holdings.departure import departure_of
from office.kit.rendering import render
from office.kit.rights.closed_accounts import copy_closed_accounts
from office.kit.shortcuts import or_404

log = logging.getLogger(__name__)

NAME_LENGTH = 100
LOGIN = re.compile(r"[a-z0-9][a-z0-9._-]{1,39}")
STANDING = (Role.ADMINISTRATOR, Role.SECRETARY, Role.CLERK, Role.TECHNICIAN)


def new_account_context(request: PageRequest) -> dict[str, object]:
    """Return what the macro `new_account` shows."""
    return {
        "standing": STANDING,
        "ticked": _selected_account_roles(request),
        "form": request.form,
        "is_open": bool(request.form) or request.query.get("add") == "staff",
    }


def create_account(request: PageRequest) -> str:
    """Make a staff account from the form and return its id. The caller checks the user's rights."""
    name = within(" ".join(request.form.get("name", "").split()), NAME_LENGTH)
    login = request.form.get("login", "").strip().lower()
    if not name or not LOGIN.fullmatch(login):
        raise UserError("doors.account_needs")
    new_account = accounts.NewAccount(
        person=login, name=name, standing=tuple(_selected_account_roles(request))
    )
    accounts.add(request.site.auth, new_account, request.acting_user, request.now)
    return login


def account_context(request: PageRequest, person: str) -> dict[str, object]:
    """Return what the macro `account_panel` shows. The caller checks the user's rights."""
    return {
        "sessions": sessions.of_person(request.site.auth, person, request.now),
        "standing": STANDING,
        "lock": lockout.find_lock(request.site.auth, person, request.now),
        "identity": identities.find(request.site.auth, person),
    }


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


def _selected_account_roles(request: PageRequest) -> frozenset[Role]:
    return frozenset(role for role in STANDING if f"role-{role}" in request.form)


def _set_standing(request: PageRequest, who: str) -> Response:
    held = accounts.find(request.site.auth, who).standing
    ticked = merged_ticks(request.form, "standing", _selected_account_roles(request), held)
    roles = frozenset(role for role in STANDING if role in ticked)
    if who == request.session.person and Role.ADMINISTRATOR not in roles:
        raise UserError("doors.not_oneself")
    if held - roles:
        _review(request, who, roles=roles | request.site.roles_of(who))
    accounts.set_standing(request.site.auth, who, roles, request.acting_user, request.now)
    if held - roles:
        _hand_over(request, who, former_roles=held)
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


def close_account(request: PageRequest, who: str) -> None:
    """Close an account, and hand over or end what it holds. The caller checks the user's rights."""
    if who == request.session.person:
        raise UserError("doors.not_oneself")
    accounts.set_closed(request.site.auth, who, True, request.acting_user, request.now)
    links.revoke_links(request.site.auth, who, request.acting_user, request.now)
    sessions.revoke_person(request.site.auth, who, request.acting_user, request.now)
    _copy_closed(request)
    _hand_over(request, who)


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
    _copy_closed(request)
    return request.redirect(f"/office/people/{who}")


def _review(
    request: PageRequest, who: str, *, roles: frozenset[Role] | None = None, closing: bool = False
) -> None:
    """Show first what somebody holds, if the form asks for that and the office's database works."""
    with suppress(SQLAlchemyError), request.site.office.connect() as connection:
        departure = departure_of(connection, request, who, roles=roles, closing=closing)
        handover.review(connection, departure)


def _hand_over(
    request: PageRequest, who: str, *, former_roles: frozenset[Role] = frozenset()
) -> None:
    """Hand over what an account holds.

    If the office's database fails, what is left stays on the person's page of holdings.
    """
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.request = request
            departure = departure_of(tx.connection, request, who)
            before = replace(departure.before, roles=departure.before.roles | former_roles)
            handover.hand_over(tx, replace(departure, before=before))
    except SQLAlchemyError:
        log.warning("what an account holds could not be handed over", exc_info=True)


def _copy_closed(request: PageRequest) -> None:
    """Accounts must be manageable while the office's database fails. A job then catches up."""
    with suppress(SQLAlchemyError), request.site.office.connect() as connection:
        copy_closed_accounts(request.site.auth.engine, connection)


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
