"""Who can carry out a supervision. A form names one by its kind, a unit's id or `delegate:ID`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from office.kit.council.workspace import for_delegation
from office.kit.rights import actor_of, may
from office.kit.rights.ability import Action, find_unable
from office.kit.rights.tables import unit
from office.kit.workspaces import delegation_unit
from office.paperwork.drafts import say
from office.session.membership.queries import council_on
from office.supervision.permissions import KEEP, delegation_of
from office.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.supervision.tables import members

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def overseer_choices(connection: Connection, request: PageRequest) -> dict[str, str]:
    """A committee, a group or a delegate plans its own supervisions only."""
    if for_delegation():
        own = connection.execute(select(unit).filter_by(id=delegation_unit(connection)))
        return {str(row.id): row.name for row in own}
    actor = actor_of(request)
    bodies = {
        key: name
        for key, name in body_choices(connection, request).items()
        if may(actor, KEEP, {"unit": int(key) if key.isdecimal() else None})
    }
    return bodies | delegate_choices(connection, request)


def body_choices(connection: Connection, request: PageRequest) -> dict[str, str]:
    lasting = unit.c.last_day.is_(None) | (unit.c.last_day >= request.today)
    query = select(unit).where(unit.c.kind.in_(("committee", "group")), lasting)
    units = connection.execute(query.order_by(unit.c.kind, unit.c.name_order))
    whole = {
        kind: text(request.user.language, f"supervision.by_{kind}")
        for kind in (COUNCIL, STANDING_COMMITTEE)
    }
    return whole | {str(row.id): row.name for row in units}


def delegate_choices(connection: Connection, request: PageRequest) -> dict[str, str]:
    """The office chooses among all delegates, and a delegate only themself."""
    for_all = may(actor_of(request), KEEP, {"unit": None})
    unable = find_unable(connection, request.site, Action.SERVE, request.today)
    return {
        delegate_key(person.id): delegate_title(person.name)
        for person in council_on(connection, request.site, request.today).people.values()
        if person.mandate
        and person.id not in unable
        and (for_all or person.id == request.session.person)
    }


def delegate_key(person: str) -> str:
    return f"{DELEGATE}:{person}"


def delegate_title(name: str) -> str:
    return f"{say('supervision.by_delegate')} {name}"


def overseer_key(row: Mapping[Any, Any], person: str) -> str:
    """Return the choice that stands for a row. `person` counts if a delegate supervises."""
    return delegate_key(person) if row["kind"] == DELEGATE else str(row["unit"] or row["kind"])


def overseer_columns(connection: Connection, key: str, name: str) -> dict[str, Any]:
    """Return `kind`, `overseer` and `unit` for a choice and its name."""
    if key.startswith(DELEGATE):
        return {"kind": DELEGATE, "overseer": name, "unit": None}
    if not key.isdecimal():
        return {"kind": key, "overseer": "", "unit": None}
    row = connection.execute(select(unit).filter_by(id=int(key))).one()
    return {"kind": row.kind, "overseer": row.name, "unit": row.id}


def head_of(connection: Connection, id: int) -> str:
    return connection.scalar(select(members.c.person).filter_by(supervision=id, rank="head")) or ""


def put_in_charge(tx: Change, id: int, person: str, overseer: str) -> None:
    """A delegate who supervises alone stands as the head, and so may invite others."""
    if head_of(tx.connection, id) == person:
        return
    for member in delegation_of(tx.connection, id):
        if member["rank"] == "head" or member["person"] == person:
            tx.delete(members, member["id"])
    name = overseer.removeprefix(delegate_title(""))
    tx.insert(members, supervision=id, person=person, name=name, title="", rank="head")
