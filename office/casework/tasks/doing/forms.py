"""A report and a request for more time as they are typed. A draft may lack anything."""

from datetime import date

from hub.catalogue import text
from hub.errors import UserError
from office.casework.petitions.answering.forms import PromisedDay
from office.casework.tasks.rules import CLAIMS, amount_in_doubt, check_report
from office.casework.tasks.tables import Task
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, NumberField, TextField
from office.kit.tabular.cells import format_value

LONGEST = 10_000


class ReportForm(Form):
    """A body's report on a task. Its `claim` is the status that it says the task has reached."""

    amount_questioned = False

    text = LongTextField("doing.text", longest=LONGEST)
    claim = ChoiceField("doing.claim", {status.value: f"doing.claim_{status}" for status in CLAIMS})
    day = DateField("doing.day")
    amount_done = NumberField("doing.amount")
    notation = TextField("doing.notation", longest=60)

    def complete(self, task: Task, today: date, *, has_files: bool) -> bool:
        """Return whether a valid form may be sent. If not, show beside its fields what it lacks."""
        typed = self.data
        # Evidence is a file or, for a report on paper (only those have a day), its number.
        proven = has_files or ("day" in typed and bool(typed["notation"]))
        try:
            check_report(typed["claim"], has_text=bool(typed["text"]), has_evidence=proven)
        except UserError as error:
            name = "text" if error.reason == "tasks.text_needed" else "claim"
            self[name].errors = [text(self.language, error.reason)]
        return check_paper_day(self, task, today) and not self.errors

    def question_amount(self, task: Task) -> None:
        """Ask the user to confirm the amount if the report claims "done" without all of it.

        The question is shown as an error beside that field.
        """
        typed = self.data
        if "amount_done" in typed and amount_in_doubt(
            typed["claim"], task.amount, typed["amount_done"]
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


def check_paper_day(form: Form, task: Task, today: date) -> bool:
    """Return whether a paper's day lies between the giving of the task and today.

    If not, show an error beside it. A form without that field counts as written today.
    """
    day, first = form.data.get("day", today), min(task.given_on, today)
    if not (day and first <= day <= today):
        form["day"].errors = [text(form.language, "answering.needs_day", first=format_value(first))]
        return False
    return True
