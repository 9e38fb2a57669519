"""The forms that answer a voter's message to a delegate or take it up, and the settings.

`PlanForm` drafts a question while no session can receive it.
"""

from collections.abc import Callable

from office.kit.forms import (
    ChoiceField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NameField,
    NumberField,
    TextField,
)
from office.text.privacy.forms import ScreenedForm

LONGEST = 5000
ANSWER_DAYS = range(5, 91)


class AnswerForm(Form):
    text = LongTextField("delegate_messages.field_answer", required=True, longest=LONGEST)


class TakingUpForm(ScreenedForm):
    """Takes a voter's words into a permanent record."""

    def mask(self, without_sender: Callable[[str], str]) -> None:
        for field in self.screened_fields():
            field.data = without_sender(field.data or "")


class PetitionForm(TakingUpForm):
    text = LongTextField("delegate_messages.field_petition", required=True, longest=LONGEST)
    place = TextField("delegate_messages.field_place", width=6)


class PlanForm(TakingUpForm):
    topic = TextField("delegate_messages.field_topic", required=True, width=6)
    text = LongTextField("delegate_messages.field_question", required=True, longest=LONGEST)


class QuestionForm(PlanForm):
    unscreened = ("to",)
    to = NameField("delegate_messages.field_to", width=6)


class SwitchForm(Form):
    takes = ChoiceField(
        "delegate_messages.field_takes",
        {"yes": "delegate_messages.takes_yes", "no": "delegate_messages.takes_no"},
        default="no",
    )
    days = NumberField("delegate_messages.field_days", required=True)

    def validate_days(self, field: Field) -> None:
        if field.data not in ANSWER_DAYS:
            raise Invalid(field, "delegate_messages.days_range")
