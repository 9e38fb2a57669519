"""Every table of the report as a sheet of one workbook."""

from functools import partial
from typing import Any

from hub.catalogue import text
from office.casework.petitions.report.figures import (
    DIMENSIONS,
    RESULTS,
    Figures,
    result_label,
    sum_of,
)

Sheets = dict[str, tuple[list[str], list[list[Any]]]]
# What each figure is a part of.
WHOLES = {
    **dict.fromkeys(("answered", "owed", "unsent", "resolved"), "total"),
    **dict.fromkeys(("on_time", "late"), "answered"),
    **dict.fromkeys(("confirmed", "denied"), "resolved"),
    "overdue": "owed",
}


def sheets_of(figures: Figures) -> Sheets:
    t = partial(text, figures.language)
    counts = [t("report.total"), *(result_label(figures.language, result) for result in RESULTS)]
    sums = figures.summary()
    summary = [
        [t(f"report.count_{value}"), sums[value], sums.get(WHOLES.get(value, ""))] for value in sums
    ]
    heads = [t("report.figure"), t("report.number"), t("report.out_of")]
    sheets: Sheets = {t("report.summary"): (heads, summary)}
    for dimension in DIMENSIONS:
        breakdown = figures.by(dimension)
        breakdown.append(sum_of(breakdown, figures.language))
        rows = [
            [row.label, row.total, *(row.counts[result] for result in RESULTS)] for row in breakdown
        ]
        sheets[t(f"report.by_{dimension}")] = [t(f"report.head_{dimension}"), *counts], rows
    return sheets


def as_workbook(title: str, note: str, sheets: Sheets) -> bytes:
    from office.kit.export import Export, as_sheets

    return as_sheets({name: Export(title, note, *sheet) for name, sheet in sheets.items()})
