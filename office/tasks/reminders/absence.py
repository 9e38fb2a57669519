"""Who is away on a day, and the warning when a deadline falls on it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.catalogue import text
from office.kit.rights.actors import deputy_in_force, post_in_force
from office.kit.rights.tables import deputy, post
from office.kit.rights.tables import unit as units
from office.kit.tables.cells import written
from office.tasks.reminders.tables import absences

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, Row

A = absences.c


def warning(connection: Connection, language: str, unit: int | None, person: str, due: date) -> str:
    """Say who of those that answer for a task is away on its deadline; "" if nobody is."""
    people = [person] if person else _answering(connection, unit, due)
    away = select(absences).where(A.person.in_(people), A.first_day <= due, A.last_day >= due)
    found = connection.execute(away.order_by(A.id)).all()
    return " ".join(_said(connection, language, one, due) for one in found)


def stands_in(connection: Connection, absence: Row[Any], day: date) -> bool:
    """Say that the deputy still has the rights: they can be revoked on the unit's page."""
    theirs = post.c.person == absence.person, deputy.c.person == absence.deputy
    found = select(deputy.c.id).join_from(deputy, post).where(*theirs, deputy_in_force(day))
    return connection.scalar(found.limit(1)) is not None


def _answering(connection: Connection, unit: int | None, day: date) -> list[str]:
    """Return a body's heads, or all its people if none of them is there."""
    away = exists().where(A.person == post.c.person, A.first_day <= day, A.last_day >= day)
    held = select(post.c.person, post.c.rank, away.label("away")).join_from(post, units)
    rows = connection.execute(held.where(post.c.unit == unit, post_in_force(day))).all()
    deserted = all(one.away for one in rows)
    return [one.person for one in rows if deserted or one.rank == "head"]


def _said(connection: Connection, language: str, absence: Row[Any], due: date) -> str:
    key = "reminders.away_covered" if stands_in(connection, absence, due) else "reminders.away"
    days = {"first": written(absence.first_day), "last": written(absence.last_day)}
    names = {"name": absence.name, "deputy": absence.deputy_name}
    return text(language, key, day=written(due), **days, **names)
