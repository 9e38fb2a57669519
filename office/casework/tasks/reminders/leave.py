"""Enters and removes an absence, together with the deputy's rights."""

from datetime import date
from typing import Any

from sqlalchemy import Connection, func, select

from office.casework.tasks.reminders.absence import Absence
from office.council.units import appointments
from office.kit.changes import Change
from office.kit.database.records import fetch_first, get_or_404
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices
from office.kit.rights.tables import Unit, absences, deputy, post


def overlapping(connection: Connection, person: str, first: date, last: date) -> Absence | None:
    during = absences.c.first_day <= last, absences.c.last_day >= first
    return fetch_first(
        connection, Absence, select(absences).filter_by(person=person).where(*during)
    )


def enter(tx: Change, **absence: Any) -> int:
    """Store an absence and return its id.

    The deputy is appointed for every post that the absent person holds in a unit they share.
    """
    days = {name: absence[name] for name in ("first_day", "last_day")}
    lasting = func.coalesce(post.c.last_day, days["first_day"]) >= days["first_day"]
    shared = select(post.c.unit).where(post.c.person == absence["deputy"], lasting).correlate(None)
    query = select(post.c.id).where(post.c.person == absence["person"], lasting)
    for entry in tx.connection.scalars(query.where(post.c.unit.in_(shared))).all():
        named = {"post": entry, "person": absence["deputy"], **days}
        if not tx.connection.scalar(select(deputy.c.id).filter_by(**named).limit(1)):
            appointments.appoint(tx, appointments.DEPUTY, named)
    return int(tx.insert(absences, **absence))


def remove(tx: Change, absence: Absence) -> None:
    """Delete an absence and the deputy's appointments for it, and notify the deputy."""
    days = deputy.c.first_day == absence.first_day, deputy.c.last_day == absence.last_day
    people = deputy.c.person == absence.deputy, post.c.person == absence.person
    query = select(deputy.c.id, post.c.unit).join_from(deputy, post).where(*people, *days)
    for row in tx.connection.execute(query).all():
        tx.delete(deputy, row.id)
        appointments.notify_of_change(tx, absence.deputy, get_or_404(tx.connection, Unit, row.unit))
    retire_appointment_notice(tx, absence.deputy, absence.first_day, absence.last_day)
    tx.delete(absences, absence.id)


def retire_appointment_notice(tx: Change, person: str, first: date, last: date) -> None:
    days = notice.c.facts["days"].as_string() == appointments.format_days(first, last)
    appointed = notice.c.person == person, notice.c.key == f"units.{deputy.name}_given"
    retire_notices(tx.connection, tx.now, *appointed, days)
