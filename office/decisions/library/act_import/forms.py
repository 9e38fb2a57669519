"""The facts of an act that the review list lets a clerk correct."""

from office.decisions.record.life.rules import ACT_KINDS
from office.kit.act_numbers import normalize_number
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, LongTextField, TextField

KINDS = {kind: f"life.kind_{kind}" for kind in ACT_KINDS}


class ReviewForm(Form):
    notation = TextField("life.field_notation", longest=60, width=2)
    day = DateField("life.field_issued", width=2)
    effective = DateField("act_import.effective", width=2)
    kind = ChoiceField("office.kind", KINDS, required=True, width=2)
    issuer = TextField("intake.body", width=4)
    title = LongTextField("life.field_title", required=True, longest=2000)

    def validate_notation(self, field: Field) -> None:
        if not (number := normalize_number(field.data)):
            raise Invalid(field, "act_import.bad_number")
        field.data = number
