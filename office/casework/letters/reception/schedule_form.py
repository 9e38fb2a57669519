"""The forms for a day of reception and for a series of days."""

from collections.abc import Mapping
from typing import Any

from office.casework.letters.reception.rules import LONGEST_SERIES, Repeat
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, SelectField, TextField
from office.kit.forms.hour_field import HourField


class HostField(SelectField):
    """A choice among the form's `hosts`, the delegates who can receive citizens.

    Their names are shown as they are, and not translated as other choices are.
    """

    unknown = "reception.host_unknown"

    def __init__(self, label: str, **more: Any) -> None:
        super().__init__(label, **more)
        self.choices = more["_form"].hosts


class DayForm(Form):
    person = HostField("reception.host", required=True, width=4)
    kind = ChoiceField(
        "reception.day_kind",
        {value: f"reception.day_{value}" for value in ("regular", "special")},
        default="regular",
        width=2,
    )
    day = DateField("reception.day", required=True, width=2)
    starts = HourField("reception.starts", required=True, default="07:30")
    ends = HourField("reception.ends", required=True, default="11:30")
    place = TextField("reception.place", required=True, width=6)
    points = TextField("reception.points", width=6, longest=400)
    note = TextField("reception.note", width=6, longest=400)

    def __init__(
        self,
        language: str,
        hosts: Mapping[str, str],
        sent: Mapping[str, str] | None = None,
        stored: Mapping[Any, Any] | None = None,
    ) -> None:
        self.hosts = hosts
        super().__init__(language, sent, stored)

    def validate_ends(self, field: Field) -> None:
        if not self.starts.errors and field.data <= self.starts.data:
            raise Invalid(field, "reception.ends_early")


class SeriesForm(DayForm):
    repeat = ChoiceField(
        "reception.repeat",
        {repeat: f"reception.repeat_{repeat}" for repeat in Repeat},
        default=Repeat.ONCE,
    )
    until = DateField("reception.until")

    def validate_until(self, field: Field) -> None:
        if self.day.data and not self.day.data <= field.data <= self.day.data + LONGEST_SERIES:
            raise Invalid(field, "reception.until_out_of_range")
