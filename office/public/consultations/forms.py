"""What the office types about a consultation and its comments.

`unit` is the drafter, who answers them. The caller sets a form's `today`.
"""

from datetime import date

from office.kit.forms import (
    ChoiceField,
    DateField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NameField,
    TextField,
)
from office.public.consultations.rules import Verdict

MAX_COMMENT = 5000


def _check_last_day(field: Field, today: date) -> None:
    """Refuse a last day in the past, unless it is the one that is already stored."""
    if field.data < today and field.data != field.object_data:
        raise Invalid(field, "consultations.day_past")


class NewForm(Form):
    version = NameField("consultations.draft", required=True, width=6)
    unit = NameField("consultations.unit")
    closes = DateField("consultations.closes", required=True)
    about = LongTextField("consultations.about", longest=2000)
    today: date

    def validate_closes(self, field: Field) -> None:
        _check_last_day(field, self.today)


class DetailsForm(Form):
    title = TextField("consultations.own_title", required=True, width=6, longest=600)
    unit = NameField("consultations.unit")
    closes = DateField("consultations.closes", required=True)
    about = LongTextField("consultations.about", longest=2000)
    today: date

    def validate_closes(self, field: Field) -> None:
        _check_last_day(field, self.today)


class CommentForm(Form):
    part = NameField("consultations.head_part", required=True)
    author = TextField("consultations.head_who", required=True)
    text = LongTextField("consultations.head_text", required=True, longest=MAX_COMMENT)


class AnswerForm(Form):
    verdict = ChoiceField(
        "consultations.verdict",
        {verdict.value: f"consultations.verdict_{verdict}" for verdict in Verdict},
        required=True,
    )
    text = LongTextField("consultations.head_answer", required=True)
