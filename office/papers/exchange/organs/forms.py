"""The form for a body, which also reads the rows of an imported list."""

import re

from office.council.units.forms import DatedForm
from office.kit.forms import DateField, Field, Invalid, LongTextField, TextField

LONGEST_CODE = 35


class CodeField(TextField):
    """A body's identifier: groups of letters and digits, separated by dots."""

    def parse(self, raw_value: str) -> str:
        code = "".join(raw_value.upper().split())
        if len(code) > LONGEST_CODE or not re.fullmatch(r"[0-9A-Z]+(\.[0-9A-Z]+)*", code):
            raise Invalid(self, "organs.code_unreadable")
        return code


class OrganForm(DatedForm):
    name = TextField("organs.name", required=True, width=6)
    code = CodeField("organs.code", required=True)
    former_code = CodeField("organs.former_code")
    first_day = DateField("organs.first_day")
    last_day = DateField("organs.last_day")
    successor_code = CodeField("organs.successor_code")
    also = LongTextField("organs.also")

    def validate_successor_code(self, field: Field) -> None:
        if self.fields["last_day"].data is None:
            raise Invalid(field, "organs.last_day_missing")
