"""Keep the delegates' accounts in step with the roster."""

from collections.abc import Callable, Collection

from sqlalchemy import Connection, select

from hub.auth import accounts
from hub.errors import UserError
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import JOBS
from hub.meeting.sitting.schedule import Timing
from hub.web.requests import PageRequest
from office.council.accounts.management import close_account
from office.council.roster.queries import list_mandates
from office.council.roster.tables import details, mandates
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.rights.tables import post, unit


def change_roster[Result](
    request: PageRequest, work: Callable[[Change], Result | None]
) -> Result | None:
    """Run a form's change once, then create or rename the accounts of those it touched.

    Only administrators may give themselves a post that carries rights.
    """
    names: dict[str, str] = {}

    def checked(tx: Change) -> Result | None:
        before = _own_posts(tx)
        result = work(tx)
        if Role.SECRETARY in request.user.roles:
            before.add("secretary")
        if Role.ADMINISTRATOR not in request.user.roles and _own_posts(tx) - before:
            raise UserError("roster.own_post")
        latest = {mandate.person: mandate for mandate in list_mandates(tx.connection)}
        touched = tx.touched.get(mandates.name, {})
        names.update({last.person: last.name for last in latest.values() if last.id in touched})
        return result

    result = run_idempotent(request, checked)
    if names:
        people = [
            accounts.NewAccount(person=person, name=name, is_delegate=True)
            for person, name in names.items()
        ]
        accounts.enrol(request.site.auth, people, request.acting_user, request.now)
    return result


def _own_posts(tx: Change) -> set[int | str]:
    """Return the ids of the acting user's committee posts, and "secretary" if they are that."""
    query = select(post.c.id).join(unit).where(unit.c.kind.in_(("standing", "committee")))
    # Planned sessions follow the roster, so its secretary gets that role in them.
    secretary = select(details.c.field).filter_by(field="secretary", value="yes").join(mandates)
    return {
        *tx.connection.scalars(query.where(post.c.person == tx.by.actor)),
        *tx.connection.scalars(secretary.where(mandates.c.person == tx.by.actor)),
    }


def known_names(connection: Connection, names: dict[str, str]) -> dict[str, str]:
    """Add everybody whom the roster has ever listed to the accounts' names."""
    return names | {mandate.person: mandate.name for mandate in list_mandates(connection)}


def closable(request: PageRequest) -> dict[str, str]:
    """Return the names, by person, of the open accounts that could be closed.

    Left out are the user's own, those with a staff role, and those with a role in a session that
    has begun and is not over.
    """
    schedule = request.site.sessions.schedule()
    needed = {request.session.person}
    for number, outline in schedule.outlines.items():
        if outline.begun and schedule.timing[number] <= Timing.UPCOMING:
            needed |= {person for person, roles in outline.roles.items() if roles}
    return {
        account.person: account.name
        for account in accounts.list_accounts(request.site.auth)
        if not (account.closed or account.standing or account.person in needed)
        and not request.site.roles_of(account.person) & JOBS
    }


def leavers(
    connection: Connection, request: PageRequest, also: Collection[str] = ()
) -> dict[str, str]:
    """Return former delegates whose accounts can be closed: they hold no mandate and no post."""
    former = {*connection.scalars(select(mandates.c.person)), *also}
    for table in (mandates, post):
        lasting = table.c.last_day.is_(None) | (table.c.last_day >= request.today)
        former -= set(connection.scalars(select(table.c.person).where(lasting)))
    if not former:
        return {}
    return {person: name for person, name in closable(request).items() if person in former}


def close_leavers(request: PageRequest, people: Collection[str], gone: Collection[str]) -> int:
    """Close the accounts of those who are leavers, and return how many others stay open.

    `gone` have just left, and may have no mandate on record any more.
    """
    allowed = leavers(request.db, request, gone).keys() & set(people)
    for person in allowed:
        close_account(request, person)
    closed = {
        account.person for account in accounts.list_accounts(request.site.auth) if account.closed
    }
    return len(set(people) - closed)
