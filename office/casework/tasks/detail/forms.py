"""What is typed to decide about a task, or to correct it."""

from datetime import date

from office.casework.petitions.directory import Directory
from office.casework.tasks.giving.forms import check_body_exists
from office.kit.forms import (
    ChoiceField,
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

COUNTS = "counts"
IN_ERROR = "in_error"
MISSED = {COUNTS: "detail.missed_counts", IN_ERROR: "detail.missed_in_error"}


class RemarkForm(Form):
    remark = LongTextField("detail.remark")


class AmountForm(Form):
    """Accepts a report, and states how much of the task's amount is really done."""

    amount_done = NumberField("detail.amount_accepted", required=True)
    remark = LongTextField("detail.remark")


class ReasonForm(Form):
    remark = LongTextField("detail.reason", required=True)


class WithdrawalForm(ReasonForm):
    """Withdraws an overdue task. `missed` says whether the delay still counts against the lead."""

    missed = ChoiceField("detail.missed", MISSED, default=COUNTS, width=6)


class DayForm(Form):
    """Grants another deadline than the one asked for. It must be after the `present` one."""

    present: date

    due = DateField("detail.new_due", deadline=True, required=True)
    remark = LongTextField("detail.remark")

    def validate_due(self, field: Field) -> None:
        if field.data <= self.present:
            raise Invalid(field, "detail.not_later", day=format_value(self.present))


class RedatingForm(Form):
    """Corrects a deadline that was entered wrongly."""

    earliest: date

    due = DateField("detail.right_due", deadline=True, required=True)
    remark = LongTextField("detail.reason", required=True)

    def validate_due(self, field: Field) -> None:
        if field.data < self.earliest:
            raise Invalid(field, "detail.day_passed")


class LeadForm(Form):
    """Chooses a new lead: a unit, or as `stranger` a body that is not one."""

    directory: Directory
    today: date

    lead = NameField("detail.new_lead")
    stranger = TextField("detail.stranger", longest=300)
    missed = ChoiceField("detail.missed", MISSED, default=COUNTS, width=6)

    def validate_stranger(self, field: Field) -> None:
        if self.lead.data:
            raise Invalid(field, "detail.one_lead")
        check_body_exists(field, field.data, self.directory, self.today)


class GiverForm(Form):
    owner = NameField("detail.new_owner", required=True)


class CorrectionForm(Form):
    title = LongTextField("detail.title", required=True)
    product = TextField("detail.product", longest=1000, width=6)
    amount = NumberField("detail.amount", width=2)
    amount_of = TextField("detail.amount_of", width=2)
    person = NameField("detail.person", width=2)
    helping = LongTextField("detail.helping_lines")

    def validate_amount(self, field: Field) -> None:
        if not field.data:
            raise Invalid(field, "detail.amount_zero")
