"""Enters and removes an absence, together with the deputy's rights."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.kit.rights.tables import absences, deputy, post, unit
from office.units import appointments
from office.units.queries import row_of

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change


def overlapping(connection: Connection, person: str, first: date, last: date) -> Row[Any] | None:
    during = absences.c.first_day <= last, absences.c.last_day >= first
    return connection.execute(select(absences).filter_by(person=person).where(*during)).first()


def enter(tx: Change, **absence: Any) -> int:
    """The deputy stands in for every post that the absent person holds in a unit they share."""
    days = {name: absence[name] for name in ("first_day", "last_day")}
    lasting = func.coalesce(post.c.last_day, days["first_day"]) >= days["first_day"]
    shared = select(post.c.unit).where(post.c.person == absence["deputy"], lasting).correlate(None)
    query = select(post.c.id).where(post.c.person == absence["person"], lasting)
    for entry in tx.connection.scalars(query.where(post.c.unit.in_(shared))).all():
        named = {"post": entry, "person": absence["deputy"], **days}
        if not tx.connection.scalar(select(deputy.c.id).filter_by(**named).limit(1)):
            appointments.appoint(tx, appointments.DEPUTY, named)
    return int(tx.insert(absences, **absence))


def remove(tx: Change, absence: Any) -> None:
    days = (deputy.c[name] == absence[name] for name in ("first_day", "last_day"))
    people = deputy.c.person == absence["deputy"], post.c.person == absence["person"]
    query = select(deputy.c.id, post.c.unit).join_from(deputy, post).where(*people, *days)
    for row in tx.connection.execute(query).all():
        tx.delete(deputy, row.id)
        appointments.notify_of_change(tx, absence["deputy"], row_of(tx.connection, unit, row.unit))
    tx.delete(absences, absence["id"])
