"""Finds who asked for the changes of roles that the hub makes when a meeting follows the roster.

A cause is the last change to what one role of one person rests on, such as a post or a duty.
"""

import json
from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from sqlalchemy import Connection, select

from db.audit import audit
from hub.auth.audit import AuditAction
from hub.meeting.base import Cause, Causes
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import JOBS, LEADERS, SIGNERS
from hub.meeting.sitting.suspensions import WITHHELD
from hub.meeting.state.host_state import BodyKind
from hub.meeting.state.meeting import Meeting
from hub.web.users import Site
from office.council.roster.tables import details
from office.kit.database.tables import changed_rows, changes
from office.kit.rights.tables import mandates, post, suspension, unit

type _Row = dict[str, Any]
type _Found = tuple[str, Iterable[Role], Cause]  # with the person and the roles that it explains

_HOLDING = ("person", "unit", "rank", "first_day", "last_day")  # a title or a paper gives no role
_ACCOUNT_ACTS = (AuditAction.ROLES_CHANGED, AuditAction.ACCOUNT_CLOSED, AuditAction.ACCOUNT_OPENED)


def suspension_causes(connection: Connection, day: date) -> Causes:
    """Return who entered, ended or deleted each delegate's suspensions that have begun by a day."""
    return _latest(
        (row["person"], WITHHELD, cause)
        for row, cause in _changes(connection, suspension.name, _HOLDING)
        if row["first_day"] <= day.isoformat()
    )


def list_causes(site: Site, meeting: Meeting) -> Causes:
    with site.office.connect() as connection:
        own = _in_body if meeting.host else _in_council
        found = [*own(connection, meeting)]
        for table in (mandates, suspension):
            rows = _changes(connection, table.name, _HOLDING)
            found += ((row["person"], WITHHELD, cause) for row, cause in rows)
    return _latest([*found, *(_of_staff(site) if meeting.host else ())])


def _in_council(connection: Connection, meeting: Meeting) -> Iterator[_Found]:
    standing = set(connection.scalars(select(unit.c.id).filter_by(kind="standing")))
    for row, cause in _changes(connection, post.name, _HOLDING):
        yield row["person"], LEADERS if row["unit"] in standing else {Role.INVITEE}, cause
    entered = list(_changes(connection, mandates.name, _HOLDING))
    holders = {row["id"]: row["person"] for row, _ in entered}
    for row, cause in _changes(connection, details.name, ("value", "first_day")):
        if row["field"] == "secretary" and row["mandate"] in holders:
            yield holders[row["mandate"]], {Role.SECRETARY}, cause
    # Whoever completes the roster drops those whom it does not name.
    never_named = meeting.people.keys() - set(holders.values())
    for _, cause in entered[-1:]:
        yield from ((person, WITHHELD - {Role.INVITEE}, cause) for person in never_named)


def _in_body(connection: Connection, meeting: Meeting) -> Iterator[_Found]:
    bodies = meeting.host.bodies if meeting.host else ()
    keys = {body.key for body in bodies}
    units = {body.unit for body in bodies if body.kind is not BodyKind.TEAM}
    for row, cause in _changes(connection, post.name, _HOLDING):
        if row["unit"] in units:
            yield row["person"], WITHHELD, cause
    for row, cause in _changes(connection, "supervision_member", _HOLDING):
        if f"{BodyKind.TEAM}:{row['supervision']}" in keys:
            yield row["person"], WITHHELD, cause
    for row, cause in _changes(connection, "body_rules", ("secretary", "any_member_chairs")):
        if row["body"] in keys:
            yield from ((person, SIGNERS, cause) for person in {*meeting.people, row["secretary"]})


def _of_staff(site: Site) -> Iterator[_Found]:
    private = site.sessions.schedule().private
    names_clerk = audit.c.detail.contains(Role.CLERK) | (audit.c.act != AuditAction.ROLES_CHANGED)
    query = select(audit).where(audit.c.act.in_(_ACCOUNT_ACTS), names_clerk)
    with site.auth.engine.connect() as connection:
        rows = connection.execute(query.order_by(audit.c.number)).all()
    for row in rows:
        if json.loads(row.detail).get("meeting") not in private:
            yield row.subject, JOBS, Cause(row.at, row.actor, row.address)


def _changes(
    connection: Connection, table: str, columns: Iterable[str]
) -> Iterator[tuple[_Row, Cause]]:
    """Yield the rows before and after each change to one of these columns, oldest first."""
    query = select(*changed_rows.c["before", "after"], *changes.c["at", "actor", "address"])
    query = query.join_from(changed_rows, changes).where(changed_rows.c.table_name == table)
    for logged in connection.execute(query.order_by(*changed_rows.primary_key)).all():
        old, new = (json.loads(side or "{}") for side in (logged.before, logged.after))
        if any(old.get(name) != new.get(name) for name in columns):
            cause = Cause(logged.at, logged.actor, logged.address)
            yield from ((row, cause) for row in (old, new) if row)


def _latest(found: Iterable[_Found]) -> Causes:
    in_order = sorted(found, key=lambda each: each[2].at)
    return {(person, role): cause for person, roles, cause in in_order for role in roles}
