"""What the clerk types of a notice and of the council's settings, and what a delegate replies."""

import re
from collections.abc import Mapping
from datetime import date
from typing import Any

from hub.errors import UserError
from hub.web.typed_text import within
from office.kit.forms import DateField, Field, Form, Invalid, LongTextField, NumberField, TextField

MOST_DAYS = 90
REASON_LETTERS = 500


class DaysField(NumberField):
    def parse(self, raw_value: str) -> int:
        if (days := super().parse(raw_value)) > MOST_DAYS:
            raise Invalid(self, "convening.days_unreadable", most=MOST_DAYS)
        return days


class DayListField(Field):
    """Numbers of days, such as "3, 1". They are stored in descending order."""

    empty, longest = (), 40

    def parse(self, raw_value: str) -> tuple[int, ...]:
        if not re.fullmatch(r"[0-9]{1,2}(?:[ ,;]+[0-9]{1,2})*", raw_value):
            raise Invalid(self, "convening.day_list_unreadable")
        return tuple(sorted(set(map(int, re.findall("[0-9]+", raw_value))), reverse=True))

    def format(self, value: Any) -> str:
        return ", ".join(map(str, value or ()))


class CustomsForm(Form):
    """The council's deadlines and reminders for notices, in days."""

    notice_days = DaysField("convening.notice_days", required=True)
    answer_days = DaysField("convening.answer_days", required=True)
    document_days = DaysField("convening.document_days", required=True)
    reminder_days = DayListField("convening.reminder_days")


class DetailsForm(Form):
    """A convening notice's details. The caller sets `opening`, the last day allowed for replies."""

    number = TextField("convening.number")
    day = DateField("convening.day")
    place = TextField("convening.place")
    answer_by = DateField("convening.answer_by", deadline=True)
    signer_post = TextField("convening.signer_post")
    signer = TextField("convening.signer")
    note = LongTextField("convening.note", longest=2000)
    opening: date | None = None

    def validate_answer_by(self, field: Field) -> None:
        if field.data and self.opening and field.data > self.opening:
            raise Invalid(field, "convening.answer_too_late", day=f"{self.opening:%d/%m/%Y}")


def reply_in(form: Mapping[str, str]) -> tuple[bool, str]:
    """Return whether somebody attends, and their reason if not."""
    if form.get("attends") == "yes":
        return True, ""
    reason = " ".join(form.get("reason", "").replace("\0", "").split())
    if not reason:
        raise UserError("convening.reason_needed")
    return False, within(reason, REASON_LETTERS)
