"""What is typed of an outgoing paper, and of the council's numbers."""

import re
from typing import Any

from office.kit.forms import (
    ChoiceField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NumberField,
    TextField,
)
from office.outgoing.sending import MOST_RECIPIENTS
from office.outgoing.series import COUNCIL, NORMATIVE, TYPE_CODES, USUAL_CODES, series_of
from office.registers.filling import SecrecyField

TYPES = {it: f"outgoing.type_{it}" for it in TYPE_CODES}
BODIES = {it: f"outgoing.body_{it}" for it in USUAL_CODES}
HIGHEST = 99_999


class CodeField(TextField):
    longest = 30

    def parse(self, typed: str) -> str:
        if not re.fullmatch(r"[^\W\d_][\w.&-]*(?: [\w.&-]+)*", typed):
            raise Invalid(self, "outgoing.code_unreadable")
        return typed.replace("Ð", "Đ")


class CountField(NumberField):
    def parse(self, typed: str) -> int:
        if (count := super().parse(typed)) > HIGHEST:
            raise Invalid(self, "outgoing.too_high", limit=HIGHEST)
        return count


class LinesField(LongTextField):
    """One name a line, or parted by semicolons as on paper."""

    empty: Any = ()
    longest = 12_000

    def parse(self, typed: str) -> list[str]:
        lines = [line.strip() for line in re.split(r"[\n;]", typed) if line.strip()]
        if len(lines) > MOST_RECIPIENTS:
            raise Invalid(self, "outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
        return lines

    def format(self, value: Any) -> str:
        return "\n".join(value or ())


class SeriesForm(Form):
    type = ChoiceField("outgoing.type", TYPES, required=True)
    body = ChoiceField("outgoing.body", BODIES, default=COUNCIL)

    def validate_body(self, field: Field) -> None:
        if self.type.data == NORMATIVE and field.data != COUNCIL:
            raise Invalid(field, "outgoing.only_council")


class PaperForm(SeriesForm):
    title = TextField("outgoing.abstract", required=True, width=6, longest=1000)
    signer = TextField("outgoing.signer", required=True, width=2)
    secrecy = SecrecyField(width=2)
    drafter = CodeField("outgoing.drafter", width=2)
    recipients = LinesField("outgoing.recipients_typed")
    kept_by = TextField("outgoing.printed_kept_by", width=4)
    copies = CountField("outgoing.printed_copies", width=2)
    note = LongTextField("outgoing.printed_remarks", longest=1000)


class StartForm(SeriesForm):
    last = CountField("outgoing.last", required=True)
    in_use = frozenset[str]()  # series that have a standing number this year

    def validate_last(self, field: Field) -> None:
        if series_of(self.body.data, self.type.data) in self.in_use:
            raise Invalid(field, "outgoing.series_in_use")


class CodesForm(Form):
    council = CodeField("outgoing.code_council", required=True)
    office = CodeField("outgoing.code_office", required=True)

    def validate_office(self, field: Field) -> None:
        if field.data == self.council.data:
            raise Invalid(field, "outgoing.same_codes")
