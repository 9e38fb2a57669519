"""The plan of a visit, and the words of its record."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.forms import Field, Form, Invalid, LongTextField, TextField
from office.places.outings import DayField, HourField, Placed
from office.supervision.rights import delegation_of
from office.supervision.visits.rules import State
from office.supervision.visits.tables import visits

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from hub.web.asking import Ask


class PlanForm(Placed):
    """Who goes is ticked among the delegation, beside the fields."""

    place = TextField("visits.place", required=True, width=2)
    day = DayField("visits.day", required=True, width=2)
    departure = HourField("visits.departure", required=True, width=2)
    sites = LongTextField("visits.sites_typed", required=True, width=3, longest=1000)
    gathering = TextField("visits.gathering")
    programme = LongTextField("visits.programme")

    def __init__(
        self, connection: Connection, ask: Ask, supervision: int, row: Row[Any] | None
    ) -> None:
        super().__init__(connection, ask, row._mapping if row else None)
        others = select(visits.c.day, visits.c.departure, visits.c.place).where(
            visits.c.supervision == supervision,
            visits.c.id != (row.id if row else 0),
            visits.c.state != State.CANCELLED,
        )
        self._taken = set(map(tuple, connection.execute(others)))
        listed = [*delegation_of(connection, supervision), *(row.going if row else ())]
        self.people = {
            one["person"] or one["name"]: {it: one[it] for it in ("person", "name", "title")}
            for one in listed
        }
        usual = [one["person"] or one["name"] for one in row.going] if row else list(self.people)
        self.ticked = ask.ticked.get("going", []) if ask.form else usual

    def validate_departure(self, field: Field) -> None:
        if (self.fields["day"].data, field.data, self.place_columns()["place"]) in self._taken:
            raise Invalid(field, "visits.planned_twice")

    def columns(self) -> dict[str, Any]:
        going = [one for key, one in self.people.items() if key in self.ticked]
        return {**self.data, "place": self.place_columns()["place"], "going": going}


class RecordForm(Form):
    hosts = LongTextField("visits.hosts", longest=1000)
    host_view = LongTextField("visits.host_view")
    findings = LongTextField("visits.findings")
