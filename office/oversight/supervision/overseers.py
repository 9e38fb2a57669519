"""Lists who can carry out a supervision, its overseer.

A form names one by a key: `council`, `standing` (the Standing Committee), the id of a committee or
group, or `delegate:<person>`.
"""

from typing import Any

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.council.workspace import for_delegation
from office.kit.database.records import fetch_all, fetch_one
from office.kit.rights import actor_of, may
from office.kit.rights.ability import Action, find_unable
from office.kit.rights.tables import Unit, unit
from office.kit.subjects import Subject
from office.kit.workspaces import delegation_unit
from office.oversight.supervision.permissions import KEEP, delegation_of
from office.oversight.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.oversight.supervision.tables import Supervision, members
from office.oversight.supervision.year.tables import ProgrammeProposal
from office.papers.paperwork.drafts import say
from office.sessions.session.membership.queries import council_on


def overseer_choices(connection: Connection, request: PageRequest) -> dict[str, str]:
    """Return those for whom the user may plan a supervision, by their key.

    A committee, a group or a delegate plans only its own.
    """
    if for_delegation():
        own = fetch_all(connection, Unit, select(unit).filter_by(id=delegation_unit(connection)))
        return {str(body.id): body.name for body in own}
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
    units = fetch_all(connection, Unit, query.order_by(unit.c.kind, unit.c.name_order))
    whole = {
        kind: text(request.user.language, f"supervision.by_{kind}")
        for kind in (COUNCIL, STANDING_COMMITTEE)
    }
    return whole | {str(body.id): body.name for body in units}


def delegate_choices(connection: Connection, request: PageRequest) -> dict[str, str]:
    """Return the delegates whom the user may choose: all for the office, else only themself."""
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


def delegate_in(key: str) -> str:
    return Subject.parse(key).key


def delegate_title(name: str) -> str:
    return f"{say('supervision.by_delegate')} {name}"


def overseer_key(work: Supervision | ProgrammeProposal, person: str) -> str:
    """Return the key of whoever carries out some work. `person` is used for a delegate."""
    return delegate_key(person) if work.kind == DELEGATE else str(work.unit or work.kind)


def overseer_columns(connection: Connection, key: str, name: str) -> dict[str, Any]:
    """Return `kind`, `overseer` and `unit` for a choice and its name."""
    if key.startswith(DELEGATE):
        return {"kind": DELEGATE, "overseer": name, "unit": None}
    if not key.isdecimal():
        return {"kind": key, "overseer": "", "unit": None}
    body = fetch_one(connection, Unit, select(unit).filter_by(id=int(key)))
    return {"kind": body.kind, "overseer": body.name, "unit": body.id}


def head_of(connection: Connection, id: int) -> str:
    """Return the account of the head of a supervision's team, or "" if it has none."""
    return connection.scalar(select(members.c.person).filter_by(supervision=id, rank="head")) or ""


def put_in_charge(tx: Change, id: int, person: str, overseer: str) -> None:
    """Make a delegate who supervises alone the head, so that they may invite others."""
    if head_of(tx.connection, id) == person:
        return
    for member in delegation_of(tx.connection, id):
        if member.rank == "head" or member.person == person:
            tx.delete(members, member.id)
    name = overseer.removeprefix(delegate_title(""))
    tx.insert(members, supervision=id, person=person, name=name, title="", rank="head")
