"""What the list of petitions shows and filters by."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from typing import Any
from urllib.parse import urlencode

from sqlalchemy import ColumnElement, Connection, select

from office.casework.petitions.columns import COLUMNS, RESULTS, SHAPES, STATES
from office.casework.petitions.links import NONE, PARTS, timeliness
from office.casework.petitions.permissions import READ
from office.casework.petitions.store import COUNTED, OWN, PATH, late_by
from office.casework.petitions.tables import Petition, petitions
from office.council.places.queries import gazetteer
from office.kit.formats import parse_id
from office.kit.lists import Exporter, ListColumn, Listing
from office.kit.lists.listing import TitledColumn, any_of

LATE = "late"
_TIMELY = {value: f"petitions.timely_{value}" for value in timeliness(date.min)}
_COUNTED = {value: f"petitions.counted_{value}" for value in ("yes", "no")}
_IS_COUNTED: dict[str, ColumnElement[bool]] = {"yes": COUNTED, "no": ~COUNTED}
_FILTERED = ("place", "field", "received", "round", "state", "result", "level", "body", "committee")
_STANDING = STATES | RESULTS | {LATE: "petitions.timely_overdue"}


_PARTS = {value: f"petitions.part_{value}" for value in PARTS}
_OF_FIGURES = ("commune", "part", "due")  # filters shown only where a figure's link sets them


@dataclass(frozen=True, kw_only=True)
class PetitionListing(Listing):
    """The list of petitions.

    It adds filters that are not columns, and any filter can ask for an empty cell.
    """

    today: date = date.min

    def is_dated(self, name: str) -> bool:
        """Return whether a filter is on a date column. The added filters are not."""
        return name in self.table.c and super().is_dated(name)

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        """Return the SQL condition for a filter's chosen values. `NONE` matches an empty cell."""
        result = {"timely": timeliness(self.today), "counted": _IS_COUNTED, "part": PARTS}
        if name == "commune":
            condition = petitions.c.commune.in_([parse_id(value) for value in values])
            return condition | petitions.c.commune.is_(None) if NONE in values else condition
        if name in result:
            return any_of(*(result[name][value] for value in values if value in result[name]))
        return super().condition(name, tuple("" if value == NONE else value for value in values))

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        """Return the values that a filter offers, with `NONE`. Only links set `commune`."""
        if name == "commune":
            return []
        return [*super().options(connection, name, visible), NONE]

    def _key(self, name: str) -> ColumnElement[Any]:
        """Return the column to sort by. Codes sort by their number, which has an index."""
        return petitions.c.number if name == "code" else super()._key(name)


LISTING = PetitionListing(
    path=PATH,
    table=petitions,
    columns=(
        ListColumn("code", "petitions.code_and_text"),
        *(COLUMNS[value] for value in ("place", "body", "received")),
        ListColumn("state", "petitions.state", _STANDING, SHAPES | {LATE: LATE}),
    ),
    filters=(
        *(COLUMNS[value] for value in (*_FILTERED, "confirmation")),
        ListColumn("timely", "petitions.timely", _TIMELY),
        ListColumn("counted", "petitions.counted", _COUNTED),
        TitledColumn("commune", "petitions.commune_listed"),  # two can have had one name
        ListColumn("part", "petitions.part", _PARTS),
        COLUMNS["due"],
    ),
    views={
        "petitions.state_received": "state=received",
        "petitions.timely_overdue": "timely=overdue",
        "petitions.state_answered": "state=answered",
    },
    sort="-code",
)
EXPORTER = Exporter(
    "petitions.exporting", "petitions.title", LISTING, tuple(COLUMNS.values()), READ
)


def listing_on(connection: Connection, today: date, query: Mapping[str, str]) -> PetitionListing:
    """Return the list's definition for a request, with a shortcut to the latest round.

    The filters in `_OF_FIGURES` appear only if the query already uses them.
    """
    rounds = select(petitions.c.round).where(petitions.c.round != "", OWN)
    latest = connection.scalar(rounds.order_by(petitions.c.received.desc()).limit(1))
    views = {latest: urlencode({"round": latest, "counted": "yes"})} if latest else {}
    picked = LISTING.selection(query).filters
    shown = [
        column
        for column in LISTING.filters
        if column.name in picked or column.name not in _OF_FIGURES
    ]
    if "commune" in picked:
        titles = {str(id): commune.title for id, commune in gazetteer(connection).by_id.items()}
        shown = [
            replace(column, titles=titles) if isinstance(column, TitledColumn) else column
            for column in shown
        ]
    return replace(LISTING, today=today, named_views=views, filters=tuple(shown))


def list_row(petition: Petition, today: date) -> dict[str, Any]:
    """Return a petition's cells. The state's cell shows lateness or the result, if any."""
    judged = petition.result if petition.state == "evaluated" else ""
    standing = LATE if late_by(petition, today) else judged or petition.state
    return {
        **petition.as_dict(),
        "code": f"{petition.code} · {petition.text[:400]}",
        "state": standing,
    }
