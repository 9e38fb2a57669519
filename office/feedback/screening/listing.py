"""What the centre's list shows and filters by."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import false, func, or_, select

from hub.catalogue import text
from office.feedback.records import PATH
from office.feedback.rights import READ
from office.feedback.rules import OPEN, Channel, Mark, Reason, code_in, days_late, in_pairs, mark_of
from office.feedback.screening.conditions import NEEDS, marks
from office.feedback.screening.forms import KIND_WORDS
from office.feedback.tables import cases
from office.kit.derived_columns import text_key
from office.kit.lists import Exporter, ListColumn, Listing
from office.kit.lists.listing import Selection, TitledColumn
from office.kit.rights.tables import unit
from office.kit.search.sources import joined
from office.kit.written import id_in
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import ColumnElement, Connection, Select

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
_MARKS = {str(it): f"feedback.mark_{it}" for it in Mark}
_REASONS = (Reason.SPAM, Reason.OUT_OF_SCOPE, Reason.EMERGENCY, Reason.SECRET)
STANDING = ListColumn("state", "screening.state", _MARKS, {str(a): b for a, b in SHAPES.items()})
KIND = ListColumn("kind", "screening.kind", KIND_WORDS)
CHANNEL = ListColumn(
    "channel", "screening.channel", {it: f"feedback.channel_{it}" for it in Channel}
)
PLACE, BODY, RECEIVED, DUE = (
    ListColumn(it, f"screening.column_{it}") for it in ("place", "body", "received_on", "first_due")
)


@dataclass(frozen=True, kw_only=True)
class CaseListing(Listing):
    """Years of cases are counted and sorted by index, never in one pass over the table."""

    today: date = date.min

    def is_dated(self, name: str) -> bool:
        return name in self.table.c and super().is_dated(name)

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        if name in ("commune", "unit"):
            return cases.c[name].in_([*map(id_in, values)])
        if name in ("state", "needs"):
            made = NEEDS if name == "needs" else marks(self.today)
            return or_(false(), *(made[it] for it in values if it in made))
        return super().condition(name, values)

    def counts(
        self, connection: Connection, selections: list[Selection], visible: ColumnElement[bool]
    ) -> list[int]:
        every, wanted = select(func.count()).select_from(cases).where(visible), {}
        for one in selections:
            if (key := one.query(sort="")) not in wanted:
                wanted[key] = connection.scalar(every.where(self.where(one))) or 0
        return [wanted[it.query(sort="")] for it in selections]

    def rows(self, selection: Selection) -> Select[Any]:
        sort = selection.sort or self.sort
        key: ColumnElement[Any] = cases.c[name := sort.removeprefix("-")]
        ties = [cases.c.first_due] if name in ("state", "body") else []  # as their indexes go on
        wanted = self.where(selection)
        if selection.words and selection.filters and name != RECEIVED.name:
            wanted = cases.c.id.in_(select(cases.c.id).where(wanted).correlate(None))
        if selection.conditions and name != RECEIVED.name:
            key = func.coalesce(key, key)  # walking its index would read case after case
        keys = key, *ties, cases.c.id
        order = (it.desc() if sort.startswith("-") else it for it in keys)
        return select(cases).where(wanted).order_by(*order)

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        own = (it for it in self.filters if it.name == name and isinstance(it, TitledColumn))
        return [id for it in own for id in it.titles]

    def _conditions(self, selection: Selection) -> Iterator[ColumnElement[bool]]:
        if code := code_in(selection.words):
            yield cases.c.code == code
        yield from super()._conditions(replace(selection, words="") if code else selection)


LISTING = CaseListing(
    path=PATH,
    table=cases,
    columns=(ListColumn("code", "screening.column_code"), PLACE, BODY, RECEIVED, DUE, STANDING),
    filters=(
        *(STANDING, TitledColumn("commune", "screening.commune"), KIND),
        *(TitledColumn("unit", "screening.body"), RECEIVED, DUE, CHANNEL),
        ListColumn("needs", "screening.needs", {it: f"screening.needs_{it}" for it in NEEDS}),
        ListColumn(
            "reason", "screening.set_aside", {it: f"feedback.reason_{it}" for it in _REASONS}
        ),
    ),
    views={
        **{f"screening.needs_{it}": f"needs={it}" for it in NEEDS if it != "urgent"},
        "feedback.mark_overdue": "state=overdue",
    },
    sort="-received_on",
)


def listing_on(connection: Connection, today: date) -> CaseListing:
    places = sorted(gazetteer(connection).by_id.values(), key=lambda it: text_key(it.name))
    bodies = select(unit).where(unit.c.kind.in_(("department", "commune")))
    titles = {
        "commune": {str(it.id): it.title for it in places if it.exists(today)},
        "unit": {
            str(it.id): it.name for it in connection.execute(bodies.order_by(unit.c.name_order))
        },
    }
    filters = (
        replace(it, titles=titles[it.name]) if isinstance(it, TitledColumn) else it
        for it in LISTING.filters
    )
    return replace(LISTING, today=today, filters=tuple(filters))


def on_day(row: Mapping[Any, Any], today: date) -> dict[str, Any]:
    standing = {"state": str(mark_of(row, today)), "days_late": days_late(row, today)}
    return {**row, **standing, "code": in_pairs(row["code"])}


def listed(row: Mapping[Any, Any], today: date, language: str) -> dict[str, Any]:
    """A report has no title until it is screened."""
    cells = on_day(row, today)
    title = row["title"] or text(language, KIND_WORDS.get(row["kind"], KIND_WORDS["other"]))
    urgent = text(language, "screening.urgent") if row["urgent"] and row["state"] in OPEN else ""
    return cells | {"code": joined(urgent.upper(), cells["code"], title)}


_MORE = ("due", "done_on", "days_late", "people", "rating")
EXPORTED = (
    *(ListColumn("code", "screening.code"), ListColumn("title", "screening.field_title"), KIND),
    *(PLACE, ListColumn("village", "screening.village"), CHANNEL, BODY, RECEIVED, STANDING, DUE),
    *(ListColumn(it, f"screening.column_{it}") for it in _MORE),
)
EXPORTER = Exporter("screening.exporting", "screening.title", LISTING, EXPORTED, READ, on_day)
