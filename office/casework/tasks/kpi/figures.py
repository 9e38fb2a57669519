"""Counts a measure for a period. Each count keeps the address of the list of exactly its rows."""

from collections.abc import Callable, Iterable
from datetime import date
from functools import lru_cache, partial
from typing import Any, NamedTuple

from sqlalchemy import Column, ColumnElement, Connection, extract, func, literal, select

from hub.catalogue import text
from office.casework.petitions import links as petition_links
from office.casework.petitions import store as petition_records
from office.casework.petitions.tables import petitions
from office.casework.tasks import links, store
from office.casework.tasks.kpi.papers import DatedSession, Papers
from office.casework.tasks.kpi.rules import (
    MEASURES,
    OF_PAPERS,
    OF_WORK,
    QUARTERS,
    USUAL,
    Period,
    Target,
)
from office.casework.tasks.kpi.tables import sessions, targets
from office.casework.tasks.rules import OFFICIAL, Source, Status
from office.casework.tasks.tables import tasks
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.tabular.cells import format_value
from office.kit.tabular.words import normalize_text

Filters = dict[str, Any]


class IndicatorRow(NamedTuple):
    """One row of a measure: `part` of `whole` met it. `extended` of the rest got more time."""

    label: str = ""
    part: int = 0
    whole: int = 0
    extended: int = 0
    link: Callable[[str], str] | None = None  # by "part", "whole", "missed" or "extended"
    session: int = 0
    running: bool = False
    note: str = ""
    path: str = ""

    @property
    def missed(self) -> int:
        return self.whole - self.part


class WorkMeasure(NamedTuple):
    """How tasks or petitions are counted: as SQL conditions, and as the filters of their list."""

    day: Column[date]
    whole: ColumnElement[bool]
    part: ColumnElement[bool]
    extended: ColumnElement[bool]
    list_link: Callable[..., str]
    filters: dict[str, Filters]


def _tasks(today: date) -> WorkMeasure:
    timely = links.timeliness(today)
    filters: dict[str, Filters] = {"whole": {"timely": ("yes", "no")}, "part": {"timely": "yes"}}
    filters |= {"missed": {"timely": "no"}, "extended": {"timely": "no", "extended": "yes"}}
    whole, extended = (
        store.COUNTED & in_workspace(tasks) & (timely["yes"] | timely["no"]),
        links.EXTENDED,
    )
    return WorkMeasure(
        tasks.c.first_due, whole, timely["yes"], timely["no"] & extended, links.list_link, filters
    )


def _recommendations(today: date) -> WorkMeasure:
    """Return the measure of tasks from supervision's conclusions that were done at all."""
    every, done = _tasks(today), tasks.c.status == Status.DONE
    missed: Filters = {
        "timely": "no",
        "status": [status for status in OFFICIAL if status is not Status.DONE],
    }
    filters: dict[str, Filters] = {"missed": missed, "extended": missed | {"extended": "yes"}}
    return every._replace(
        whole=every.whole & (tasks.c.source == Source.CONCLUSION),
        part=done,
        extended=~done & links.EXTENDED,
        list_link=partial(links.list_link, source=Source.CONCLUSION),
        filters=every.filters | filters | {"part": {"status": Status.DONE}},
    )


def _petitions(today: date) -> WorkMeasure:
    timely = petition_links.timeliness(today)
    whole = petition_records.COUNTED & (timely["yes"] | timely["missed"])
    kinds = {"whole": ("yes", "missed"), "part": "yes", "missed": "missed"}
    filters = {name: {"timely": kind} for name, kind in kinds.items()}
    return WorkMeasure(
        petitions.c.due, whole, timely["yes"], literal(False), petition_links.list_link, filters
    )


WORK = dict(zip(OF_WORK, (_tasks, _recommendations, _petitions), strict=True))


@lru_cache(maxsize=8)
def _work(measure: str, today: date) -> WorkMeasure:
    return WORK[measure](today)


