"""What is typed of a supervision and of its papers."""

from collections.abc import Mapping
from typing import Any

from office.kit.formats import parse_list
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, LongTextField, TextField

MOST_BODIES, LONGEST_NAME = 150, 200
DAYS = ("formed_on", "first_day", "answers_due", "report_due", "last_day")


class NamedChoiceField(ChoiceField):
    """A choice whose labels are shown as they are, and not looked up in the catalogue."""

    def parse(self, raw_value: str) -> str:
        if raw_value not in self.choices:
            raise Invalid(self, "parts.required")
        return raw_value

    def format(self, value: Any) -> str:
        return self.choices.get(value, "")


class SupervisionForm(Form):
    """The plan of a supervision.

    `overseers` are the choices for who carries it out, and `resolutions` those for the resolution
    that it examines.
    """

    title = TextField("supervision.subject", required=True, width=6, longest=300)
    by = NamedChoiceField("supervision.overseer", {}, required=True)
    basis = TextField("supervision.basis")
    resolution = NamedChoiceField("supervision.resolution", {}, width=6)
    first_day = DateField("supervision.first_day", required=True)
    last_day = DateField("supervision.last_day", required=True)
    formed_on = DateField("supervision.formed_on", width=2)
    answers_due = DateField("supervision.answers_due", deadline=True, width=2)
    report_due = DateField("supervision.report_due", deadline=True, width=2)
    bodies = LongTextField("supervision.bodies_typed", longest=12_000)
    scope = LongTextField("supervision.scope")

    def __init__(
        self,
        language: str,
        sent: Mapping[str, str] | None,
        stored: Mapping[str, Any] | None,
        overseers: Mapping[str, str],
        resolutions: Mapping[str, str],
    ) -> None:
        self._overseers = overseers
        self._resolutions = resolutions
        super().__init__(language, sent, stored)

    def process(self, *args: Any, **values: Any) -> None:
        self.by.choices = self._overseers
        self.resolution.choices = self._resolutions
        super().process(*args, **values)

    def validate_last_day(self, field: Field) -> None:
        if (first := self.fields["first_day"].data) and field.data < first:
            raise Invalid(field, "supervision.before_first")

    def validate_answers_due(self, field: Field) -> None:
        if (last := self.fields["last_day"].data) and field.data > last:
            raise Invalid(field, "supervision.after_last")

    def validate_report_due(self, field: Field) -> None:
        """Refuse a day outside the supervision's first and last day."""
        self.validate_last_day(field)
        self.validate_answers_due(field)

    def validate_bodies(self, field: Field) -> None:
        names = names_in(field.data)
        if len(names) > MOST_BODIES or any(len(name) > LONGEST_NAME for name in names):
            raise Invalid(field, "supervision.too_many_lines", most=MOST_BODIES)


class ProgrammeForm(Form):
    basis = TextField("supervision.programme_basis", width=6)


class IssuedForm(Form):
    notation = TextField("supervision.notation", required=True, longest=60)
    day = DateField("supervision.issued_on", required=True)

    def validate_notation(self, field: Field) -> None:
        if field.data.islower():
            field.data = field.data.upper()


def names_in(raw_value: str) -> list[str]:
    """Split a typed list of bodies into names. It may be pasted from a paper's recipients."""
    return parse_list(raw_value.replace(";", "\n").splitlines())
