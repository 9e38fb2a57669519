"""Compares everybody's rights before and after an operation, and looks for each change in the log.

It asks the functions that the pages and the hub ask, and knows no table and no operation.
"""

from collections.abc import Iterator
from typing import NamedTuple

from sqlalchemy import Connection

from hub.auth import accounts
from hub.auth.service import DAY
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR
from hub.web.users import Site
from office.admin.audit.entries import ACTIONS, LogEntry
from office.admin.audit.queries import LogFilter, read_log
from office.admin.audit.tracked import Category
from office.kit.rights.actors import actor
from office.letters.permissions import has_permit
from office.meetings.queries import list_bodies
from office.roster.queries import acting_delegates, delegates_on

DAYS_AHEAD = 0, 45  # a change may be entered before its day
ACCOUNT_FLAGS = "closed", "has_password", "has_totp", "has_pin", "has_card"
# Ending a sign-in takes no right away, so it accounts for none.
CHANGES = [
    action
    for action, category in ACTIONS.items()
    if category in (Category.ACCOUNT, Category.CONFIGURATION) and action != "revoked"
]


class Right(NamedTuple):
    person: str
    what: str
    meeting: int = 0
    body: str = ""


class Rights(NamedTuple):
    """All rights at one moment, each with the names by which an entry may speak of it."""

    held: dict[Right, set[str]]
    meetings: set[int]
    bodies: set[str]


def read_rights(site: Site) -> Rights:
    everybody, outlines = accounts.list_accounts(site.auth), site.sessions.schedule().outlines
    held: dict[Right, set[str]] = {}
    for account in everybody:
        flags = [flag for flag in ACCOUNT_FLAGS if getattr(account, flag)]
        held |= {Right(account.person, str(what)): set() for what in (*account.standing, *flags)}
    for number, outline in outlines.items():
        for person, roles in outline.roles.items():
            held |= {Right(person, str(role), number): set() for role in roles}
    with site.office.connect() as connection:
        for days in DAYS_AHEAD:
            people = (account.person for account in everybody)
            for right, names in _in_office(connection, people, site.now() + days * DAY):
                held[right._replace(what=f"{right.what} in {days} days")] = names
        today = localtime(site.now()).date()
        bodies = list_bodies(connection, today)
        for account in everybody:
            if has_permit(connection, account.person, today):
                held[Right(account.person, "sees denouncers")] = set()
    for key, body in bodies.items():
        seats = {"member": body.members, "head": body.heads, "secretary": [body.rules.secretary]}
        for what, people in seats.items():
            held |= {Right(person, what, body=key): {body.name} for person in people if person}
    return Rights(held, set(outlines), set(bodies))


def _in_office(connection: Connection, people, now: int) -> Iterator[tuple[Right, set[str]]]:
    day = localtime(now).date()
    for person in people:
        for post in actor(connection, person, now).posts:
            what = f"{post.role} of unit {post.unit} for {post.holder}"
            yield Right(person, what), {post.holder, post.unit_name}
    for person in acting_delegates(connection, day):
        yield Right(person, "delegate"), set()
    for person, delegate in delegates_on(connection, day).items():
        if delegate.secretary:
            yield Right(person, "secretary of sessions"), set()


class RightsWatch:
    """Call `begin` before an operation, and `unlogged` when its jobs have run."""

    def __init__(self) -> None:
        self._day = None
        self.changed: set[Right] = set()  # by the last operation

    def begin(self, site: Site, *, afresh: bool = True) -> None:
        """Note the present state. Unless `afresh`, the last one serves for the rest of its day."""
        today = localtime(site.now()).date()
        if afresh or today != self._day:
            self._day, self._rights = today, read_rights(site)
            self._logged = {entry.place for entry in _entries(site)}

    def unlogged(self, site: Site, by: str = "") -> list[Right]:
        """Return the changed rights for which no new entry names `by`, or else any person."""
        # Read first: an entry that the hub writes in between still counts the next time.
        known_places, self._logged = self._logged, {entry.place for entry in _entries(site)}
        before, after = self._rights, read_rights(site)
        self._rights = after
        # Of a team that begins or ends with its work, only the members' appointments are logged.
        self.changed = {
            right
            for right in before.held.keys() ^ after.held.keys()
            if not right.body or right.body in before.bodies & after.bodies
        }
        logged = _entries(site) if self.changed else ()
        new = [it for it in logged if it.place not in known_places and it.actor != HUB_ACTOR]
        names = {entry.place: _names(entry) for entry in new}
        known = before.held | after.held

        def accounts_for(entry: LogEntry, right: Right) -> bool:
            is_theirs = by in ("", entry.actor)
            if not right.meeting:
                is_named = names[entry.place] & {right.person, *known[right]}
                return is_theirs and bool(is_named) and "meeting" not in entry.details
            in_meeting = entry.details.get("meeting") == right.meeting
            if right.meeting not in before.meetings & after.meetings:  # one entry stands for all
                return is_theirs and (in_meeting or entry.subject == f"session-{right.meeting}")
            # Lists follow a few at a time, so this may be the end of an earlier operation.
            return in_meeting and entry.subject == right.person

        return sorted(it for it in self.changed if not any(accounts_for(one, it) for one in new))


def _entries(site: Site) -> Iterator[LogEntry]:
    return read_log(site.auth.engine, site.office, LogFilter(actions=CHANGES))


def _names(entry: LogEntry) -> set[object]:
    values = (value for change in entry.changes for value in (change.before, change.after))
    return {entry.subject, *values}
