"""Read from the roster who has left a mandate or a post, for the roles that meetings still list."""

import logging
from collections import defaultdict
from datetime import date, datetime, time, timedelta
from threading import Lock
from typing import Any

from sqlalchemy import ColumnElement, Connection, Engine, Table, Text, func, select
from sqlalchemy.exc import SQLAlchemyError

from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.meeting.sitting.lapses import NO_DEPARTURES, Departures
from office.council.roster.in_office import former_delegates
from office.council.roster.tables import details, mandates, terms
from office.kit.changes import deleted_rows
from office.kit.database.tables import changed_rows, changes
from office.kit.rights.actors import has_needed_mandate, lasts
from office.kit.rights.tables import BODY_KINDS, INSIDE_KINDS, post, unit

log = logging.getLogger(__name__)

_SOURCES = [table.name for table in (terms, mandates, details, unit, post)]
_LATEST_CHANGE = select(func.coalesce(func.max(changes.c.id), 0))


class DepartureCache:
    """The departures as last read. While the office's database fails, they stay as they were."""

    def __init__(self, office: Engine) -> None:
        self.departures = NO_DEPARTURES
        self._office = office
        self._day = date.min
        self._change = 0
        self._has_failed = False
        self._lock = Lock()

    def refresh(self, now: int) -> None:
        """Read the departures again if the day, the roster or a post has changed."""
        try:
            with self._office.connect() as connection:
                self._refresh(connection, now)
        except SQLAlchemyError:
            if not self._has_failed:
                log.warning("the roster could not be read")
            self._has_failed = True
        else:
            self._has_failed = False

    def _refresh(self, connection: Connection, now: int) -> None:
        day, latest = localtime(now).date(), connection.scalar(_LATEST_CHANGE) or 0
        if (day, latest) == (self._day, self._change):
            return
        with self._lock:
            since = changed_rows.c.change > self._change, changed_rows.c.table_name.in_(_SOURCES)
            written = select(changed_rows.c.change).where(*since).limit(1)
            if day != self._day or (latest > self._change and connection.scalar(written)):
                self.departures = read_departures(connection, now)
            self._day, self._change = day, max(latest, self._change)


def read_departures(connection: Connection, now: int) -> Departures:
    today = localtime(now).date()
    term_ends = sorted(filter(None, connection.scalars(select(terms.c.last_day))))
    delegates = former_delegates(connection, today)
    leaders = _former_leaders(connection, today)
    members, heads = _members(connection, today)
    return Departures(
        delegates={
            person: str(next((end for end in term_ends if end >= last), date.max))
            for person, last in delegates.items()
        }
        | _struck_delegates(connection, today),
        leaders=frozenset(leaders) | _struck_leaders(connection),
        outgoing=frozenset(
            person for person, last in (delegates | leaders).items() if last in term_ends
        ),
        staff=_former_staff(connection, now),
        secretaries=_former_secretaries(connection, now),
        members=members,
        heads=heads,
    )


def _struck_delegates(connection: Connection, today: date) -> dict[str, str]:
    """Return those whose mandate was deleted, with the ISO day on which its term ends.

    A mandate that ends on its first day leaves no row, so only the log knows of it. Return nobody
    if they outnumber the delegates: an import was undone, and the list is being entered again.
    """
    ends = {row.id: str(row.last_day or date.max) for row in connection.execute(select(terms))}
    serving = set(connection.scalars(select(mandates.c.person).where(lasts(mandates, today))))
    struck = {
        row["person"]: ends[row["term"]]
        for row in deleted_rows(connection, mandates)
        if row["term"] in ends and row["person"] not in serving
    }
    return struck if len(struck) < len(serving) else {}


def _struck_leaders(connection: Connection) -> set[str]:
    """Return those whose only post as chair or vice-chair was deleted, if others have one."""
    standing = set(connection.scalars(select(unit.c.id).filter_by(kind="standing")))
    heads = select(post.c.person).where(post.c.unit.in_(standing), post.c.rank == "head")
    leaders = set(connection.scalars(heads))
    return {
        row["person"]
        for row in (deleted_rows(connection, post) if leaders else ())
        if row["unit"] in standing and row["rank"] == "head" and row["person"] not in leaders
    }


