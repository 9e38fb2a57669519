"""Loads the totals that the communes have shared. One that was not shared never counts as 0."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from hub.web.requests import PageRequest
from office.kit.database.records import Record, fetch_all
from office.kit.text import capfirst
from office.papers.exchange.level_messages import TOTALS
from office.papers.exchange.levels import Relation, communes_of, is_listed_as, territory_of
from office.papers.exchange.tables import totals


class ReceivedTotals(Record, frozen=True):
    """The latest totals from a commune. One that it does not share is None."""

    code: str
    day: date
    sessions: int | None
    resolutions: int | None
    petitions: int | None
    overdue: int | None


class CommuneRow(NamedTuple):
    name: str
    day: date | None
    counts: dict[str, int]
    outdated: set[str]  # shared, but counted for another year


class SharedTotals(NamedTuple):
    lines: list[CommuneRow]
    columns: dict[str, list[int]]
    year: int


def row_of(name: str, received: ReceivedTotals | None, year: int) -> CommuneRow:
    """Return a commune's row. Of another year's totals only the overdue work still counts."""
    shared = {total: getattr(received, total) for total in TOTALS} if received else {}
    shared = {total: count for total, count in shared.items() if count is not None}
    day = received.day if received and shared else None
    outdated = shared.keys() - {"overdue"} if day and day.year != year else set()
    counts = {total: count for total, count in shared.items() if total not in outdated}
    return CommuneRow(capfirst(territory_of(name)), day, counts, outdated)


def has_communes(request: PageRequest) -> bool:
    if not request.site.auth.settings.exchanges:  # every page asks, so spare most the query
        return False
    return is_listed_as(request.db, Relation.COMMUNE)


def shared_totals(request: PageRequest) -> SharedTotals:
    year = request.today.year
    shared = {each.code: each for each in fetch_all(request.db, ReceivedTotals, select(totals))}
    rows = [
        row_of(commune.name, shared.get(commune.code), year) for commune in communes_of(request.db)
    ]
    columns = {
        total: [row.counts[total] for row in rows if total in row.counts] for total in TOTALS
    }
    return SharedTotals(rows, columns, year)
