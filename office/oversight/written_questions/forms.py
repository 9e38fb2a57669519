"""The forms of a written question's steps.

An objection's `wish` is the ruling that the delegate asks for.
"""

from datetime import date

from office.kit.forms import (
    ChoiceField,
    DateField,
    Field,
    Form,
    Invalid,
    LongTextField,
    SelectField,
    TextField,
)
from office.kit.tabular.cells import format_value
from office.oversight.written_questions.rules import WISHES, Ruling


class DatedForm(Form):
    """A form whose `day` must lie between `earliest` and `latest`. A delegate's has no `day`."""

    earliest, latest = date.min, date.max

    def validate_day(self, field: Field) -> None:
        if field.data < self.earliest:
            raise Invalid(field, "written_questions.too_early", day=format_value(self.earliest))
        if field.data > self.latest:
            raise Invalid(field, "written_questions.too_late", day=format_value(self.latest))


class QuestionForm(DatedForm):
    person = SelectField("doors.delegate", required=True, width=4)
    day = DateField("written_questions.day", required=True, width=2)
    body = SelectField("written_questions.body", optional_hint="written_questions.body_hint")
    respondent = TextField(
        "written_questions.respondent", optional_hint="written_questions.respondent_hint"
    )
    topic = TextField("written_questions.topic", required=True, width=6)
    text = LongTextField("written_questions.text", required=True, longest=5000)


class AddresseeForm(DatedForm):
    body = SelectField("written_questions.body", optional_hint="written_questions.body_hint")
    respondent = TextField(
        "written_questions.respondent", optional_hint="written_questions.respondent_hint"
    )


class DeliveryForm(DatedForm):
    day = DateField("written_questions.delivered_on", required=True)


class AnswerForm(DatedForm):
    notation = TextField("written_questions.notation", required=True)
    day = DateField("written_questions.received_on", required=True)
    text = LongTextField("written_questions.answer_text", required=True, longest=20_000)


class ObjectionForm(DatedForm):
    objection = LongTextField("written_questions.objection", required=True)
    wish = ChoiceField(
        "written_questions.wish",
        {wish: f"written_questions.outcome_{wish}" for wish in WISHES},
        required=True,
        width=4,
    )
    day = DateField("written_questions.objected_on", required=True, width=2)


class RulingForm(DatedForm):
    ruling = ChoiceField(
        "written_questions.ruling",
        {ruling: f"written_questions.outcome_{ruling}" for ruling in Ruling},
        required=True,
        width=4,
    )
    day = DateField("written_questions.ruled_on", required=True, width=2)
    ruling_text = LongTextField("written_questions.ruling_text", required=True)


class WithdrawalForm(DatedForm):
    reason = TextField("office.reason", required=True, width=6, longest=500)


class RecipientForm(DatedForm):
    recipient = SelectField(
        "written_questions.recipient", optional_hint="written_questions.recipient_hint", width=6
    )
