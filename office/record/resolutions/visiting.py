"""The resolutions that a page is about, after the visitor's rights in the session are checked."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Row, select

from db.engine import write
from hub.meeting.base import Refused
from office.kit.jobs.tables import ACTIVE, jobs
from office.record.account import Account, Part
from office.record.minutes.visiting import BEHIND_DOORS
from office.record.reading import account_for
from office.record.resolutions.following import follow_soon, is_followed
from office.record.resolutions.records import WRITERS, rows_in
from office.record.resolutions.resolution import Resolution, resolutions_of
from office.record.resolutions.submitting import SUBMIT
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.asking import Ask


class Visit(Struct, frozen=True):
    """`fallen` were submitted, but no vote on them stands any more."""

    held: Held
    account: Account
    resolutions: list[Resolution]
    fallen: list[Row[Any]]
    submitting: set[str]

    @property
    def may_write(self) -> bool:
        return bool(self.held.roles & WRITERS)

    def one(self, ask: Ask) -> Resolution:
        return picked(ask, self.resolutions)

    def anew(self, ask: Ask, connection: Connection) -> Resolution:
        """Return the page's resolution as a change finds it, if it has a row to change."""
        one = picked(ask, resolutions_of(connection, self.account))
        if one.closed and not self.held.roles & BEHIND_DOORS:
            raise Refused("resolutions.none_here")
        if one.row is None or one.behind or not one.decided.passed:
            raise Refused("resolutions.not_now")
        return one


def picked(ask: Ask, among: list[Resolution]) -> Resolution:
    found = next((one for one in among if one.item == ask.path["item"]), None)
    if found is None:
        raise Refused("resolutions.none_here")
    return found


def visit(ask: Ask) -> Visit:
    """Nobody waits for the job's next look at the journal: a page that is ahead calls it."""
    found = held(ask)
    account, entitled = account_for(ask, found.number), found.roles & BEHIND_DOORS
    if entitled and account.has_closed_part:
        account = account_for(ask, found.number, Part.WHOLE)
    with ask.site.office.connect() as connection:
        listed, rows = resolutions_of(connection, account), rows_in(connection, found.number)
        if not entitled:
            listed = [one for one in listed if not one.closed]
            rows = {item: row for item, row in rows.items() if not row.closed}
        voted = {one.item for one in listed} | account.secret
        left = [row for row in rows.values() if row.item not in voted]
        behind = any(one.stage == "reading" or one.behind for one in listed)
        call = behind or any(row.basis for row in left)
        call = call and not is_followed(connection, found.number)
        submitting = _being_submitted(connection, found.number)
    if call:
        with write(ask.site.office) as connection:
            follow_soon(connection, found.number)
    return Visit(found, account, listed, [row for row in left if row.paper], submitting)


def _being_submitted(connection: Connection, session: int) -> set[str]:
    active = select(jobs.c.args).filter_by(kind=SUBMIT.name).where(jobs.c.state.in_(ACTIVE))
    asked = (args for args in connection.scalars(active) if args["session"] == session)
    return {item for args in asked for item in args["items"]}
