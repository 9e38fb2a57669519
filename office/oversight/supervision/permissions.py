"""Who may do what to a supervision.

Everybody inside the council reads it. Its delegation, the team that carries it out, works on it.
Those who `KEEP` it plan it: the Office, the leaders, and the committee or group whose it is.
`DELEGATION_STAFF` is something else: the staff of the National Assembly delegation.
"""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, select

from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import parse_id
from office.kit.rights import INSIDE, Actor, Policy, actor_of, permitted
from office.kit.rights.groups import COMMITTEES, DELEGATION_STAFF, GROUPS, LEADERS, OFFICE
from office.kit.shortcuts import or_404
from office.oversight.supervision.tables import DelegationMember, Supervision, members, supervisions

PATH = "/office/supervision"
READ = Policy(all=OFFICE | LEADERS | INSIDE, delegation=DELEGATION_STAFF)
KEEP = Policy(all=OFFICE | LEADERS, unit=COMMITTEES | GROUPS, delegation=DELEGATION_STAFF)


@cached_sql
def in_delegation(actor: Actor, *ranks: str) -> ColumnElement[bool]:
    """Return the condition that somebody is in a supervision's delegation, in any of `ranks`."""
    query = select(members.c.supervision).filter_by(person=actor.person)
    return supervisions.c.id.in_(query.where(members.c.rank.in_(ranks)) if ranks else query)


@cached_sql
def managed_by(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that somebody plans a supervision and writes its papers.

    Handlers must check it, because their guard lets all of `READ.allowed` through.
    """
    return permitted(actor, KEEP, supervisions) | in_delegation(actor, "head", "deputy")


def worked_on_by(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that somebody keeps a supervision, or is in its delegation."""
    return permitted(actor, KEEP, supervisions) | in_delegation(actor)


def matches(connection: Connection, id: int, condition: ColumnElement[bool]) -> bool:
    return bool(connection.scalar(select(supervisions.c.id).filter_by(id=id).where(condition)))


def get_supervision(
    connection: Connection, request: PageRequest, *conditions: ColumnElement[bool]
) -> Supervision:
    """Return the supervision in the address, or raise NotFound unless it meets the conditions."""
    query = select(supervisions).filter_by(id=parse_id(request.path["id"])).where(*conditions)
    return or_404(fetch_first(connection, Supervision, query))


def delegation_of(connection: Connection, id: int) -> Sequence[DelegationMember]:
    """Return the head, the deputies, then the members."""
    order = members.c.rank != "head", members.c.rank != "deputy", members.c.id
    query = select(members).filter_by(supervision=id).order_by(*order)
    return fetch_all(connection, DelegationMember, query)


def readable(request: PageRequest) -> Select[Any]:
    """Select the ids of the supervisions that the user reads in the current workspace."""
    return (
        select(supervisions.c.id)
        .where(permitted(actor_of(request), READ, supervisions))
        .correlate(None)
    )
