"""What the centre's list shows and filters by."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, false, func, or_, select

from hub.catalogue import text
from office.casework.feedback.permissions import READ
from office.casework.feedback.rules import (
    OPEN,
    Channel,
    Mark,
    Reason,
    code_in,
    days_late,
    format_code,
    mark_of,
)
from office.casework.feedback.screening.conditions import NEEDS, marks
from office.casework.feedback.screening.forms import KIND_WORDS
from office.casework.feedback.screening.tables import BROAD_FILTERS
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import FeedbackCase, cases
from office.council.places.queries import gazetteer
from office.kit.derived_columns import text_key
from office.kit.formats import parse_id
from office.kit.lists import Exporter, ListColumn, Listing
from office.kit.lists.listing import Selection, TitledColumn
from office.kit.rights.tables import OUTSIDE_KINDS, unit
from office.kit.search.sources import joined

SHAPES = {
    **dict.fromkeys((Mark.ASKING, Mark.WAITING), "wait"),
    **dict.fromkeys((Mark.PROVEN, Mark.CONFIRMED), "done"),
    **dict.fromkeys((Mark.UNPROVEN, Mark.DUPLICATE), "stop"),
    **dict.fromkeys((Mark.DISPUTED, Mark.DECLINED, Mark.REJECTED), "back"),
    Mark.RECEIVED: "todo",
    Mark.HANDLING: "doing",
    Mark.REOPENED: "again",
    Mark.REVIEWING: "part",
    Mark.OVERDUE: "late",
}
_MARKS = {str(mark): f"feedback.mark_{mark}" for mark in Mark}
_REASONS = (Reason.SPAM, Reason.OUT_OF_SCOPE, Reason.EMERGENCY, Reason.SECRET)
STATUS = ListColumn(
    "state", "screening.state", _MARKS, {str(mark): shape for mark, shape in SHAPES.items()}
)
KIND = ListColumn("kind", "screening.kind", KIND_WORDS)
CHANNEL = ListColumn(
    "channel", "screening.channel", {channel: f"feedback.channel_{channel}" for channel in Channel}
)
PLACE, BODY, RECEIVED, DUE = (
    ListColumn(value, f"screening.column_{value}")
    for value in ("place", "body", "received_on", "first_due")
)


@dataclass(frozen=True, kw_only=True)
class CaseListing(Listing):
    """The list of cases. It counts and sorts by index: years of cases are too many to scan."""

    today: date = date.min

    def is_dated(self, name: str) -> bool:
        """Return whether a filter is on a date column. `needs` is not a column."""
        return name in self.table.c and super().is_dated(name)

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        """Return the SQL condition for a filter's chosen values. `state` filters by mark."""
        if name in ("commune", "unit"):
            return cases.c[name].in_([*map(parse_id, values)])
        if name in ("state", "needs"):
            result = NEEDS if name == "needs" else marks(self.today)
            return or_(false(), *(result[value] for value in values if value in result))
        return super().condition(name, values)

    def counts(
        self, connection: Connection, selections: list[Selection], visible: ColumnElement[bool]
    ) -> list[int]:
        """Count the cases of each selection. Those that differ only in order share one query."""
        total, counts_by_query = select(func.count()).select_from(cases).where(visible), {}
        for selection in selections:
            if (key := selection.query(sort="")) not in counts_by_query:
                counts_by_query[key] = connection.scalar(total.where(self.where(selection))) or 0
        return [counts_by_query[entry.query(sort="")] for entry in selections]

    def rows(self, selection: Selection) -> Select[Any]:
        """Select a selection's cases in order, written so that the database uses the best index."""
        sort = selection.sort or self.sort
        key: ColumnElement[Any] = cases.c[name := sort.removeprefix("-")]
        ties = [cases.c.first_due] if name in ("state", "body") else []  # as their indexes go on
        wanted = self.where(selection)
        # With words and a narrow filter, find the ids first and sort only those.
        if selection.words and selection.filters.keys() - BROAD_FILTERS and name != RECEIVED.name:
            wanted = cases.c.id.in_(select(cases.c.id).where(wanted).correlate(None))
        if selection.conditions and name != RECEIVED.name:
            key = func.coalesce(key, key)  # walking its index would read case after case
        keys = key, *ties, cases.c.id
        order = (entry.desc() if sort.startswith("-") else entry for entry in keys)
        return select(cases).where(wanted).order_by(*order)

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        """Return the ids that the filter by commune or by unit offers, without a query."""
        titled_columns = (
            column
            for column in self.filters
            if column.name == name and isinstance(column, TitledColumn)
        )
        return [id for titled_column in titled_columns for id in titled_column.titles]

    def _conditions(self, selection: Selection) -> Iterator[ColumnElement[bool]]:
        if code := code_in(selection.words):
            yield cases.c.code == code
        yield from super()._conditions(replace(selection, words="") if code else selection)


