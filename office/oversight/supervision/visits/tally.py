"""Counts how many of a supervision's field visits were made, for the display of its progress."""

from datetime import date

from sqlalchemy import Connection, Select, func, select

from office.kit.council.cached_sql import cached_sql
from office.oversight.supervision.rules import Tally
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.tables import PRESENT_STATE, visits


@cached_sql
def _counts(ids: tuple[int, ...], today: date) -> Select[int, int, int]:
    result = func.count().filter((visits.c.day < today) | (visits.c.state != State.OPEN))
    own = visits.c.supervision.in_(ids), PRESENT_STATE != State.CANCELLED
    counted = select(visits.c.supervision, result, func.count()).where(*own)
    return counted.group_by(visits.c.supervision)


def visits_made(connection: Connection, ids: list[int], today: date) -> dict[int, Tally]:
    rows = connection.execute(_counts(tuple(ids), today))
    return {id: Tally(done, total, total - done) for id, done, total in rows}
