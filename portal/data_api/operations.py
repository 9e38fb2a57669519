"""The API's operations, from which both its routes and its OpenAPI file are made."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from portal.data_api import frozen, reading, shapes

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection

    from portal.kit.visit import Visit

PATH = "/api/data/v1"


class Operation(NamedTuple):
    path: str
    read: Callable[[Visit, Connection], object]
    answer: object  # its type
    summary: str
    arguments: tuple[str, ...] = ()


OPERATIONS = (
    Operation(
        "/figures",
        reading.totals,
        shapes.FigureTable,
        "The figures of all six kinds of work",
        ("period", "scope"),
    ),
    Operation(
        "/figures/{work}",
        reading.grouped,
        shapes.FigureTable,
        "One kind of work by month, body or commune",
        ("work", "period", "scope", "by"),
    ),
    Operation(
        "/cases/{work}",
        reading.cases,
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
    Operation("/communes", reading.communes, list[shapes.Commune], "The names of the communes"),
)
