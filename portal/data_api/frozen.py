"""The API's operations for frozen reports: their figures, without comment and annex.

A frozen report is a copy of a period's figures that the office has saved, and that never changes.
"""

from typing import Any

from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from office.kit.database.records import Record, fetch_all, fetch_first
from office.kit.formats import parse_id
from office.oversight.centre.periodic.snapshot import ReportRow, decode_report
from office.oversight.centre.periodic.tables import reports as stored
from office.oversight.centre.periods import parse_period
from portal.data_api.queries import MOST, figure_of
from portal.data_api.shapes import Owed, Report, ReportHead, ReportLine
from portal.kit.requests import PortalRequest

_HEAD = ("id", "code", "title", "period", "scope")


class _StoredHead(Record, frozen=True):
    id: int
    code: str
    title: str
    period: str
    scope: str
    at: int


class _StoredReport(_StoredHead, frozen=True):
    frozen: str  # as `decode_report` reads it


def reports(request: PortalRequest, connection: Connection) -> list[ReportHead]:
    query = select(*stored.c[_HEAD], stored.c.at).order_by(stored.c.id.desc())
    if raw_value := request.query.get("period"):
        query = query.where(stored.c.period == str(parse_period(raw_value, request.today)))
    return [
        ReportHead(**_head(head)) for head in fetch_all(connection, _StoredHead, query.limit(MOST))
    ]


def report(request: PortalRequest, connection: Connection) -> Report:
    query = select(stored).filter_by(id=parse_id(request.path["id"]))
    if (found := fetch_first(connection, _StoredReport, query)) is None:
        raise UserError("data_api.not_found")
    frozen = decode_report(found.frozen)
    return Report(
        **_head(found), is_over=frozen.is_over, lines=[_row(line) for line in frozen.lines]
    )


def _head(head: _StoredHead) -> dict[str, Any]:
    return {name: getattr(head, name) for name in _HEAD} | {"taken_at": localtime(head.at)}


def _row(line: ReportRow) -> ReportLine:
    total, before = (figure_of(line.work, count) for count in (line.count, line.year_before))
    bodies = [figure_of(*body) for body in line.bodies.items()]
    owed = None if line.cases is None else [Owed(*debt) for debt in line.debts]
    return ReportLine(line.work, total, before, line.backlog, bodies, owed)
