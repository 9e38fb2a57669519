"""What is typed of a proposal, and of a change to an adopted programme."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sqlalchemy import Connection

from office.casework.petitions.directory import Directory
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, LongTextField, TextField
from office.oversight.supervision.forms import (
    LONGEST_NAME,
    MOST_BODIES,
    IssuedForm,
    NamedChoiceField,
    names_in,
)
from office.oversight.supervision.year.rules import ACTIVITIES, THEMATIC, Action


class PeriodForm(Form):
    def validate_last_day(self, field: Field) -> None:
        if (first := self.fields["first_day"].data) and field.data < first:
            raise Invalid(field, "supervision.before_first")


class ProposalForm(PeriodForm):
    """A proposal. Select fields without `choices`, and the fields in `without`, are left out."""

    title = TextField("year.subject", required=True, width=6, longest=300)
    programme = NamedChoiceField("year.for_programme", {}, required=True)
    activity = ChoiceField(
        "year.activity", {name: f"year.activity_{name}" for name in ACTIVITIES}, default=THEMATIC
    )
    first_day = DateField("year.first_day", required=True)
    last_day = DateField("year.last_day", required=True)
    reason = LongTextField("year.need", required=True)
    scope = LongTextField("supervision.scope")
    bodies = LongTextField("supervision.bodies_typed", longest=12_000)
    lead = NamedChoiceField("year.lead", {})
    delegate = NamedChoiceField("supervision.by_delegate", {}, required=True)
    speaks_for = NamedChoiceField("year.proposer", {}, required=True)
    proposer = TextField("year.proposer", required=True)
    received_on = DateField("year.received_on", required=True)

    def __init__(
        self,
        language: str,
        sent: Mapping[str, str] | None,
        stored: Mapping[str, Any] | None,
        choices: Mapping[str, Mapping[str, str]],
        years: range,
        without: tuple[str, ...] = (),
    ) -> None:
        self._choices, self._years = choices, years
        super().__init__(language, sent, stored)
        selects = ("programme", "lead", "delegate", "speaks_for")
        for name in (*without, *(name for name in selects if name not in choices)):
            del self[name]

    def process(self, *args: Any, **values: Any) -> None:
        for name, choices in self._choices.items():
            getattr(self, name).choices = choices
        super().process(*args, **values)

    def validate_first_day(self, field: Field) -> None:
        if field.data.year not in self._years:
            raise Invalid(field, "year.other_year", years=", ".join(map(str, self._years)))

    def validate_bodies(self, field: Field) -> None:
        names = names_in(field.data)
        if len(names) > MOST_BODIES or any(len(name) > LONGEST_NAME for name in names):
            raise Invalid(field, "supervision.too_many_lines", most=MOST_BODIES)

    def columns(self, connection: Connection) -> dict[str, Any]:
        """Return the values to store. Bodies get their registered names, so that clashes show."""
        own = ("title", "activity", "first_day", "last_day", "reason", "scope")
        typed, directory = self.data, Directory(connection)
        names = dict.fromkeys(directory.body(name)["body"] for name in names_in(typed["bodies"]))
        values = {name: typed[name] for name in (*own, "proposer", "received_on") if name in typed}
        return values | {"bodies": "\n".join(names)}


class AdoptionForm(IssuedForm):
    def __init__(self, language: str, sent: Mapping[str, str] | None, today: date) -> None:
        self._today = today
        super().__init__(language, sent)

    def validate_day(self, field: Field) -> None:
        if field.data > self._today:
            raise Invalid(field, "supervision.day_to_come")


class ChangeForm(PeriodForm):
    change = ChoiceField(
        "year.change",
        {name: f"year.action_{name}" for name in (Action.MOVE, Action.DROP)},
        default=Action.MOVE,
        width=2,
    )
    first_day = DateField("year.first_day", required=True, width=2)
    last_day = DateField("year.last_day", required=True, width=2)
    reason = LongTextField("office.reason", required=True, longest=500)
