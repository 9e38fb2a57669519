"""Enters and removes an absence, together with the deputy's rights."""

from datetime import date

from sqlalchemy import Connection, func, select

from office.casework.tasks.reminders.absence import Absence
from office.council.units import appointments
from office.kit.changes import Change
from office.kit.database.records import fetch_first, get_or_404
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices
from office.kit.rights.tables import Unit, absences, post
from office.kit.rights.tables import deputy as deputies


def overlapping(connection: Connection, person: str, first: date, last: date) -> Absence | None:
    during = absences.c.first_day <= last, absences.c.last_day >= first
    return fetch_first(
        connection, Absence, select(absences).filter_by(person=person).where(*during)
    )


def enter(
    tx: Change,
    *,
    person: str,
    name: str,
    first_day: date,
    last_day: date,
    deputy: str,
    deputy_name: str,
) -> int:
    """Store an absence and return its id.

    The deputy is appointed for every post that the absent person holds in a unit they share.
    """
    days = {"first_day": first_day, "last_day": last_day}
    lasting = func.coalesce(post.c.last_day, first_day) >= first_day
    shared = select(post.c.unit).where(post.c.person == deputy, lasting).correlate(None)
    query = select(post.c.id).where(post.c.person == person, lasting)
    for entry in tx.connection.scalars(query.where(post.c.unit.in_(shared))).all():
        named = {"post": entry, "person": deputy, **days}
        if not tx.connection.scalar(select(deputies.c.id).filter_by(**named).limit(1)):
            appointments.appoint(tx, appointments.NewDeputy(entry, deputy, first_day, last_day))
    names = {"name": name, "deputy_name": deputy_name}
    return int(tx.insert(absences, person=person, deputy=deputy, **names, **days))


def remove(tx: Change, absence: Absence) -> None:
    """Delete an absence and the deputy's appointments for it, and notify the deputy."""
    days = deputies.c.first_day == absence.first_day, deputies.c.last_day == absence.last_day
    people = deputies.c.person == absence.deputy, post.c.person == absence.person
    query = select(deputies.c.id, post.c.unit).join_from(deputies, post).where(*people, *days)
    for row in tx.connection.execute(query).all():
        tx.delete(deputies, row.id)
        appointments.notify_of_change(tx, absence.deputy, get_or_404(tx.connection, Unit, row.unit))
    retire_appointment_notice(tx, absence.deputy, absence.first_day, absence.last_day)
    tx.delete(absences, absence.id)


def retire_appointment_notice(tx: Change, person: str, first: date, last: date) -> None:
    days = notice.c.facts["days"].as_string() == appointments.format_days(first, last)
    appointed = notice.c.person == person, notice.c.key == f"units.{deputies.name}_given"
    retire_notices(tx.connection, tx.now, *appointed, days)
