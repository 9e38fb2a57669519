"""What is typed of a unit, a post and a deputy."""

from typing import Any

from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, TextField
from office.kit.rights.tables import KINDS, RANKS

KINDS_IN_FILES = {
    "committee": ("Ban", "Ban HĐND"),
    "group": ("Tổ",),
    "department": ("Sở", "Ngành", "Sở, ban, ngành"),
    "commune": ("Xã", "Phường", "Đặc khu", "Cấp xã"),
}


class OfferedField(Field):
    """One of the people or units that the page offers."""

    control, width = "select", 6

    def __init__(self, label: str, *, required: bool = True, **more: Any) -> None:
        super().__init__(label, required=required, **more)
        self.choices: dict[str, str] = {}

    def format(self, value: Any) -> str:
        return self.choices.get(value, "")


class DatedForm(Form):
    def validate_last_day(self, field: Field) -> None:
        first = self.fields["first_day"].data
        if first and field.data < first:
            raise Invalid(field, "units.ends_before")


class UnitForm(DatedForm):
    name = TextField("units.name", required=True)
    kind = ChoiceField(
        "units.kind", {it: f"units.kind_{it}" for it in KINDS}, KINDS_IN_FILES, required=True
    )
    first_day = DateField("units.first_day")
    last_day = DateField("units.last_day")


class AppointmentForm(DatedForm):
    person = OfferedField("units.person")

    def validate_person(self, field: OfferedField) -> None:
        if field.data not in field.choices:
            raise Invalid(field, "units.not_offered")


class PostForm(AppointmentForm):
    title = TextField("units.post", required=True, longest=100)
    rank = ChoiceField("units.rank", {it: f"units.rank_{it}" for it in RANKS}, default="member")
    first_day = DateField("units.first_day", required=True)
    last_day = DateField("units.last_day")


class DeputyForm(AppointmentForm):
    first_day = DateField("units.first_day", required=True)
    last_day = DateField("units.last_day", required=True)


class MergerForm(Form):
    heir = OfferedField("units.heir")
    day = DateField("units.merger_day", required=True)
    people = ChoiceField(
        "units.people", {it: f"units.people_{it}" for it in ("stay", "follow")}, default="stay"
    )

    def validate_heir(self, field: OfferedField) -> None:
        if field.data not in field.choices:
            raise Invalid(field, "units.heir_not_offered")
