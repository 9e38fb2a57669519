"""Figures and their cases, from the centre's one rule."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeVar

from sqlalchemy import func

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.centre.figures import Figures
from office.centre.periods import period_in, scope_in
from office.centre.rules import Count, Klass, Work
from office.centre.works import shape_of
from office.kit.written import id_in
from office.places.reading import commune_on, gazetteer
from portal.data_api.shapes import Case, CaseList, Commune, Figure, FigureTable

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from sqlalchemy import Connection, RowMapping

    from office.centre.periods import Period
    from portal.kit.visit import Visit

Word = TypeVar("Word", bound=str)
GROUPS = ("month", "body", "commune")
USUAL, MOST = 200, 1000
_COLUMNS = ("id", "code", "body", "commune", "state", "received_on", "due", "stopped_on")
_ENDINGS = ("done_on", "open", "proven", "extended")


def totals(visit: Visit, connection: Connection) -> FigureTable:
    figures, period = _asked(visit, connection)
    return _table(visit, figures, period, figures.totals(period))


def grouped(visit: Visit, connection: Connection) -> FigureTable:
    (figures, period), work = _asked(visit, connection), _one_of("work", visit.path["work"], Work)
    by = _one_of("by", visit.query.get("by") or GROUPS[0], GROUPS)
    if by == "month":
        return _table(visit, figures, period, figures.by_month(work, period, period.months))
    count = figures.by_body if by == "body" else figures.by_commune
    return _table(visit, figures, period, count(work, period))


def cases(visit: Visit, connection: Connection) -> CaseList:
    (figures, period), work = _asked(visit, connection), _one_of("work", visit.path["work"], Work)
    klass = _one_of("figure", visit.query.get("figure") or Klass.RECEIVED, Klass)
    shape, most = shape_of(work, visit.today), _number(visit, "limit", USUAL, range(1, MOST + 1))
    columns = (getattr(shape, it).label(it) for it in (*_COLUMNS, *_ENDINGS))
    # "+ 0" keeps the database on the period's index, instead of walking through all ids.
    place, after = shape.id + 0, _number(visit, "after", 0, range(10**9))
    found = figures.cases(work, period, klass, *columns).where(place > after).order_by(place)
    rows = connection.execute(found.limit(most + 1)).mappings().all()
    return CaseList(
        taken_at=hall_time(visit.now),
        work=work,
        period=str(period),
        figure=klass,
        scope=str(figures.scope),
        total=connection.scalar(figures.cases(work, period, klass, func.count())) or 0,
        cases=[_case(work, it) for it in rows[:most]],
        next_after=rows[most - 1]["id"] if len(rows) > most else None,
    )


def communes(_: Visit, connection: Connection) -> list[Commune]:
    known = gazetteer(connection).by_id.values()
    return [Commune(it.id, it.title, it.last_day, it.successor) for it in known]


def figure_of(key: object, count: Count) -> Figure:
    percent = None if count.permille is None else count.permille / 10
    return Figure("" if key is None else str(key), **count._asdict(), on_time_percent=percent)


def _asked(visit: Visit, connection: Connection) -> tuple[Figures, Period]:
    scope = scope_in(visit.query.get("scope", ""))
    if scope.commune and not commune_on(connection, scope.commune, visit.today):
        raise Refused("data_api.no_commune", id=scope.commune)
    figures = Figures(connection, visit.today, scope)
    return figures, period_in(visit.query.get("period", ""), visit.today)


def _table(visit: Visit, of: Figures, period: Period, counts: Mapping[Any, Count]) -> FigureTable:
    figures = [figure_of(*it) for it in counts.items()]
    return FigureTable(hall_time(visit.now), str(period), *period.days, str(of.scope), figures)


def _case(work: Work, row: RowMapping) -> Case:
    same = ("id", "body", "commune", "state", "received_on", "stopped_on")
    return Case(
        **{it: row[it] for it in same},
        code=None if work is Work.LETTERS else row["code"],
        first_due=row["due"],
        done_on=None if row["open"] else row["done_on"],
        open=bool(row["open"]),
        proven=bool(row["proven"] and not row["open"]),
        extended=bool(row["extended"]),
    )


def _one_of(name: str, typed: str, known: Iterable[Word]) -> Word:
    for word in known:
        if word == typed:
            return word
    raise Refused("data_api.unknown_word", name=name, known=", ".join(known))


def _number(visit: Visit, name: str, usual: int, allowed: range) -> int:
    typed = visit.query.get(name) or str(usual)
    if str(id_in(typed)) != typed or id_in(typed) not in allowed:
        raise Refused("data_api.bad_number", name=name, least=allowed[0], most=allowed[-1])
    return id_in(typed)
