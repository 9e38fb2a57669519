"""The forms for the plan of a supervision's field visit, and for the text of its minutes."""

from collections.abc import Mapping
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.council.places.place_and_time import DayField, PlaceForm
from office.kit.forms import (
    CheckboxesField,
    Field,
    Form,
    Invalid,
    LongTextField,
    TextField,
    with_ticks,
)
from office.kit.forms.hour_field import HourField
from office.oversight.supervision.permissions import delegation_of
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.store import Visit
from office.oversight.supervision.visits.tables import visits


def _key(member: Mapping[str, str]) -> str:
    return member["person"] or member["name"]


class PlanForm(PlaceForm):
    place = TextField("visits.place", required=True, width=2)
    day = DayField("visits.day", required=True, width=2)
    departure = HourField("visits.departure", required=True, width=2)
    sites = LongTextField("visits.sites_typed", required=True, width=3, longest=1000)
    gathering = TextField("visits.gathering")
    programme = LongTextField("visits.programme")
    going = CheckboxesField("visits.going")

    def __init__(
        self, connection: Connection, request: PageRequest, supervision: int, visit: Visit | None
    ) -> None:
        stored = {**visit.as_dict(), "going": sorted(map(_key, visit.going))} if visit else None
        super().__init__(
            connection, replace(request, form=with_ticks(request, "going") or {}), stored
        )
        others = select(visits.c.day, visits.c.departure, visits.c.place).where(
            visits.c.supervision == supervision,
            visits.c.id != (visit.id if visit else 0),
            visits.c.state != State.CANCELLED,
        )
        self._taken = set(map(tuple, connection.execute(others)))
        team = [member.as_dict() for member in delegation_of(connection, supervision)]
        listed = [*team, *(visit.going if visit else ())]
        self.people = {
            _key(entry): {value: entry[value] for value in ("person", "name", "title")}
            for entry in listed
        }
        self.going.choices = {key: person["name"] for key, person in self.people.items()}
        ticked = self.going.data if visit or request.form else self.people
        self.going.data = tuple(key for key in ticked if key in self.people)

    def validate_departure(self, field: Field) -> None:
        """Refuse a second visit of this supervision at the same day, hour and place."""
        if (self.fields["day"].data, field.data, self.place_columns()["place"]) in self._taken:
            raise Invalid(field, "visits.planned_twice")

    def columns(self) -> dict[str, Any]:
        going = [person for key, person in self.people.items() if key in self.going.data]
        return {**self.data, "place": self.place_columns()["place"], "going": going}


class RecordForm(Form):
    hosts = LongTextField("visits.hosts", longest=1000)
    host_view = LongTextField("visits.host_view")
    findings = LongTextField("visits.findings")
