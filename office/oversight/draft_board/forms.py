"""The forms for a draft, and for a decision about it."""

from datetime import date

from office.kit.forms import ChoiceField, DateField, Form, Invalid, NameField, TextField
from office.oversight.draft_board.rules import Kind

KINDS = {kind.value: f"draft_board.kind_{kind}" for kind in Kind}
DECISIONS = {name: f"draft_board.decision_{name}" for name in ("approved", "refused")}


class PastDayField(DateField):
    def post_validate(self, form: DatedForm, validation_stopped: bool) -> None:  # type: ignore[override]
        if not validation_stopped and self.data > form.today:
            raise Invalid(self, "draft_board.day_future")


class DatedForm(Form):
    """A form that knows the current day. The view sets `today` before validating it."""

    today = date.max


class DraftForm(DatedForm):
    title = TextField("draft_board.field_title", required=True, width=6, longest=400)
    kind = ChoiceField("draft_board.field_kind", KINDS, required=True)
    submitter = TextField("draft_board.field_submitter", required=True)
    registered_on = PastDayField("draft_board.field_registered_on")
    registered_by = TextField("draft_board.field_registered_by")
    place = NameField("draft_board.field_place", width=6)
    committee = NameField("draft_board.field_committee", width=6)


class DecisionForm(DatedForm):
    decision = ChoiceField("draft_board.field_decision", DECISIONS, required=True)
    day = PastDayField("draft_board.field_day", required=True)
    paper = TextField("draft_board.field_decided_by", required=True, width=6)


class PostponementForm(DatedForm):
    day = PastDayField("draft_board.field_day", required=True)
    reason = TextField("draft_board.field_reason", required=True, width=6, longest=300)


class WithdrawalForm(DatedForm):
    reason = TextField("draft_board.field_reason", required=True, width=6, longest=300)
