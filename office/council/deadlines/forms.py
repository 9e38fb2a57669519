"""The forms of a council's own time limit, and of its own days off."""

from typing import Any

from hub.meeting.rules.time_limits import BY_CODE
from office.council.units.forms import DatedForm
from office.kit.council.profile import module_on
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, NumberField, TextField

LONGEST_LIMIT = 365
LONGEST_STRETCH = 31
LIMITS = {code: f"deadlines.rule_{code}" for code in BY_CODE}
UNITS = {"calendar": "deadlines.unit_calendar", "working": "deadlines.unit_working"}
KINDS = {"off": "deadlines.kind_off", "works": "deadlines.kind_works"}
# The module of a limit, by the first word of its code.
_MODULES = {
    "petition": "petitions",
    "task": "tasks",
    "complaint": "letters",
    "denunciation": "letters",
    "feedback": "letters",
    "result": "letters",
    "supervision": "supervision",
    "case": "feedback",
}


def limits_in_use() -> dict[str, str]:
    """Return the limits, without those of modules that are off."""
    return {
        code: label
        for code, label in LIMITS.items()
        if module_on(_MODULES.get(code.partition("_")[0], ""))
    }


class RuleForm(Form):
    code = ChoiceField("deadlines.limit", LIMITS, required=True, width=6)
    days = NumberField("deadlines.days", required=True, width=2)
    unit = ChoiceField("deadlines.unit", UNITS, default="calendar", width=2)
    first_day = DateField("deadlines.first_day", required=True, width=2)
    basis = TextField("deadlines.basis", required=True, width=6, longest=500)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.code.choices = {
            code: label
            for code, label in limits_in_use().items()
            if BY_CODE[code].changed_in == "table"
        }

    def validate_days(self, field: Field) -> None:
        if not 0 < field.data <= LONGEST_LIMIT:
            raise Invalid(field, "deadlines.days_wrong", most=LONGEST_LIMIT)


class DaysForm(DatedForm):
    first_day = DateField("deadlines.day", required=True, width=2)
    last_day = DateField("deadlines.until", width=2)
    kind = ChoiceField("deadlines.kind", KINDS, default="off", width=2)
    note = TextField("deadlines.note", required=True, width=6)

    def validate_last_day(self, field: Field) -> None:
        """Require the last day to follow the first, by less than `LONGEST_STRETCH` days."""
        super().validate_last_day(field)
        first = self.fields["first_day"].data
        if first and (field.data - first).days >= LONGEST_STRETCH:
            raise Invalid(field, "deadlines.stretch_too_long", most=LONGEST_STRETCH)
