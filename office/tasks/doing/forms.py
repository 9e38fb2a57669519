"""A report and a request for more time as they are typed. A draft may lack anything."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.errors import UserError
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, NumberField, TextField
from office.kit.tables.cells import format_value
from office.petitions.answering.forms import PromisedDay
from office.tasks.rules import CLAIMS, amount_in_doubt, check_report

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

LONGEST = 10_000


class ReportForm(Form):
    amount_questioned = False

    text = LongTextField("doing.text", longest=LONGEST)
    claim = ChoiceField("doing.claim", {status.value: f"doing.claim_{status}" for status in CLAIMS})
    day = DateField("doing.day")
    amount_done = NumberField("doing.amount")
    notation = TextField("doing.notation", longest=60)

    def complete(self, task: Mapping[Any, Any], today: date, *, has_files: bool) -> bool:
        """Say that an accepted form may be sent, or put what it lacks beside its fields."""
        said = self.data
        proven = has_files or ("day" in said and bool(said["notation"]))
        try:
            check_report(said["claim"], has_text=bool(said["text"]), has_evidence=proven)
        except UserError as error:
            name = "text" if error.reason == "tasks.text_needed" else "claim"
            self[name].errors = [text(self.language, error.reason)]
        return well_dated(self, task, today) and not self.errors

    def question_amount(self, task: Mapping[Any, Any]) -> None:
        """Ask beside the amount if the lead claims "done" without all of it."""
        said = self.data
        if "amount_done" in said and amount_in_doubt(
            said["claim"], task["amount"], said["amount_done"]
        ):
            self.amount_questioned = True
            self["amount_done"].errors = [text(self.language, "doing.amount_question")]
            # The draft now holds these values, so the answer must not conflict with them.
            for field in self.fields.values():
                field.object_data = field.data


class ExtensionForm(Form):
    asked_due = PromisedDay("doing.asked_due", deadline=True, required=True)
    reason = LongTextField("doing.reason", required=True, longest=2000)
    notation = TextField("doing.notation", longest=60)
    day = DateField("doing.day", required=True)


def well_dated(form: Form, task: Mapping[Any, Any], today: date) -> bool:
    """Only a paper has a day of its own, which counts instead of the day of typing."""
    day, first = form.data.get("day", today), min(task["given_on"], today)
    if not (day and first <= day <= today):
        form["day"].errors = [text(form.language, "answering.needs_day", first=format_value(first))]
        return False
    return True
