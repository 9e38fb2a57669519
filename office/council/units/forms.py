"""The forms of a unit, a post, a deputy and a merger.

`KINDS_IN_FILES` lists how imported files write each kind of unit.
"""

from typing import Any

from office.kit.council.profile import current_profile
from office.kit.forms import (
    ChoiceField,
    DateField,
    EmailField,
    Field,
    Form,
    Invalid,
    SelectField,
    TextField,
)
from office.kit.rights.tables import KINDS, RANKS
from office.kit.tabular.words import normalize_text, search_words

KINDS_IN_FILES = {
    "standing": tuple(
        f"{name} {level}"
        for name in ("Thường trực", "Thường trực HĐND", "Thường trực Hội đồng nhân dân", "TT HĐND")
        for level in ("", "tỉnh", "thành phố", "xã", "phường", "đặc khu")
    ),
    "peoples_committee": tuple(
        f"{name} {level}"
        for name in ("UBND", "Ủy ban nhân dân")
        for level in ("", "tỉnh", "thành phố", "cấp tỉnh")
    ),
    "delegation": ("Đoàn đại biểu Quốc hội",),
    "committee": ("Ban", "Ban HĐND"),
    "group": ("Tổ",),
    "department": ("Sở", "Ngành", "Sở, ban, ngành", "Sở, ngành", "Phòng", "Phòng chuyên môn"),
    "commune": ("Xã", "Phường", "Đặc khu", "Cấp xã", "UBND xã", "UBND phường", "UBND cấp xã"),
}


class OfferedField(SelectField):
    """One of the people or units that the page offers."""

    width = 6
    unknown = "units.not_offered"

    def __init__(self, label: str, *, required: bool = True, **more: Any) -> None:
        super().__init__(label, required=required, **more)


class DatedForm(Form):
    def validate_last_day(self, field: Field) -> None:
        first = self.fields["first_day"].data
        if first and field.data < first:
            raise Invalid(field, "units.ends_before")


class UnitForm(DatedForm):
    name = TextField("units.name", required=True)
    kind = ChoiceField(
        "units.kind", {kind: f"units.kind_{kind}" for kind in KINDS}, KINDS_IN_FILES, required=True
    )
    first_day = DateField("units.first_day")
    last_day = DateField("units.last_day")

    def validate_name(self, field: Field) -> None:
        """Decide what the kind "UBND" means for a commune's name: the council's own, or another."""
        kind, committee = self.fields["kind"], "^(ubnd|ủy ban nhân dân|uỷ ban nhân dân)"
        raw_value = " ".join(kind.raw_data or ())
        if search_words(f"{committee}$", raw_value) and search_words(
            f"{committee} (xã|phường|đặc khu)", field.data
        ):
            territory = current_profile().territory
            own = territory and normalize_text(field.data).endswith(normalize_text(territory))
            kind.data = "peoples_committee" if own else "commune"


class UnitRowForm(UnitForm):
    email = EmailField("units.email")


class AppointmentForm(DatedForm):
    person = OfferedField("units.person")


class PostForm(AppointmentForm):
    title = TextField("units.post", required=True, longest=100)
    rank = ChoiceField(
        "units.rank", {rank: f"units.rank_{rank}" for rank in RANKS}, default="member"
    )
    first_day = DateField("units.first_day", required=True)
    last_day = DateField("units.last_day")


class DeputyForm(AppointmentForm):
    first_day = DateField("units.first_day", required=True)
    last_day = DateField("units.last_day", required=True)


class MergerForm(Form):
    heir = OfferedField("units.heir", unknown="units.heir_not_offered")
    day = DateField("units.merger_day", required=True)
    people = ChoiceField(
        "units.people",
        {value: f"units.people_{value}" for value in ("stay", "follow")},
        default="stay",
    )
