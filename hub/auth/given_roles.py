"""Tell a staff role that was given for one session from one that only repeats an account's duty.

A session's list does not say which it is. So the given ones are noted when they are listed.
"""

from collections import defaultdict
from collections.abc import Mapping

from sqlalchemy import Connection, insert, select

from db.accounts import account, given_role
from hub.auth.accounts import stored_duties
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import JOBS, Origins
from hub.meeting.sitting.membership import STAFF
from hub.role_changes import RoleChange

# An account that is made for somebody on a list gets these roles of theirs as duties.
PERMANENT_ROLES = frozenset({Role.ADMINISTRATOR, Role.TECHNICIAN})


def note_given(connection: Connection, meeting: int, change: RoleChange, now: int) -> None:
    """Note the staff roles that a change of a session's list gives, and forget those it takes."""
    person, before, after = change
    changed = (before ^ after) & STAFF
    if not changed:
        return
    theirs = given_role.delete().filter_by(meeting=meeting, person=person)
    connection.execute(theirs.where(given_role.c.role.in_(sorted(changed))))
    duties = stored_duties(connection, person)
    repeated = PERMANENT_ROLES if duties is None else duties & JOBS
    for role in sorted((changed & after) - repeated):
        row = {"meeting": meeting, "person": person, "role": role, "at": now}
        connection.execute(insert(given_role), row)


def read_unchecked(connection: Connection) -> dict[str, frozenset[Role]]:
    """Return the duties of the accounts that are older than these notes, until they are saved."""
    query = select(account.c.person, account.c.standing).where(~account.c.duties_checked)
    rows = connection.execute(query)
    return {person: frozenset(map(Role, duties.split())) for person, duties in rows}


def read_origins(
    connection: Connection,
    meeting: int,
    listed: Mapping[str, frozenset[Role]],
    unchecked: Mapping[str, frozenset[Role]],
) -> Origins:
    """Return where the staff roles on a session's list come from."""
    given: defaultdict[str, dict[Role, int]] = defaultdict(dict)
    for row in connection.execute(select(given_role).filter_by(meeting=meeting)):
        given[row.person][Role(row.role)] = row.at
    by_duty = {
        person: jobs
        for person, roles in listed.items()
        if (jobs := (roles & JOBS).difference(given.get(person, ())))
    }
    doubtful = {
        person: lacking
        for person, jobs in by_duty.items()
        if (lacking := jobs - unchecked.get(person, jobs))
    }
    return Origins(given_at=dict(given), by_duty=by_duty, doubtful=doubtful)
