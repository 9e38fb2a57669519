"""The part of a preview that is on the page: which tab, which rows, which row is open."""

from __future__ import annotations

from itertools import groupby
from math import ceil
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from office.kit.preview.rules import LONGEST, pressed, remembered
from office.kit.preview.sorting import piles_of
from office.kit.tables.problems import Severity
from office.kit.tables.tell import place_of, sentence_of, severity_of

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from office.kit.preview.rules import Labels
    from office.kit.preview.sorting import Matter
    from office.kit.tables.problems import Problem
    from office.kit.tables.review import Decisions, Review, SeenRow

TABS = ("ready", "look", "left", "columns")
PAGE = 50


class View:
    """What the macros of `preview/parts.html` draw; `where` is the query that `way_back` made."""

    longest, most = LONGEST, PAGE
    place, sentence = staticmethod(place_of), staticmethod(sentence_of)
    severity = staticmethod(severity_of)

    def __init__(
        self,
        review: Review,
        problems: Sequence[Problem],
        decisions: Decisions,
        labels: Labels,
        where: Mapping[str, str],
    ) -> None:
        self.review, self.decisions, self.labels = review, decisions, labels
        self.piles = piles_of(review, problems)
        self.errors = sum(one.severity is Severity.ERROR for one in problems)
        self.remembered = bool(remembered(review))
        self.rows = {row.id: row for row in review.rows}
        self.open = self.rows.get(where.get("edit", ""))
        first = "look" if self.piles.look or self.piles.warnings else "ready"
        self.tab = where["tab"] if where.get("tab") in TABS else first
        self.ready = [row for row in self.piles.ready if row.table not in labels.fixed]
        listed = {"ready": self.ready, "left": self.piles.left.rows}.get(self.tab, [])
        self.pages = range(1, ceil(len(listed) / PAGE) + 1)
        self.page = next((one for one in self.pages if str(one) == where.get("page")), 1)
        self.listed = listed[(self.page - 1) * PAGE : self.page * PAGE]

    def matters(self) -> list[Matter]:
        """Return a page of problems, and every question: none is accepted unseen."""
        return [one for at, one in enumerate(self.piles.look) if at < PAGE or one.questions]

    def tables(self) -> list[tuple[list[str], list[SeenRow]]]:
        """Return the listed rows table by table, with the fields that any of them fills."""
        runs = [list(run) for _, run in groupby(self.listed, lambda row: (row.table, row.sheet))]
        return [(self._filled(rows), rows) for rows in runs]

    def fields(self, row: SeenRow) -> dict[str, str]:
        """Return the labels of all fields that a row can have."""
        return self.labels.fields.get(row.table, {})

    def _filled(self, rows: list[SeenRow]) -> list[str]:
        return [
            field for field in self.fields(rows[0]) if any(one.cells.get(field) for one in rows)
        ]


def way_back(form: Mapping[str, str], before: Review, after: Review) -> str:
    """Return query and anchor of the page that follows a key; new questions come before all."""
    act, subject = pressed(form)
    where = {name: form.get(name, "") for name in ("tab", "page")}
    if act in ("tab", "page", "edit"):
        where = {act: subject} if act == "tab" else where | {act: subject}
    if {one.id for one in after.unanswered} - {one.id for one in before.questions}:
        where["tab"] = "look"
    return f"?{urlencode(where)}#rows"
