"""The period and the scope that a page is asked for, and the others that it offers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.centre.figures import Figures
from office.centre.periods import MONTH, QUARTER, YEAR, Period, Scope, scope_in
from office.kit.derived_columns import text_key
from office.kit.rights.tables import unit
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.asking import Ask

OFFERED = {MONTH: 24, QUARTER: 8, YEAR: 6}
Options = dict[str, list[tuple[str, str]]]  # values with their labels, under each heading


class Choice:
    """Reads the communes once for a page."""

    def __init__(self, connection: Connection, ask: Ask) -> None:
        self.language, self.today, self.now = ask.here.language, ask.today, ask.now
        self.scope, self.places = scope_in(ask.query.get("scope", "")), gazetteer(connection).by_id
        if self.scope.commune and self.scope.commune not in self.places:
            raise Refused("centre.no_scope")
        self.figures = Figures(connection, self.today, self.scope)

    @property
    def as_of(self) -> str:
        return text(self.language, "parts.as_of", time=f"{hall_time(self.now):%H:%M %d/%m/%Y}")

    @property
    def where(self) -> str:
        if self.scope.commune:
            return self.places[self.scope.commune].title
        return self.scope.body or text(self.language, "centre.province")

    def bodies(self) -> list[str]:
        named = select(unit.c.name).where(unit.c.kind != "group").order_by(unit.c.name_order)
        return list(dict.fromkeys(self.figures.connection.scalars(named)))

    def communes(self) -> list[int]:
        return sorted(self.places, key=lambda it: text_key(self.places[it].name))

    def periods(self, chosen: Period | None) -> Options:
        found: Options = {}
        for months, count in OFFERED.items():
            latest = Period.around(self.today, months)
            own = [latest.moved(-it) for it in range(count)]
            own += [chosen] if chosen and chosen.months == months and chosen not in own else []
            heading = text(self.language, f"centre.kind_{latest.kind}")
            found[heading] = [(str(it), capital(it.named(self.language))) for it in own]
        return found

    def scopes(self) -> Options:
        """A commune that is gone is offered only while it is chosen."""
        places = (self.places[it] for it in self.communes())
        shown = [it for it in places if it.exists(self.today) or it.id == self.scope.commune]
        bodies = dict.fromkeys(filter(None, (*self.bodies(), self.scope.body)))
        return {
            "": [("", text(self.language, "centre.province"))],
            text(self.language, "centre.commune"): [(str(Scope(it.id)), it.title) for it in shown],
            text(self.language, "centre.body"): [(str(Scope(body=it)), it) for it in bodies],
        }


def capital(words: str) -> str:
    return words[:1].upper() + words[1:]
