"""The forms for a step against a late task, such as an urging letter, and for explanations."""

from datetime import date

from office.casework.tasks.escalation.rules import EXPLAINING_LIMITS
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, LongTextField, TextField
from office.kit.tabular.cells import format_value

LIMITS = {code: f"escalation.limit_{code}" for code in EXPLAINING_LIMITS}


class PastForm(Form):
    """A form whose `day` must lie between `first` and `last`, which the page sets."""

    first, last = date.min, date.max

    def validate_day(self, field: Field) -> None:
        if not self.first <= field.data <= self.last:
            span = {"first": format_value(self.first), "last": format_value(self.last)}
            raise Invalid(field, "escalation.day_outside", "", **span)


class EnteredForm(PastForm):
    """A step whose paper was written elsewhere."""

    notation = TextField("escalation.field_notation", required=True, longest=60)
    day = DateField("escalation.field_day", required=True)


class AskForm(PastForm):
    """Asks a body to explain its delay. `limit` chooses how long it has to answer."""

    question = LongTextField("escalation.field_question", required=True, longest=1000)
    limit = ChoiceField("escalation.field_limit", LIMITS, default=EXPLAINING_LIMITS[0])
    day = DateField("escalation.field_asked_on", required=True)


class ExplainForm(Form):
    explanation = LongTextField("escalation.field_explanation", required=True, longest=8000)
    notation = TextField("escalation.field_notation", longest=60)


class PaperForm(ExplainForm, PastForm):
    day = DateField("escalation.field_day", required=True)


class VerdictForm(Form):
    verdict = LongTextField("escalation.field_verdict", longest=1000)
