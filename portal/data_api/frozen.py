"""The centre's frozen reports: their figures, without comment and annex."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.centre.periodic.freezing import Line, thawed
from office.centre.periodic.tables import reports as stored
from office.centre.periods import period_in
from office.kit.written import id_in
from portal.data_api.reading import MOST, figure_of
from portal.data_api.shapes import Report, ReportHead, ReportLine

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from portal.kit.visit import Visit

_HEAD = ("id", "code", "title", "period", "scope")


def reports(visit: Visit, connection: Connection) -> list[ReportHead]:
    found = select(*stored.c[_HEAD], stored.c.at).order_by(stored.c.id.desc())
    if typed := visit.query.get("period"):
        found = found.where(stored.c.period == str(period_in(typed, visit.today)))
    return [ReportHead(**_head(it)) for it in connection.execute(found.limit(MOST)).mappings()]


def report(visit: Visit, connection: Connection) -> Report:
    found = select(stored).filter_by(id=id_in(visit.path["id"]))
    if (row := connection.execute(found).mappings().first()) is None:
        raise Refused("data_api.not_found")
    frozen = thawed(row["frozen"])
    return Report(**_head(row), is_over=frozen.is_over, lines=[_line(it) for it in frozen.lines])


def _head(row: RowMapping) -> dict[str, Any]:
    return {it: row[it] for it in _HEAD} | {"taken_at": hall_time(row["at"])}


def _line(line: Line) -> ReportLine:
    total, before = (figure_of(line.work, it) for it in (line.count, line.year_before))
    bodies = [figure_of(*it) for it in line.bodies.items()]
    return ReportLine(line.work, total, before, line.backlog, bodies)
