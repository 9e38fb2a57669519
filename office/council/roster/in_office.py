"""Corrects a copied list of people, such as a session's, by the roster and posts of a day."""

import logging
from collections.abc import Collection
from datetime import date

from sqlalchemy import ColumnElement, Connection, Engine, func, select
from sqlalchemy.exc import SQLAlchemyError

from hub.clock import localtime
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.suspensions import WITHHELD
from office.council.roster.tables import mandates
from office.kit.rights.actors import covers, post_is_held, suspended_on
from office.kit.rights.tables import post, suspension, unit

log = logging.getLogger(__name__)

LEADING = frozenset({Role.PRESIDING, Role.PRESIDIUM})


class Mandates:
    """All mandates, read once for many lists and days."""

    def __init__(self, connection: Connection) -> None:
        rows = connection.execute(select(*mandates.c["person", "first_day", "last_day"]))
        self._spans = [(person, first, last or date.max) for person, first, last in rows]
        rows = connection.execute(select(*suspension.c["person", "first_day", "last_day"]))
        self._suspensions = [(person, first, last or date.max) for person, first, last in rows]

    def former(self, listed: Collection[str], day: date) -> set[str]:
        """Return those of a list of delegates who are out of office or suspended on a day.

        Somebody whom the roster never names counts as out of office only if the roster has most of
        the list, because it may still be being typed in. Return nobody if the roster has no
        delegate on that day.
        """
        serving = {person for person, first, last in self._spans if first <= day <= last}
        gone = {person for person, _, last in self._spans if last < day}
        if 2 * len(serving.intersection(listed)) > len(listed):
            gone |= set(listed) - {person for person, _, _ in self._spans}
        suspended = {person for person, first, last in self._suspensions if first <= day <= last}
        return ((gone - serving) | suspended).intersection(listed) if serving else set()


def has_mandate(connection: Connection, person: str, day: date) -> bool:
    query = select(mandates.c.id).filter_by(person=person).where(covers(mandates, day))
    acting = mandates.c.person.not_in(suspended_on(day))
    return connection.scalar(query.where(acting).limit(1)) is not None


def is_suspended(office: Engine, person: str, now: int) -> bool:
    """Return whether a delegate is suspended today. Without the database, nobody is."""
    try:
        with office.connect() as connection:
            return person in connection.scalars(suspended_on(localtime(now).date())).all()
    except SQLAlchemyError:
        log.warning("the roster could not be read")
        return False


def former_delegates(connection: Connection, day: date) -> dict[str, date]:
    """Return the last day in office of those who are no delegates on a day, nor will be later.

    Return nobody if there is no delegate at all on that day: its list has yet to be entered.
    """
    if connection.scalar(select(mandates.c.id).where(covers(mandates, day)).limit(1)) is None:
        return {}
    last_day = func.max(mandates.c.last_day)
    all_ended = func.count(mandates.c.last_day) == func.count()
    query = select(mandates.c.person, last_day).group_by(mandates.c.person)
    rows = connection.execute(query.having(all_ended, last_day < day))
    return {person: last for person, last in rows if last}


def mandate_ended(office: Engine, person: str, now: int) -> date | None:
    """Return a former delegate's last day in office. Without the database, nobody has left."""
    try:
        with office.connect() as connection:
            return former_delegates(connection, localtime(now).date()).get(person)
    except SQLAlchemyError:
        log.warning("the roster could not be read")
        return None


def has_left_council(person: ColumnElement[str], day: date) -> ColumnElement[bool]:
    """Return the SQL condition that a person is a former delegate and holds no post either."""
    theirs = select(mandates.c.id).where(mandates.c.person == person)
    held = select(post.c.id).join_from(post, unit).where(post.c.person == person)
    return (
        theirs.where(mandates.c.last_day < day).exists()
        & ~theirs.where(covers(mandates, day)).exists()
        & ~held.where(post_is_held(day)).exists()
    )


def roles_by_roster(office: Engine, schedule: Schedule, person: str, now: int) -> frozenset[Role]:
    """Return a person's roles on the council today.

    If the database cannot be read, the roles in the council's session apply.
    """
    try:
        with office.connect() as connection:
            return _roles(connection, schedule, person, localtime(now).date())
    except SQLAlchemyError:
        log.warning("the roster could not be read")
        return schedule.council_roles(person)


def _roles(connection: Connection, schedule: Schedule, person: str, day: date) -> frozenset[Role]:
    roles = schedule.council_roles(person)
    if has_mandate(connection, person, day):
        return roles | {Role.DELEGATE}
    if roles & WITHHELD and person in connection.scalars(suspended_on(day)).all():
        return roles - WITHHELD
    if Role.DELEGATE not in roles or schedule.council is None:
        return roles
    people = schedule.outlines[schedule.council].roles.items()
    listed = {person, *(key for key, held in people if Role.DELEGATE in held)}
    if person not in Mandates(connection).former(listed, day):
        return roles
    # The roster never names them, or only in an earlier term than the session's.
    without_mandate = roles - {Role.DELEGATE}
    return without_mandate if person in schedule.departures.outgoing else without_mandate - LEADING
