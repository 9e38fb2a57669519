"""What is typed of one task, and of a leader's instruction."""

from datetime import date

from office.casework.petitions.directory import Directory
from office.casework.tasks.giving.operations import bodies_in
from office.casework.tasks.giving.texts import LONGEST_TITLE
from office.kit.forms import (
    DateField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NameField,
    NumberField,
    TextField,
)
from office.kit.tabular.cells import format_value

MOST_HELPERS = 20


class TitleField(TextField):
    control, longest, width = "textarea", LONGEST_TITLE, 6


def check_body_exists(field: Field, raw_value: str, directory: Directory, today: date) -> str:
    """Return the stored name of a typed body, or raise Invalid if that body has been dissolved."""
    result = directory.body(raw_value)
    last = result["unit"] and directory.units[result["unit"]].last_day
    if last and last < today:
        raise Invalid(field, "giving.body_ended", body=result["body"], day=format_value(last))
    return str(result["body"])


class RowForm(Form):
    """One task that is about to be given.

    `piece` chooses the part of the source's text that it comes from, `lead` is the body that will
    answer for it, and `helping` lists those that co-operate. The page sets `directory`, `today` and
    `since`, the source's date.
    """

    piece = NameField("giving.piece", required=True, width=6, unknown="giving.changed_meanwhile")
    title = TitleField("giving.task", required=True)
    lead = TextField("giving.lead", width=4, longest=500)
    due = DateField("giving.due", deadline=True, width=2)
    helping = TextField("giving.helping", width=6, longest=1000)
    person = NameField("giving.person", width=6, unknown="giving.changed_meanwhile")
    product = TextField("giving.product", width=6)
    amount = NumberField("giving.amount")
    amount_of = TextField("giving.amount_of", longest=40)
    directory: Directory
    today = since = date.min

    def validate_lead(self, field: Field) -> None:
        field.data = self._check_body(field, field.data)

    def validate_helping(self, field: Field) -> None:
        if len(names := bodies_in(field.data)) > MOST_HELPERS:
            raise Invalid(field, "giving.too_many_helpers", most=MOST_HELPERS)
        field.data = "; ".join(self._check_body(field, name) for name in names)

    def validate_due(self, field: Field) -> None:
        if field.data < self.since and field.data != field.object_data:
            raise Invalid(field, "giving.due_before_source", day=format_value(self.since))

    def validate_amount(self, field: Field) -> None:
        field.data = field.data or None

    def _check_body(self, field: Field, raw_value: str) -> str:
        return check_body_exists(field, raw_value, self.directory, self.today)


class InstructionForm(Form):
    title = TextField("giving.instruction_title", required=True, width=4)
    day = DateField("giving.instruction_day", required=True, width=2)
    text = LongTextField("giving.instruction_text", required=True, longest=8000)
    today = date.max

    def validate_day(self, field: Field) -> None:
        if field.data > self.today:
            raise Invalid(field, "giving.day_to_come")
