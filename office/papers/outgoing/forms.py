"""The forms for an outgoing paper, for the start of a number series, and for bodies' codes."""

import re
from collections.abc import Mapping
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
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.recipients import MOST_RECIPIENTS
from office.papers.outgoing.series import COUNCIL, NORMATIVE, OFFICE, TYPE_CODES, series_of
from office.papers.registers.forms import SecrecyField
from office.text.official.addressees import split_recipients

TYPES = {value: f"outgoing.type_{value}" for value in TYPE_CODES}
BODIES = {value: f"outgoing.body_{value}" for value in (COUNCIL, OFFICE)}
HIGHEST = 99_999


class CodeField(TextField):
    longest = 30

    def parse(self, raw_value: str) -> str:
        if not re.fullmatch(r"[^\W\d_][\w.&-]*(?: [\w.&-]+)*", raw_value):
            raise Invalid(self, "outgoing.code_unreadable")
        return raw_value.replace("Ð", "Đ")


class CountField(NumberField):
    def parse(self, raw_value: str) -> int:
        if (count := super().parse(raw_value)) > HIGHEST:
            raise Invalid(self, "outgoing.too_high", limit=HIGHEST)
        return count


class LinesField(LongTextField):
    """A list of recipients: one on each line, or separated by semicolons as on paper."""

    empty: Any = ()
    longest = 12_000

    def parse(self, raw_value: str) -> list[str]:
        lines = split_recipients(raw_value)
        if len(lines) > MOST_RECIPIENTS:
            raise Invalid(self, "outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
        return lines

    def format(self, value: Any) -> str:
        return "\n".join(value or ())


class IssuerField(ChoiceField):
    """A choice of issuing body: the council, its office, or one of the form's `issuers`.

    Those are labelled with their own names, which are not in the catalogue.
    """

    def __init__(self, label: str, **more: Any) -> None:
        self.names: Mapping[str, str] = more["_form"].issuers
        super().__init__(
            label, BODIES | {key: label for key in self.names if key not in BODIES}, **more
        )

    def format(self, value: Any) -> str:
        return self.names.get(value) or super().format(value)


class SeriesForm(Form):
    type = ChoiceField("outgoing.type", TYPES, required=True)
    body = IssuerField("outgoing.body", default=COUNCIL)

    def __init__(self, *args: Any, issuers: Mapping[str, str] | None = None) -> None:
        self.issuers = issuers or {}
        super().__init__(*args)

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
    """Sets the last number that a series had before this register took over."""

    last = CountField("outgoing.last", required=True)
    in_use = frozenset[str]()  # series that have a standing number this year

    def validate_last(self, field: Field) -> None:
        if series_of(self.body.data, self.type.data) in self.in_use:
            raise Invalid(field, "outgoing.series_in_use")


class CodesForm(Form):
    """Sets the codes of the council and its office, which must differ."""

    council = CodeField("outgoing.code_council", required=True)
    office = CodeField("outgoing.code_office", required=True)

    def validate_office(self, field: Field) -> None:
        if normalize_text(field.data) == normalize_text(self.council.data or ""):
            raise Invalid(field, "outgoing.same_codes")


class IssuerCodeField(CodeField):
    """A further body's code. If it is changed, it must differ from all others in the form."""

    def pre_validate(self, form: Any) -> None:
        super().pre_validate(form)
        others = (normalize_text(field.data or "") for field in form if field is not self)
        if self.data != self.object_data and normalize_text(self.data) in others:
            raise Invalid(self, "outgoing.same_codes")


def codes_form(
    language: str, posted: Mapping[str, str], stored: Mapping[str, str], issuers: Mapping[str, str]
) -> CodesForm:
    """Return a `CodesForm` with a field for each further issuing body.

    A body that is missing from the posted form gets no field, and so keeps its code.
    """
    others = [key for key in issuers if key not in BODIES and (not posted or key in posted)]
    fields = {key: IssuerCodeField("outgoing.body", required=True) for key in others}
    form: CodesForm = type("AllCodesForm", (CodesForm,), fields)(language, posted or None, stored)
    for key in others:
        form[key].label.text = issuers[key]
    return form
