"""Reads the bodies' programmes, and says who keeps each."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.catalogue import text
from office.kit.formats import parse_id
from office.kit.forms.fields import YEARS
from office.kit.rights import may
from office.kit.rights.tables import unit
from office.kit.shortcuts import or_404
from office.kit.tables.cells import format_value
from office.supervision.permissions import KEEP, PATH
from office.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.supervision.year import rules
from office.supervision.year.rules import Line, State
from office.supervision.year.tables import decisions, proposals

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import Connection, Row, RowMapping

    from hub.web.requests import PageRequest
    from office.kit.rights import Actor

PROGRAMMES = f"{PATH}/programmes"
OWN = "/my/supervision"


class Body(NamedTuple):
    """A group has reports but no programme. All delegates share one page."""

    kind: str
    unit: int | None = None
    unit_name: str = ""

    @property
    def key(self) -> str:
        return str(self.unit or self.kind)

    @property
    def issuer(self) -> str:
        """The Standing Committee submits and changes the council's programme."""
        return f"{self.kind}:{self.unit}" if self.unit else STANDING_COMMITTEE

    def name(self, language: str) -> str:
        return self.unit_name or text(language, f"supervision.by_{self.kind}")


@dataclass(frozen=True)
class Programme:
    year: int
    body: Body
    proposals: Sequence[RowMapping]
    decisions: Mapping[int, Row[Any]]  # by round

    @property
    def path(self) -> str:
        return f"{PROGRAMMES}/{self.year}/{self.body.key}"

    @cached_property
    def adopted(self) -> dict[int, Row[Any]]:
        return {number: row for number, row in self.decisions.items() if row.day}

    @property
    def round(self) -> int:
        """The round that accepted proposals now go into."""
        return rules.open_round(self.adopted)

    @cached_property
    def lines(self) -> dict[int, Line]:
        """A delegate's own supervision needs no paper."""
        rounds = (0,) if self.body.kind == DELEGATE else self.adopted
        return rules.lines_of(self.proposals, rounds)

    @property
    def pending(self) -> list[RowMapping]:
        """What is accepted, and waits for its paper."""
        return [] if self.body.kind == DELEGATE else self.in_round(self.round)

    @property
    def undecided(self) -> list[RowMapping]:
        return [row for row in self.proposals if row["state"] == State.PROPOSED]

    def in_round(self, number: int) -> list[RowMapping]:
        return [row for row in self.proposals if row["round"] == number]

    def is_for_council(self, number: int) -> bool:
        """Whether a round is adopted by the council's resolution. Its paper only submits it."""
        return self.body.kind == COUNCIL and number == 0

    def subject(self, prefix: str, number: int) -> str:
        return f"{prefix}:{self.year}-{self.body.key}-{number}"

    def agenda_subject(self, number: int) -> str:
        """Return the subject of the item under which the council adopts a round or hears of it."""
        return self.subject("programme", number)

    def citation(self, language: str, number: int = 0) -> str:
        if not (row := self.adopted.get(number)):
            return ""
        key = "year.cited_programme" if self.body.unit else "year.cited_resolution"
        return text(language, key, number=row.notation, day=format_value(row.day))

    def kept_by(self, actor: Actor) -> bool:
        return may(actor, KEEP, {"unit": self.body.unit})


def load_programmes(connection: Connection, year: int) -> dict[str, Programme]:
    """Return one for each body of that year, by its key, whether or not it has proposals."""
    query = select(proposals).filter_by(year=year).order_by(*proposals.c["first_day", "id"])
    proposed = connection.execute(query).mappings().all()
    decided = connection.execute(select(decisions).filter_by(year=year)).all()
    used = {row["programme"] for row in proposed}
    units = select(unit).where(unit.c.kind.in_(("committee", "group")))
    bodies = [
        Body(row.kind, row.id, row.name)
        for row in connection.execute(units.order_by(unit.c.kind, unit.c.name_order))
        if (row.last_day or date.max).year >= year or str(row.id) in used
    ]
    return {
        body.key: Programme(
            year,
            body,
            [row for row in proposed if row["programme"] == body.key],
            {row.round: row for row in decided if row.programme == body.key},
        )
        for body in (Body(COUNCIL), Body(STANDING_COMMITTEE), *bodies, Body(DELEGATE))
    }


def programme_citation(connection: Connection, supervision: int) -> str:
    """Return the paper that put a supervision into a programme, in Vietnamese, if one did."""
    query = select(proposals).filter_by(supervision=supervision).order_by(proposals.c.id)
    row = connection.execute(query).first()
    if row is None or row.round is None:
        return ""
    return load_programmes(connection, row.year)[row.programme].citation("vi", row.round)


def find_programme(connection: Connection, year: str, key: str) -> Programme | None:
    number = parse_id(year)
    return load_programmes(connection, number).get(key) if number in YEARS else None


def get_programme(connection: Connection, request: PageRequest) -> Programme:
    return or_404(find_programme(connection, request.path["year"], request.path["body"]))


def find_round(connection: Connection, key: str) -> tuple[Programme, int] | None:
    """Read the end of a `Programme.subject`. Another spelling of it would be a second paper."""
    year, _, rest = key.partition("-")
    body, _, last = rest.partition("-")
    programme, number = find_programme(connection, year, body), parse_id(last)
    if programme and programme.subject("", number) == f":{key}":
        return programme, number
    return None
