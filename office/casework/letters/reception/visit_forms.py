"""The forms of a visit: at the door, while the visitor speaks, and to correct the register."""

from collections.abc import Iterable

from hub.catalogue import text
from office.casework.letters.forms import require_neutral
from office.casework.letters.reception.rules import Consent, Result
from office.casework.letters.rules import CROWD, PROTECTED, Kind
from office.kit.forms import (
    ChoiceField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NumberField,
    PhoneField,
    TextField,
)
from office.kit.forms.hour_field import HourField

KINDS = {kind.value: f"letters.kind_{kind}" for kind in Kind}
RESULTS = {result.value: f"reception.result_{result}" for result in Result}
CONSENTS = {consent.value: f"reception.consent_{consent}" for consent in Consent}
MOST_PEOPLE = 10_000


class VisitorForm(Form):
    name = TextField("letters.field_name", required=True, width=2)
    id_number = TextField("letters.field_id_number", width=2, longest=20)
    phone = PhoneField("letters.field_phone", width=2)
    address = TextField("letters.field_address", width=4)
    kind = ChoiceField("reception.kind", KINDS, default=Kind.FEEDBACK.value, width=2)
    subject = TextField("reception.subject_alone", required=True, width=6, longest=300)
    people = NumberField("reception.people", required=True, default=1, width=1)
    representatives = LongTextField("reception.representatives", width=4, longest=1000)

    def validate_subject(self, field: Field) -> None:
        """Check a protected visitor's new matter. An earlier one is sealed, and not shown."""
        is_hidden = "name" not in self
        is_protected = is_hidden or ("kind" in self and self.kind.data in PROTECTED)
        if is_protected and field.data != field.object_data:
            require_neutral(field, self)

    def validate_people(self, field: Field) -> None:
        if not 1 <= field.data <= MOST_PEOPLE:
            raise Invalid(field, "reception.people_out_of_range", most=MOST_PEOPLE)

    def accepted(self) -> bool:
        accepted, field = super().accepted(), self.fields.get("representatives")
        if field is not None and not field.data and (self.people.data or 0) >= CROWD:
            field.errors = [text(self.language, "reception.representative_needed", least=CROWD)]
            return False
        return accepted


class ArrivalForm(VisitorForm):
    hour = HourField("reception.hour", required=True)
    point = TextField("reception.point", width=6, longest=300)


class CorrectionForm(VisitorForm):
    result = ChoiceField("reception.result", RESULTS, default=Result.GUIDED.value)
    body = TextField("reception.body")
    reason = TextField("reception.reason", required=True, width=6, longest=300)


class HearingForm(Form):
    said = LongTextField("reception.said")
    consent = ChoiceField("reception.consent", CONSENTS, default=Consent.OPEN.value, width=6)
    papers = TextField("reception.papers", width=6, longest=300)
    body = TextField("reception.body", width=6)
    kind = ChoiceField("reception.kind", KINDS, default=Kind.FEEDBACK.value, width=6)


def leave_out(form: Form, names: Iterable[str]) -> None:
    for name in names:
        del form[name]
