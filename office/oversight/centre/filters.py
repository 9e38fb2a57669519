"""Reads the scope that a page is asked for, and lists the scopes and periods that it offers."""

from sqlalchemy import select

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.places.queries import gazetteer
from office.kit.derived_columns import text_key
from office.kit.rights.tables import unit
from office.kit.text import capfirst, format_timestamp
from office.oversight.centre.figures import Figures
from office.oversight.centre.periods import MONTH, QUARTER, YEAR, Period, Scope, parse_scope

OFFERED = {MONTH: 24, QUARTER: 8, YEAR: 6}
Options = dict[str, list[tuple[str, str]]]  # values with their labels, under each heading


class PageScope:
    """The requested commune or body with its figures. It loads the communes once for a page."""

    def __init__(self, request: PageRequest) -> None:
        self.language, self.today, self.now = request.user.language, request.today, request.now
        self.scope, self.places = (
            parse_scope(request.query.get("scope", "")),
            gazetteer(request.db).by_id,
        )
        if self.scope.commune and self.scope.commune not in self.places:
            raise UserError("centre.no_scope")
        self.figures = Figures(request.db, self.today, self.scope)

    @property
    def as_of(self) -> str:
        return text(self.language, "parts.as_of", time=format_timestamp(self.now))

    @property
    def where(self) -> str:
        if self.scope.commune:
            return self.places[self.scope.commune].title
        return self.scope.body or text(self.language, "centre.province")

    def bodies(self) -> list[str]:
        query = select(unit.c.name).where(unit.c.kind != "group").order_by(unit.c.name_order)
        return list(dict.fromkeys(self.figures.connection.scalars(query)))

    def communes(self) -> list[int]:
        return sorted(self.places, key=lambda value: text_key(self.places[value].name))

    def periods(self, chosen: Period | None) -> Options:
        result: Options = {}
        for months, count in OFFERED.items():
            latest = Period.around(self.today, months)
            periods = [latest.moved(-value) for value in range(count)]
            periods += (
                [chosen] if chosen and chosen.months == months and chosen not in periods else []
            )
            heading = text(self.language, f"centre.kind_{latest.kind}")
            result[heading] = [
                (str(period), capfirst(period.named(self.language))) for period in periods
            ]
        return result

    def scopes(self) -> Options:
        """Return the communes and bodies to choose from.

        A former commune only while it is chosen.
        """
        places = (self.places[commune] for commune in self.communes())
        shown = [
            commune
            for commune in places
            if commune.exists(self.today) or commune.id == self.scope.commune
        ]
        bodies = dict.fromkeys(filter(None, (*self.bodies(), self.scope.body)))
        return {
            "": [("", text(self.language, "centre.province"))],
            text(self.language, "centre.commune"): [
                (str(Scope(commune.id)), commune.title) for commune in shown
            ],
            text(self.language, "centre.body"): [
                (str(Scope(body=value)), value) for value in bodies
            ],
        }