def _former_leaders(connection: Connection, today: date) -> dict[str, date]:
    """Return the last day of those who were chair or vice-chair, and have no such post now."""
    last_day = func.max(post.c.last_day)
    query = select(post.c.person, last_day).join(unit).group_by(post.c.person)
    query = query.where(unit.c.kind == "standing", post.c.rank == "head")
    rows = connection.execute(query.having(func.count(post.c.last_day) == func.count()))
    return {person: last for person, last in rows if last and last < today}


def _members(
    connection: Connection, today: date
) -> tuple[dict[str, frozenset[str]], dict[str, frozenset[str]]]:
    """Return the present and future members of each body by its key, and then its heads."""
    query = select(post.c.unit, post.c.person, post.c.rank).join(unit)
    query = query.where(lasts(post, today), lasts(unit, today))
    held = defaultdict(list)
    is_valid = has_needed_mandate(post.c.person, today) | (post.c.first_day > today)
    for row in connection.execute(query.where(unit.c.kind.in_(INSIDE_KINDS), is_valid)):
        held[row.unit].append(row)
    units = connection.execute(select(unit.c.id, unit.c.kind).where(unit.c.kind.in_(INSIDE_KINDS)))
    posts = {f"{kind}:{id}": held[id] for id, kind in units}
    members = {key: frozenset(row.person for row in rows) for key, rows in posts.items()}
    heads = {
        key: frozenset(row.person for row in rows if row.rank == "head")
        for key, rows in posts.items()
    }
    return members, heads


def _former_staff(connection: Connection, now: int) -> dict[str, int]:
    """Return when staff left their last post in the council or Office. Delegates are no staff."""
    today = localtime(now).date()
    inside = select(post.c.person).join(unit).where(unit.c.kind.in_(INSIDE_KINDS))
    staying = inside.where(post.c.first_day <= today, lasts(post, today), lasts(unit, today))
    ended = inside.add_columns(post.c.last_day, unit.c.last_day, _recorded_at(post)).where(
        ~(lasts(post, today) & lasts(unit, today)),
        post.c.person.not_in(staying.correlate(None)),
        post.c.person.not_in(select(mandates.c.person).where(lasts(mandates, today))),
        post.c.person.not_in(select(mandates.c.person)) | unit.c.kind.not_in(BODY_KINDS),
    )
    left: dict[str, int] = {}
    for person, *last_days, recorded in connection.execute(ended):
        day = min(filter(None, last_days)) + timedelta(days=1)
        left[person] = max(left.get(person, 0), recorded, _start_of(day, now))
    return left


def _former_secretaries(connection: Connection, now: int) -> dict[str, int]:
    """Return when the roster took the secretary's role from those who have not had it since."""
    query = select(mandates.c.person, details.c.value, details.c.first_day, _recorded_at(details))
    query = query.join_from(details, mandates).where(
        details.c.field == "secretary", details.c.first_day <= localtime(now).date()
    )
    latest = {row.person: row for row in connection.execute(query.order_by(details.c.first_day))}
    return {
        person: max(recorded, _start_of(day, now))
        for person, value, day, recorded in latest.values()
        if not value
    }


def _recorded_at(table: Table) -> ColumnElement[Any]:
    """Return when a row was last changed, as a column. An end is often entered days later."""
    query = select(func.coalesce(func.max(changes.c.at), 0)).join_from(changed_rows, changes)
    return query.where(
        changed_rows.c.table_name == table.name, changed_rows.c.row_id == table.c.id.cast(Text)
    ).scalar_subquery()


def _start_of(day: date, now: int) -> int:
    return int(datetime.combine(day, time(), localtime(now).tzinfo).timestamp()) * SECOND
