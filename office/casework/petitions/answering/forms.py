"""The forms of an answer. A draft may be incomplete; a sent answer must support its claim.

The claim is the result as the answering body sees it. Depending on it, the answer needs files as
evidence, a promised day or a reason.
"""

from datetime import date

from hub.catalogue import text
from office.casework.petitions.answering.rules import NEEDS, end_of_period
from office.casework.petitions.rules import Result
from office.casework.petitions.tables import Petition
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.kit.tabular.cells import format_value
from office.kit.tabular.words import normalize_text


class PromisedDay(DateField):
    """A date that may also be typed as a month or a quarter, meaning its last day."""

    def parse(self, raw_value: str) -> date:
        """Return the last day of a typed month or quarter, or else parse an ordinary date."""
        return end_of_period(normalize_text(raw_value)) or super().parse(raw_value)


class AnswerForm(Form):
    text = LongTextField("answering.text", longest=10_000)
    claim = ChoiceField(
        "answering.claim", {result: f"petitions.result_{result}" for result in Result}
    )
    claim_due = PromisedDay("answering.claim_due")
    claim_reason = LongTextField("answering.claim_reason", longest=2000)
    notation = TextField("answering.notation", longest=60)

    def complete(self, petition: Petition, evidence: int, today: date) -> bool:
        """Return whether an accepted form may be sent. If not, put errors beside its fields."""
        lacking = self._lacking(petition, evidence, today)
        for name, content in lacking.items():
            self[name].errors = [content]
        return not lacking

    def _lacking(self, petition: Petition, evidence: int, today: date) -> dict[str, str]:
        """Return an error for each missing field. `evidence` is the number of files."""
        given, needed = self.data, NEEDS.get(self.data["claim"], "text")
        lacking = {
            name: text(self.language, f"answering.needs_{name}")
            for name in ("text", "claim", needed)
            if name in given and not given[name]
        }
        if needed == "evidence" and not evidence:
            lacking["claim"] = text(self.language, "answering.needs_evidence")
        promised = given["claim_due"] if needed == "claim_due" else None
        if promised and promised < (given.get("day") or today):
            lacking["claim_due"] = text(self.language, "answering.due_past")
        return lacking


class PaperForm(AnswerForm):
    """The form into which a clerk copies a written answer, with the day on that paper."""

    day = DateField("answering.day")

    def _lacking(self, petition: Petition, evidence: int, today: date) -> dict[str, str]:
        """Also require a day between the petition's sending and today."""
        lacking, day = super()._lacking(petition, evidence, today), self.data["day"]
        first = petition.sent_on or petition.received
        if not (day and first <= day <= today):
            lacking["day"] = text(self.language, "answering.needs_day", first=format_value(first))
        return lacking
