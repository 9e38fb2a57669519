"""The form in which a clerk writes an opinion form.

`most` is how many options one person may choose, and `proposed` how many of the most chosen the
result proposes.
"""

import re
from datetime import date, datetime
from typing import Any

from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.decisions.opinions.rules import Inquiry
from office.kit.forms import DateField, Field, Form, Invalid, LongTextField, NumberField, TextField
from office.kit.forms.hour_field import HourField

MOST_OPTIONS = 30


class OptionsField(LongTextField):
    """A list of options, one on each line. The dashes of a pasted list are dropped."""

    empty = ()

    def parse(self, raw_value: str) -> tuple[str, ...]:
        """Return the distinct options, or refuse fewer than two or too many."""
        lines = (re.sub(r"^[-–•*+] ", "", line) for line in raw_value.splitlines())
        options = tuple(dict.fromkeys(filter(None, lines)))
        if not 2 <= len(options) <= MOST_OPTIONS:
            raise Invalid(self, "opinions.options_count", most=MOST_OPTIONS)
        return options

    def format(self, value: Any) -> str:
        return "\n".join(value or ())


class InquiryForm(Form):
    question = TextField("opinions.question", required=True, width=6, longest=300)
    about = LongTextField("opinions.about")
    options = OptionsField("opinions.options")
    most = NumberField("opinions.most", default=1)
    proposed = NumberField("opinions.proposed")
    day = DateField("opinions.day", required=True)
    hour = HourField("opinions.hour", default="17:00", width=3)

    def validate_most(self, field: Field) -> None:
        if not 1 <= field.data <= max(len(self.options.data), 1) and not self.options.errors:
            raise Invalid(field, "opinions.among_options", count=max(len(self.options.data), 1))

    def validate_proposed(self, field: Field) -> None:
        if field.data > len(self.options.data) and not self.options.errors:
            raise Invalid(field, "opinions.among_options", count=max(len(self.options.data), 1))

    def row(self) -> dict[str, object]:
        typed = dict(self.data)
        deadline = deadline_of(typed.pop("day"), typed.pop("hour"))
        numbers = {"deadline": deadline, "proposed": typed["proposed"] or 0}
        return typed | numbers | {"options": list(typed["options"])}


def deadline_of(day: date, hour: str) -> int:
    """Return a day and an hour in the hall's time zone as microseconds since the epoch."""
    then = datetime.fromisoformat(f"{day}T{hour}")
    return int(then.replace(tzinfo=HALL_ZONE).timestamp()) * SECOND


def as_typed(inquiry: Inquiry) -> dict[str, object]:
    then = localtime(inquiry.deadline)
    plain = {name: getattr(inquiry, name) for name in ("question", "about", "options", "most")}
    return plain | {
        "proposed": inquiry.proposed or None,
        "day": then.date(),
        "hour": f"{then:%H:%M}",
    }
