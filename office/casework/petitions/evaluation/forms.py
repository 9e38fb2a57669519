"""The forms that evaluate or correct an answer, and that record whether voters confirm it."""

from collections.abc import Mapping
from datetime import date

from office.casework.petitions.evaluation.rules import DATED
from office.casework.petitions.rules import Confirmation, Result
from office.kit.forms.fields import ChoiceField, DateField, Invalid, LongTextField, TextField
from office.kit.forms.form import Form

WORDS = {
    str(confirmation): f"evaluation.say_{confirmation}"
    for confirmation in (Confirmation.DONE, Confirmation.NOT_DONE)
}
WAYS = {value: f"evaluation.way_{value}" for value in ("phone", "meeting", "writing")}


class EvaluationForm(Form):
    result = ChoiceField(
        "evaluation.result", {result: f"petitions.result_{result}" for result in Result}
    )
    result_due = DateField("evaluation.result_due", deadline=True, required=True)
    remark = LongTextField("evaluation.remark", longest=2000)

    def __init__(
        self, language: str, sent: Mapping[str, str], today: date, proposed: date | None
    ) -> None:
        self.today, self.returns = today, sent.get("act") == "back"
        # Only a result that promises further work has a due day. For any other, ignore the
        # submitted day and show the `proposed` one, if that is still to come.
        self.dated = sent.get("result") in DATED and not self.returns
        super().__init__(language, sent or None)
        if not self.dated:
            self.result_due.process(None, proposed if proposed and proposed > today else None)
            self.result_due.raw_data = None

    def holds(self, *, denied: bool) -> bool:
        """Validate, and return whether to save.

        If the voters have `denied` that the matter is resolved, calling it resolved needs a remark.
        """
        self.result_due.required = self.dated
        taken = self.accepted()
        self.result_due.required = True
        if not (self.returns or self.result.data):
            self.result.errors = [str(Invalid(self.result, "evaluation.choose"))]
        overrules = denied and self.result.data == Result.RESOLVED
        if (self.returns or overrules) and not (self.remark.data or self.remark.errors):
            key = "evaluation.why_back" if self.returns else "evaluation.why_overruled"
            self.remark.errors = [str(Invalid(self.remark, key))]
        return taken and not self.errors

    def validate_result_due(self, field: DateField) -> None:
        if field.data <= self.today:
            raise Invalid(field, "evaluation.day_passed")


class CorrectionForm(Form):
    text = LongTextField("answering.text", longest=20_000)  # as an imported answer
    claim_reason = LongTextField("answering.claim_reason", longest=20_000)
    notation = TextField("answering.notation", longest=300)
    verdict = LongTextField("evaluation.remark", longest=2000)


class ConfirmationForm(Form):
    """The form for a place's reply. Only the office fills in the `way` by which it heard."""

    word = ChoiceField("evaluation.question", WORDS, required=True)
    way = ChoiceField("evaluation.way", WAYS, default="phone")
    remark = LongTextField("evaluation.seen", longest=2000)

    def validate_word(self, field: ChoiceField) -> None:
        if field.data == Confirmation.NOT_DONE and not self.remark.data:
            raise Invalid(field, "evaluation.what_is_missing")
