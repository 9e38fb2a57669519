"""The API's operations, from which both its routes and its OpenAPI file are made."""

from collections.abc import Callable
from typing import NamedTuple

from sqlalchemy import Connection

from portal.data_api import frozen, queries, shapes
from portal.kit.requests import PortalRequest

PATH = "/api/data/v1"


class Operation(NamedTuple):
    path: str
    read: Callable[[PortalRequest, Connection], object]
    answer: object  # its type
    summary: str
    arguments: tuple[str, ...] = ()


OPERATIONS = (
    Operation(
        "/figures",
        queries.totals,
        shapes.FigureTable,
        "The figures of all six kinds of work",
        ("period", "scope"),
    ),
    Operation(
        "/figures/{work}",
        queries.grouped,
        shapes.FigureTable,
        "One kind of work by month, body or commune",
        ("work", "period", "scope", "by"),
    ),
    Operation(
        "/cases/{work}",
        queries.cases,
        shapes.CaseList,
        "The cases behind a figure",
        ("work", "period", "scope", "figure", "after", "limit"),
    ),
    Operation(
        "/reports",
        frozen.reports,
        list[shapes.ReportHead],
        "The frozen reports, the newest first",
        ("period",),
    ),
    Operation("/reports/{id}", frozen.report, shapes.Report, "One frozen report", ("id",)),
    Operation("/communes", queries.communes, list[shapes.Commune], "The names of the communes"),
)
