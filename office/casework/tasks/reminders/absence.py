"""Who is away on a day, and the warning when a deadline falls on it."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, and_, literal, select

from hub.catalogue import text
from office.casework.tasks.store import IS_OPEN
from office.casework.tasks.tables import tasks
from office.council.units.mergers import merger_of
from office.kit.database.records import Record, fetch_all
from office.kit.rights.ability import Action, Obstacle, get_obstacle
from office.kit.rights.actors import covers, deputy_in_force, post_in_force
from office.kit.rights.tables import absences, deputy, post
from office.kit.rights.tables import unit as units
from office.kit.tabular.cells import format_value

A, T = absences.c, tasks.c


class Absence(Record, frozen=True):
    id: int
    person: str
    name: str
    first_day: date
    last_day: date
    deputy: str
    deputy_name: str


class Clash(Record, frozen=True):
    """A task that is due while the person `absent`, who is called `name`, is away."""

    id: int
    code: str
    title: str
    due: date
    absent: str
    name: str


def absence_warning(
    connection: Connection, language: str, unit: int | None, person: str, due: date
) -> str:
    """Return a warning if those who answer for a task are away or gone on its deadline, or ""."""
    if merger := merger_of(connection, unit):
        names = {"old": merger.old_name, "heir": merger.heir_name}
        return text(language, "units.merged", day=format_value(merger.day), **names)
    if person and get_obstacle(connection, Action.WORK, person, due, unit) is Obstacle.SUSPENDED:
        return text(language, "reminders.suspended", day=format_value(due))
    away = select(absences).where(_affects_task(unit, literal(person), due))
    rows = fetch_all(connection, Absence, away.order_by(A.id))
    return " ".join(_describe_absence(connection, language, row, due) for row in rows)


def clashes(person: str, first: date, last: date) -> Select[Any]:
    """Select open tasks due while this person is away, or somebody to whom they gave one."""
    query = select(T.id, T.code, T.title, T.due, A.person.label("absent"), A.name)
    query = query.join_from(absences, tasks, _affects_task(T.unit, T.person, T.due))
    concerned = (A.person == person) | (T.owner == person)
    return query.where(IS_OPEN, T.due.between(first, last), A.last_day >= first, concerned)


def stands_in(connection: Connection, absence: Absence, day: date) -> bool:
    """Return whether the deputy has the rights on a day, and can use them."""
    theirs = post.c.person == absence.person, deputy.c.person == absence.deputy
    query = select(deputy.c.id).join_from(deputy, post).where(*theirs, deputy_in_force(day))
    return connection.scalar(query.limit(1)) is not None


def _affects_task(unit: Any, person: ColumnElement[str], due: Any) -> ColumnElement[bool]:
    """Return the condition that an absence leaves a task unattended on its deadline.

    It does if the named person is away. If nobody is named, it does if the unit's head is away, or
    all its people are.
    """
    other = absences.alias()
    away = select(other.c.id).where(other.c.person == post.c.person).correlate_except(other)
    away = away.where(other.c.first_day <= due, other.c.last_day >= due)
    posts = select(post.c.id).join_from(post, units).correlate_except(post, units)
    posts = posts.where(post.c.unit == unit, post_in_force(due))
    theirs = posts.where(post.c.person == A.person)
    all_are_away = theirs.exists() & ~posts.where(~away.exists()).exists()
    of_body = (person == "") & (theirs.where(post.c.rank == "head").exists() | all_are_away)
    return and_(A.first_day <= due, A.last_day >= due, (A.person == person) | of_body)


def _describe_absence(connection: Connection, language: str, absence: Absence, due: date) -> str:
    """Return a sentence that says who is away on a deadline, and whether a deputy is there."""
    key = "reminders.away"
    if stands_in(connection, absence, due):
        away_too = select(A.id).where(A.person == absence.deputy, covers(absences, due)).limit(1)
        key = "reminders.away_both" if connection.scalar(away_too) else "reminders.away_covered"
    days = {"first": format_value(absence.first_day), "last": format_value(absence.last_day)}
    names = {"name": absence.name, "deputy": absence.deputy_name}
    return text(language, key, day=format_value(due), **days, **names)
