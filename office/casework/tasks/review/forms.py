"""The form that updates a task after the text it was given from has changed."""

from datetime import date

from office.casework.petitions.directory import Directory
from office.casework.tasks.giving.forms import check_body_exists
from office.kit.forms import DateField, Field, Form, LongTextField, NumberField, TextField


class UpdateForm(Form):
    directory: Directory
    today: date

    title = LongTextField("detail.title", required=True)
    lead = TextField("giving.lead", required=True, width=4, longest=500)
    due = DateField("giving.due", deadline=True, required=True, width=2)
    amount = NumberField("detail.amount")
    amount_of = TextField("detail.amount_of")

    def validate_title(self, field: Field) -> None:
        field.data = " ".join(field.data.split())

    def validate_lead(self, field: Field) -> None:
        field.data = check_body_exists(field, field.data, self.directory, self.today)

    def validate_amount(self, field: Field) -> None:
        field.data = field.data or None
