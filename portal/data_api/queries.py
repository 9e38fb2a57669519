"""The API's operations for figures and their cases, counted by `office.oversight.centre`."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from sqlalchemy import Connection, func

from hub.clock import localtime
from hub.errors import UserError
from office.council.places.queries import commune_on, gazetteer
from office.kit.database.records import Record, fetch_all
from office.kit.formats import parse_id
from office.oversight.centre.figures import Figures
from office.oversight.centre.periods import Period, parse_period, parse_scope
from office.oversight.centre.rules import Category, Count, Work
from office.oversight.centre.work_kinds import shape_of
from portal.data_api.shapes import Case, CaseList, Commune, Figure, FigureTable
from portal.kit.requests import PortalRequest

GROUPS = ("month", "body", "commune")
USUAL, MOST = 200, 1000
_COLUMNS = ("id", "code", "commune", "state", "received_on", "due", "stopped_on")
_ENDINGS = ("done_on", "open", "proven", "extended")
# Version 1 of the API gives the missed first deadlines as "overdue", and programs rely on that.
_FIGURES = [category for category in Category if category is not Category.MISSED]


class _CaseFacts(Record, frozen=True):
    """The columns that all kinds of work have. SQLite gives the three flags as numbers."""

    id: int
    code: str | None
    body: str
    commune: int | None
    state: str
    received_on: date | None
    due: date | None
    stopped_on: date | None
    done_on: date | None
    open: int | None
    proven: int | None
    extended: int | None


def totals(request: PortalRequest, connection: Connection) -> FigureTable:
    figures, period = _get_figures(request, connection)
    return _table(request, figures, period, figures.totals(period))


def grouped(request: PortalRequest, connection: Connection) -> FigureTable:
    figures, period = _get_figures(request, connection)
    work = _one_of("work", request.path["work"], Work)
    by = _one_of("by", request.query.get("by") or GROUPS[0], GROUPS)
    if work not in figures.works:
        return _table(request, figures, period, {})
    if by == "month":
        return _table(request, figures, period, figures.by_month(work, period, period.months))
    count = figures.by_body if by == "body" else figures.by_commune
    return _table(request, figures, period, count(work, period))


def cases(request: PortalRequest, connection: Connection) -> CaseList:
    figures, period = _get_figures(request, connection)
    work = _one_of("work", request.path["work"], Work)
    figure = _one_of("figure", request.query.get("figure") or Category.RECEIVED, _FIGURES)
    category = Category.MISSED if figure is Category.OVERDUE else figure
    shape = shape_of(work, request.today)
    limit = _number(request, "limit", USUAL, range(1, MOST + 1))
    columns = [getattr(shape, value).label(value) for value in (*_COLUMNS, *_ENDINGS)]
    columns.append(figures.body(work, period).label("body"))
    # "+ 0" keeps the database on the period's index, instead of walking through all ids.
    place, after = shape.id + 0, _number(request, "after", 0, range(10**9))
    query = figures.cases(work, period, category, *columns).where(place > after).order_by(place)
    found = fetch_all(connection, _CaseFacts, query.limit(limit + 1))
    return CaseList(
        taken_at=localtime(request.now),
        work=work,
        period=str(period),
        figure=figure,
        scope=str(figures.scope),
        total=connection.scalar(figures.cases(work, period, category, func.count())) or 0,
        cases=[_case(work, facts) for facts in found[:limit]],
        next_after=found[limit - 1].id if len(found) > limit else None,
    )


def communes(_: PortalRequest, connection: Connection) -> list[Commune]:
    known = gazetteer(connection).by_id.values()
    return [
        Commune(commune.id, commune.title, commune.last_day, commune.successor) for commune in known
    ]


def figure_of(key: object, count: Count) -> Figure:
    """Convert a count to the API's form. `key` names its month, body, commune or kind of work."""
    percent = None if count.permille is None else count.permille / 10
    return Figure("" if key is None else str(key), *count, on_time_percent=percent)


def _get_figures(request: PortalRequest, connection: Connection) -> tuple[Figures, Period]:
    """Return the counter for the query's scope, and the query's period."""
    scope = parse_scope(request.query.get("scope", ""))
    if scope.commune and not commune_on(connection, scope.commune, request.today):
        raise UserError("data_api.no_commune", id=scope.commune)
    figures = Figures(connection, request.today, scope)
    return figures, parse_period(request.query.get("period", ""), request.today)


def _table(
    request: PortalRequest, of: Figures, period: Period, counts: Mapping[Any, Count]
) -> FigureTable:
    figures = [figure_of(*count) for count in counts.items()]
    return FigureTable(localtime(request.now), str(period), *period.days, str(of.scope), figures)


def _case(work: Work, facts: _CaseFacts) -> Case:
    """Convert a case to the API's form. The code of a citizen's letter is withheld."""
    return Case(
        id=facts.id,
        code=None if work is Work.LETTERS else facts.code,
        body=facts.body,
        commune=facts.commune,
        state=facts.state,
        received_on=facts.received_on,
        first_due=facts.due,
        stopped_on=facts.stopped_on,
        done_on=None if facts.open else facts.done_on,
        open=bool(facts.open),
        proven=bool(facts.proven and not facts.open),
        extended=bool(facts.extended),
    )


def _one_of[Word: str](name: str, raw_value: str, known: Iterable[Word]) -> Word:
    """Return the known value that an argument names, or raise an error that lists them."""
    for word in known:
        if word == raw_value:
            return word
    raise UserError("data_api.unknown_word", name=name, known=", ".join(known))


def _number(request: PortalRequest, name: str, usual: int, allowed: range) -> int:
    """Return a query's number, `usual` if it is absent. Refuse one that is not allowed."""
    raw_value = request.query.get(name) or str(usual)
    if str(parse_id(raw_value)) != raw_value or parse_id(raw_value) not in allowed:
        raise UserError("data_api.bad_number", name=name, least=allowed[0], most=allowed[-1])
    return parse_id(raw_value)
