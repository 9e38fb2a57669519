"""Creates and closes accounts, and loads the values for the template macros that show them."""

import logging
import re
from collections.abc import Iterable
from contextlib import suppress

from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError

from hub.auth import accounts, identities, links, lockout, sessions
from hub.errors import UserError
from hub.meeting.people import Role
from hub.web.rendering import translate_name
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.changes import change
from office.kit.holdings import handover
from office.kit.holdings.departure import departure_of
from office.kit.rights.closed_accounts import copy_closed_accounts

log = logging.getLogger(__name__)
NAME_LENGTH = 100
LOGIN = re.compile(r"[a-z0-9][a-z0-9._-]{1,39}")
STANDING = (Role.ADMINISTRATOR, Role.SECRETARY, Role.CLERK, Role.TECHNICIAN)


def new_account_context(request: PageRequest) -> dict[str, object]:
    """Return what the macro `new_account` shows."""
    return {
        "standing": STANDING,
        "ticked": selected_roles(request),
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
        person=login, name=name, standing=tuple(selected_roles(request))
    )
    accounts.add(request.site.auth, new_account, request.acting_user, request.now)
    return login


def account_context(request: PageRequest, person: str) -> dict[str, object]:
    """Return what the macro `account_panel` shows. The caller checks the user's rights."""
    doubtful = request.site.sessions.schedule().doubtful_roles()
    return {
        "sessions": sessions.of_person(request.site.auth, person, request.now),
        "standing": STANDING,
        "lock": lockout.find_lock(request.site.auth, person, request.now),
        "identity": identities.find(request.site.auth, person),
        "ended_roles": role_names(request, doubtful.get(person, ())),
    }


def role_names(request: PageRequest, roles: Iterable[Role]) -> str:
    return ", ".join(translate_name(request.user.language, "role", role) for role in sorted(roles))


def selected_roles(request: PageRequest) -> frozenset[Role]:
    return frozenset(role for role in STANDING if f"role-{role}" in request.form)


def close_account(request: PageRequest, person: str) -> None:
    """Close an account, and hand over or end what it holds. The caller checks the user's rights."""
    if person == request.session.person:
        raise UserError("doors.not_oneself")
    accounts.set_closed(request.site.auth, person, True, request.acting_user, request.now)
    links.revoke_links(request.site.auth, person, request.acting_user, request.now)
    sessions.revoke_person(request.site.auth, person, request.acting_user, request.now)
    copy_closed(request)
    hand_over(request, person)


def hand_over(
    request: PageRequest, person: str, *, former_roles: frozenset[Role] = frozenset()
) -> None:
    """Hand over what an account holds.

    If the office's database fails, what is left stays on the person's page of holdings.
    """
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.request = request
            departure = departure_of(tx.connection, request, person)
            before = replace(departure.before, roles=departure.before.roles | former_roles)
            handover.hand_over(tx, replace(departure, before=before))
    except SQLAlchemyError:
        log.warning("what an account holds could not be handed over", exc_info=True)


def copy_closed(request: PageRequest) -> None:
    """Tell the office's database which accounts are closed. If it fails, a job catches up."""
    with suppress(SQLAlchemyError), request.site.office.connect() as connection:
        copy_closed_accounts(request.site.auth.engine, connection)