LISTING = CaseListing(
    path=PATH,
    table=cases,
    columns=(ListColumn("code", "screening.column_code"), PLACE, BODY, RECEIVED, DUE, STATUS),
    filters=(
        *(STATUS, TitledColumn("commune", "screening.commune"), KIND),
        *(TitledColumn("unit", "screening.body"), RECEIVED, DUE, CHANNEL),
        ListColumn(
            "needs", "screening.needs", {value: f"screening.needs_{value}" for value in NEEDS}
        ),
        ListColumn(
            "reason",
            "screening.set_aside",
            {reason: f"feedback.reason_{reason}" for reason in _REASONS},
        ),
    ),
    views={
        **{f"screening.needs_{value}": f"needs={value}" for value in NEEDS if value != "urgent"},
        "feedback.mark_overdue": "state=overdue",
    },
    sort="-received_on",
)


def listing_on(connection: Connection, today: date) -> CaseListing:
    """Return the listing with the communes and bodies of a day as its filters' options."""
    places = sorted(
        gazetteer(connection).by_id.values(), key=lambda commune: text_key(commune.name)
    )
    bodies = select(unit).where(unit.c.kind.in_(OUTSIDE_KINDS))
    titles = {
        "commune": {str(commune.id): commune.title for commune in places if commune.exists(today)},
        "unit": {
            str(row.id): row.name for row in connection.execute(bodies.order_by(unit.c.name_order))
        },
    }
    filters = (
        replace(column, titles=titles[column.name]) if isinstance(column, TitledColumn) else column
        for column in LISTING.filters
    )
    return replace(LISTING, today=today, filters=tuple(filters))


def cells_on_day(case: FeedbackCase, today: date) -> dict[str, Any]:
    status = {"state": str(mark_of(case, today)), "days_late": days_late(case, today)}
    return {**case.as_dict(), **status, "code": format_code(case.code)}


def list_row(case: FeedbackCase, today: date, language: str) -> dict[str, Any]:
    """Return a case's cells for the list. An unscreened one shows its kind for a title."""
    cells = cells_on_day(case, today)
    title = case.title or text(language, KIND_WORDS.get(case.kind, KIND_WORDS["other"]))
    urgent = text(language, "screening.urgent") if case.urgent and case.state in OPEN else ""
    return cells | {"code": joined(urgent.upper(), cells["code"], title)}


_MORE = ("due", "done_on", "days_late", "people", "rating")
EXPORTED = (
    *(ListColumn("code", "screening.code"), ListColumn("title", "screening.field_title"), KIND),
    *(PLACE, ListColumn("village", "screening.village"), CHANNEL, BODY, RECEIVED, STATUS, DUE),
    *(ListColumn(value, f"screening.column_{value}") for value in _MORE),
)
EXPORTER = Exporter(
    "screening.exporting",
    "screening.title",
    LISTING,
    EXPORTED,
    READ,
    lambda row, today: cells_on_day(FeedbackCase.from_mapping(row), today),
)
