"""Counts a measure for a period. Each count keeps the address of the list of exactly its rows."""

from __future__ import annotations

from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import extract, func, literal, select

from hub.catalogue import text
from office.kit.tables.cells import written
from office.kit.tables.words import plain
from office.petitions import links as petition_links
from office.petitions import records as petition_records
from office.petitions.tables import petitions
from office.tasks import links, records
from office.tasks.kpi.papers import Papers
from office.tasks.kpi.rules import MEASURES, OF_PAPERS, OF_WORK, QUARTERS, USUAL, Period, Target
from office.tasks.kpi.tables import sessions, targets
from office.tasks.rules import OFFICIAL, Source, Status
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from datetime import date

    from sqlalchemy import Column, ColumnElement, Connection

Filters = dict[str, Any]


class Line(NamedTuple):
    """`part` of `whole`. `extended` are those of the rest that were given more time."""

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


class Work(NamedTuple):
    """A measure of rows, said twice: in SQL, and as the filters of their list."""

    day: Column[date]
    whole: ColumnElement[bool]
    part: ColumnElement[bool]
    extended: ColumnElement[bool]
    list_link: Callable[..., str]
    filters: dict[str, Filters]


def _tasks(today: date) -> Work:
    timely = links.timeliness(today)
    filters: dict[str, Filters] = {"whole": {"timely": ("yes", "no")}, "part": {"timely": "yes"}}
    filters |= {"missed": {"timely": "no"}, "extended": {"timely": "no", "extended": "yes"}}
    whole, extended = records.COUNTED & (timely["yes"] | timely["no"]), links.EXTENDED
    return Work(
        tasks.c.first_due, whole, timely["yes"], timely["no"] & extended, links.list_link, filters
    )


def _recommendations(today: date) -> Work:
    every, done = _tasks(today), tasks.c.status == Status.DONE
    missed: Filters = {"timely": "no", "status": [it for it in OFFICIAL if it is not Status.DONE]}
    filters: dict[str, Filters] = {"missed": missed, "extended": missed | {"extended": "yes"}}
    return every._replace(
        whole=every.whole & (tasks.c.source == Source.CONCLUSION),
        part=done,
        extended=~done & links.EXTENDED,
        list_link=partial(links.list_link, source=Source.CONCLUSION),
        filters=every.filters | filters | {"part": {"status": Status.DONE}},
    )


def _petitions(today: date) -> Work:
    timely = petition_links.timeliness(today)
    whole = petition_records.COUNTED & (timely["yes"] | timely["missed"])
    kinds = {"whole": ("yes", "missed"), "part": "yes", "missed": "missed"}
    filters = {name: {"timely": kind} for name, kind in kinds.items()}
    return Work(
        petitions.c.due, whole, timely["yes"], literal(False), petition_links.list_link, filters
    )


WORK = dict(zip(OF_WORK, (_tasks, _recommendations, _petitions), strict=True))


@lru_cache(maxsize=8)
def _work(measure: str, today: date) -> Work:
    return WORK[measure](today)


class Figures:
    """The figures of one period, as they stand today."""

    def __init__(self, connection: Connection, period: Period, today: date, language: str) -> None:
        self.connection, self.period, self.today = connection, period, today
        self.language = language
        of_year = select(sessions).where(sessions.c.day.between(*Period(period.year).days))
        self._sessions = connection.execute(of_year.order_by(sessions.c.day, sessions.c.id)).all()

    def total(self, measure: str) -> Line:
        if measure not in WORK:
            return _sum(self.lines(measure))
        ((part, whole, extended),) = self._count(measure, self.period)
        return Line("", part, whole, extended, self._link(measure, self.period))

    def sum_of(self, measure: str, lines: list[Line]) -> Line:
        """Return the total without reading the rows again."""
        link = self._link(measure, self.period) if measure in WORK else None
        return _sum(lines)._replace(link=link)

    def lines(self, measure: str) -> list[Line]:
        """Return the sessions in their order, or the bodies with the most misses first."""
        if measure not in WORK:
            return self._listed(measure, self.period)
        unknown, link = text(self.language, "kpi.no_body"), partial(self._link, measure)
        body = _work(measure, self.today).day.table.c.body
        found = (
            Line(name or unknown, part, whole, extended, link(self.period, body=name))
            for name, part, whole, extended in self._count(measure, self.period, body)
        )
        return sorted(found, key=lambda it: (-it.missed, -it.whole, plain(it.label)))

    def quarters(self, measure: str) -> dict[Period, Line]:
        each = [Period(self.period.year, it) for it in QUARTERS]
        if measure not in WORK:
            return {it: _sum(self._listed(measure, it)) for it in each}
        month = extract("month", _work(measure, self.today).day)
        months: dict[int, list[Line]] = {it: [] for it in QUARTERS}
        for number, *counts in self._count(measure, Period(self.period.year), month):
            months[(int(number) + 2) // 3].append(Line("", *counts))
        return {it: _sum(months[it.quarter])._replace(link=self._link(measure, it)) for it in each}

    def missed_tasks(self, visible: ColumnElement[bool]) -> list[list[Any]]:
        work = _work("tasks", self.today)
        named = select(*tasks.c["code", "title", "body", "first_due", "due", "done_on"])
        named = named.where(work.day.between(*self.period.days), work.whole, visible)
        late = named.where(links.timeliness(self.today)["no"]).order_by(work.day, tasks.c.id)
        return [list(row) for row in self.connection.execute(late)]

    def unfit(self) -> int:
        """Return how many sessions count nowhere because their journal can't be proven."""
        return self.connection.scalar(select(func.count()).where(sessions.c.counts.is_(None))) or 0

    def _count(self, measure: str, period: Period, *by: ColumnElement[Any]) -> Iterable[Any]:
        work = _work(measure, self.today)
        counts = func.count().filter(work.part), func.count(), func.count().filter(work.extended)
        counted = select(*by, *counts).where(work.day.between(*period.days), work.whole)
        return self.connection.execute(counted.group_by(*by)).all()

    def _link(self, measure: str, period: Period, **scope: str) -> Callable[[str], str]:
        def link(kind: str) -> str:
            work = _work(measure, self.today)
            days = {work.day.name: [written(it) for it in period.days]}
            return work.list_link(**days, **scope, **work.filters[kind])

        return link

    def _listed(self, measure: str, period: Period) -> list[Line]:
        if measure in OF_PAPERS:
            papers = Papers(self.connection, self.today, self.language, self._sessions)
            found = papers.of(measure, period)
            return [Line(it.label, it.part, it.whole, note=it.note, path=it.path) for it in found]
        first, last = period.days
        return [
            Line(row.name, *row.counts[measure])._replace(session=row.id, running=not row.closed)
            for row in self._sessions
            if first <= row.day <= last and row.counts[measure][1]
        ]


def _sum(lines: list[Line]) -> Line:
    part, whole = sum(it.part for it in lines), sum(it.whole for it in lines)
    return Line("", part, whole, sum(it.extended for it in lines))


def targets_of(connection: Connection, year: int, language: str) -> dict[str, Target]:
    usual = text(language, "kpi.usual_basis")
    found = {it: Target(USUAL.get(it), usual if it in USUAL else "") for it in MEASURES}
    own = select(targets).where(targets.c.year <= year).order_by(targets.c.year)
    return found | {it.measure: Target(it.percent, it.basis) for it in connection.execute(own)}