class Figures:
    """The figures of one period, as they stand today."""

    def __init__(self, connection: Connection, period: Period, today: date, language: str) -> None:
        self.connection, self.period, self.today = connection, period, today
        self.language = language
        of_year = select(sessions).where(sessions.c.day.between(*Period(period.year).days))
        self._sessions = fetch_all(
            connection, DatedSession, of_year.order_by(sessions.c.day, sessions.c.id)
        )

    def total(self, measure: str) -> IndicatorRow:
        if measure not in WORK:
            return _sum(self.rows(measure))
        ((part, whole, extended),) = self._count(measure, self.period)
        return IndicatorRow("", part, whole, extended, self._link(measure, self.period))

    def sum_of(self, measure: str, rows: list[IndicatorRow]) -> IndicatorRow:
        """Return the total of rows that are already loaded, without asking the database again."""
        link = self._link(measure, self.period) if measure in WORK else None
        return _sum(rows)._replace(link=link)

    def rows(self, measure: str) -> list[IndicatorRow]:
        """Return the sessions in their order, or the bodies with the most misses first."""
        if measure not in WORK:
            return self._listed(measure, self.period)
        unknown, link = text(self.language, "kpi.no_body"), partial(self._link, measure)
        body = _work(measure, self.today).day.table.c.body
        result = (
            IndicatorRow(name or unknown, part, whole, extended, link(self.period, body=name))
            for name, part, whole, extended in self._count(measure, self.period, body)
        )
        return sorted(
            result,
            key=lambda row: (
                -row.missed,
                -row.whole,
                normalize_text(row.label),
            ),
        )

    def quarters(self, measure: str) -> dict[Period, IndicatorRow]:
        each = [Period(self.period.year, quarter) for quarter in QUARTERS]
        if measure not in WORK:
            return {period: _sum(self._listed(measure, period)) for period in each}
        month = extract("month", _work(measure, self.today).day)
        months: dict[int, list[IndicatorRow]] = {quarter: [] for quarter in QUARTERS}
        for number, *counts in self._count(measure, Period(self.period.year), month):
            months[(int(number) + 2) // 3].append(IndicatorRow("", *counts))
        return {
            period: _sum(months[period.quarter])._replace(link=self._link(measure, period))
            for period in each
        }

    def missed_tasks(self, visible: ColumnElement[bool]) -> list[list[Any]]:
        """Return the cells of each visible task that missed its first deadline in the period."""
        work = _work("tasks", self.today)
        query = select(*tasks.c["code", "title", "body", "first_due", "due", "done_on"])
        query = query.where(work.day.between(*self.period.days), work.whole, visible)
        late = query.where(links.timeliness(self.today)["no"]).order_by(work.day, tasks.c.id)
        return [list(row) for row in self.connection.execute(late)]

    def unfit(self) -> int:
        """Return how many sessions count nowhere because their journal can't be proven."""
        return self.connection.scalar(select(func.count()).where(sessions.c.counts.is_(None))) or 0

    def _count(self, measure: str, period: Period, *by: ColumnElement[Any]) -> Iterable[Any]:
        """Return rows of part, whole and extended, after the columns `by` that group them."""
        work = _work(measure, self.today)
        counts = func.count().filter(work.part), func.count(), func.count().filter(work.extended)
        counted = select(*by, *counts).where(work.day.between(*period.days), work.whole)
        return self.connection.execute(counted.group_by(*by)).all()

    def _link(self, measure: str, period: Period, **scope: str) -> Callable[[str], str]:
        """Return the function that gives the address of the list behind each count of a row."""

        def link(kind: str) -> str:
            work = _work(measure, self.today)
            days = {work.day.name: [format_value(day) for day in period.days]}
            return work.list_link(**days, **scope, **work.filters[kind])

        return link

    def _listed(self, measure: str, period: Period) -> list[IndicatorRow]:
        """Return the rows of a measure of papers or of sessions."""
        if measure in OF_PAPERS:
            papers = Papers(self.connection, self.today, self.language, self._sessions)
            results = papers.of(measure, period)
            return [
                IndicatorRow(paper.label, paper.part, paper.whole, note=paper.note, path=paper.path)
                for paper in results
            ]
        first, last = period.days
        return [
            IndicatorRow(session.name, part, whole, session=session.id, running=not session.closed)
            for session in self._sessions
            if first <= session.day <= last
            for part, whole in [session.counts[measure]]
            if whole
        ]


def _sum(rows: list[IndicatorRow]) -> IndicatorRow:
    part, whole = sum(row.part for row in rows), sum(row.whole for row in rows)
    return IndicatorRow("", part, whole, sum(row.extended for row in rows))


def targets_of(connection: Connection, year: int, language: str) -> dict[str, Target]:
    """Return each measure's target in a year: the latest that was set, or else the usual one."""
    usual = text(language, "kpi.usual_basis")
    result = {
        measure: Target(USUAL.get(measure), usual if measure in USUAL else "")
        for measure in MEASURES
    }
    query = select(targets).where(targets.c.year <= year).order_by(targets.c.year)
    return result | {
        row.measure: Target(row.percent, row.basis) for row in connection.execute(query)
    }
