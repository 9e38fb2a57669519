"""Who may do what to a supervision. Everybody inside reads; its delegation works on it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.rights import INSIDE, Policy, permitted
from office.kit.written import id_in
from office.petitions.rights import COMMITTEES, GROUPS, LEADERS, OFFICE
from office.supervision.tables import members, supervisions

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping

    from hub.web.asking import Ask
    from office.kit.rights import Actor

PATH = "/office/supervision"
READ = Policy(all=OFFICE | LEADERS | INSIDE)
KEEP = Policy(all=OFFICE | LEADERS, unit=COMMITTEES | GROUPS)


def in_delegation(actor: Actor, *ranks: str) -> ColumnElement[bool]:
    own = select(members.c.supervision).filter_by(person=actor.person)
    return supervisions.c.id.in_(own.where(members.c.rank.in_(ranks)) if ranks else own)


def kept_by(actor: Actor) -> ColumnElement[bool]:
    """What somebody plans and writes papers for. The guard lets `READ.allowed` through."""
    return permitted(actor, KEEP, supervisions) | in_delegation(actor, "head", "deputy")


def worked_on_by(actor: Actor) -> ColumnElement[bool]:
    """What somebody keeps, or takes part in as any member of its delegation."""
    return permitted(actor, KEEP, supervisions) | in_delegation(actor)


def holds(connection: Connection, id: int, condition: ColumnElement[bool]) -> bool:
    return bool(connection.scalar(select(supervisions.c.id).filter_by(id=id).where(condition)))


def asked(connection: Connection, ask: Ask, *conditions: ColumnElement[bool]) -> RowMapping:
    """Return the supervision `{id}` of the address; somebody else's does not exist."""
    found = select(supervisions).filter_by(id=id_in(ask.path["id"])).where(*conditions)
    row = connection.execute(found).mappings().first()
    if row is None:
        raise Refused("doors.no_page")
    return row


def delegation_of(connection: Connection, id: int) -> Sequence[RowMapping]:
    """Return the head, the deputies, then the members."""
    order = members.c.rank != "head", members.c.rank != "deputy", members.c.id
    found = select(members).filter_by(supervision=id).order_by(*order)
    return connection.execute(found).mappings().all()
