"""The forms of a letter, of its writer and of a step."""

import re
from datetime import date
from typing import Any

from sqlalchemy import Connection, select
from wtforms.form import BaseForm
from wtforms.validators import StopValidation

from hub.catalogue import LANGUAGES, text
from office.casework.letters import labels
from office.casework.letters.rules import CROWD, PROTECTED, Eligibility, Kind, Originals, Source
from office.casework.letters.tables import letters
from office.kit.council.workspace_sql import in_workspace
from office.kit.forms import (
    ChoiceField,
    DateField,
    Form,
    Invalid,
    LongTextField,
    NumberField,
    PhoneField,
    TextField,
)
from office.kit.forms.fields import Field, check_not_before
from office.kit.lists import ListColumn
from office.kit.tabular.cells import format_value
from office.text.privacy.redaction import FIELDS, Writer, names_of
from office.text.privacy.summaries import points_at, points_at_anybody

MOST_PEOPLE = 100_000
LONGEST_TEXT = 30_000  # a moved letter starts with the whole text of every merged petition


def _choice(column: ListColumn, **more: Any) -> ChoiceField:
    return ChoiceField(column.label, column.choices, width=2, **more)


def placeholder() -> str:
    """Return what stands in the lists until a person has written a neutral summary."""
    return text(LANGUAGES[0], "letters.no_summary")


class NeutralSummaryField(LongTextField):
    """The summary that is shown in place of a denunciation's own words.

    It is required if the form's `kind` is protected, and never prefilled with the citizen's words.
    """

    def __init__(self, **kwargs: Any) -> None:
        super().__init__("letters.neutral", **kwargs)

    def pre_validate(self, form: BaseForm) -> None:
        if form["kind"].data in PROTECTED and not (self.data or self.process_errors):
            raise StopValidation(text(self.language, "letters.neutral_needed"))
        super().pre_validate(form)
        if form["kind"].data in PROTECTED:
            require_neutral(self, form)


def require_neutral(field: Field, form: BaseForm) -> None:
    """Refuse a denunciation's summary that may give its writer away.

    A writer is checked for if the form has them, or its `shown_writer` does. If they are hidden,
    that would confirm a guess, so any citizen's name and any street or hamlet is refused.
    """
    typed = Writer(**{name: form[name].data or "" for name in FIELDS if name in form})
    writer = getattr(form, "shown_writer", None) or typed
    if points_at(writer, field.data or ""):
        raise StopValidation(text(field.language, "letters.neutral_tells"))
    if not names_of(writer) and points_at_anybody(field.data or ""):
        raise StopValidation(text(field.language, "letters.neutral_has_people"))


class MoveForm(Form):
    kind = ChoiceField(
        "triage.kind", {kind: f"letters.kind_{kind}" for kind in Kind}, required=True
    )
    name = TextField("letters.field_name")
    address = TextField("letters.field_address")
    phone = PhoneField("letters.field_phone")
    summary = LongTextField("triage.summary", required=True, longest=LONGEST_TEXT)
    neutral = NeutralSummaryField()


class _DatedForm(Form):
    """A form whose days must lie between `first` and `today`."""

    first = today = date.min

    def check_day(self, field: Field) -> None:
        if not self.first <= field.data <= self.today:
            span = {"first": format_value(self.first), "last": format_value(self.today)}
            raise Invalid(field, "letters.day_outside", **span)


class _ReceiptForm(Form):
    kind = _choice(labels.KIND, required=True)
    received = DateField("letters.received", required=True, width=2)
    source = _choice(labels.SOURCE, default=Source.POST)


class WriterForm(Form):
    name = TextField("letters.field_name", width=2)
    phone = PhoneField("letters.field_phone", width=2)
    id_number = TextField("letters.field_id_number", width=2, longest=30)
    address = TextField("letters.field_address", longest=300)
    representatives = LongTextField("letters.field_representatives", width=3, longest=1000)


class CorrectionForm(WriterForm):
    reason = TextField("letters.reason", required=True, width=6, longest=300)


class LetterForm(_ReceiptForm, _DatedForm):
    """A letter's facts without its writer, since any letter may turn out to be a denunciation."""

    summary = LongTextField("letters.summary", required=True, longest=LONGEST_TEXT)
    neutral = NeutralSummaryField()
    people = NumberField("letters.people", default=1, width=2)
    eligibility = _choice(labels.ELIGIBILITY, default=Eligibility.ELIGIBLE)
    originals = _choice(labels.ORIGINALS, default=Originals.NONE)
    earlier = TextField("letters.earlier", width=2, longest=30)
    relation = _choice(labels.RELATION)

    connection: Connection
    letter_id = 0  # of the letter that is being edited
    earlier_id: int | None = None
    shown_writer: Writer | None = None  # of the letter that is being edited, unless protected

    def validate_summary(self, field: Field) -> None:
        """Check the changed summary of a protected letter, which is the neutral one."""
        if "neutral" not in self and field.data != field.object_data:
            require_neutral(field, self)

    def validate_received(self, field: Field) -> None:
        self.check_day(field)

    def validate_people(self, field: Field) -> None:
        if not 1 <= field.data <= MOST_PEOPLE:
            raise Invalid(field, "letters.people_outside", most=MOST_PEOPLE)

    def validate_earlier(self, field: Field) -> None:
        """Find the earlier letter by its typed number, such as "214/2026", and set `earlier_id`.

        Also require `relation`, which says whether this letter duplicates or repeats that one.
        """
        match = re.fullmatch(r"\D*0*([0-9]{1,6})(?:\s*/\s*([0-9]{4}))?", field.data)
        code = f"{match[1]}/{match[2] or self.today.year}" if match else ""
        query = (
            select(letters.c.id)
            .filter_by(code=code)
            .where(letters.c.id != self.letter_id, in_workspace(letters))
        )
        self.earlier_id = self.connection.scalar(query)
        if self.earlier_id is None:
            raise Invalid(field, "letters.earlier_unknown")
        if not self.relation.data:
            raise Invalid(field, "letters.relation_needed")

    def validate_relation(self, field: Field) -> None:
        if not self.earlier.data:
            raise Invalid(field, "letters.earlier_needed")


class NewLetterForm(LetterForm, WriterForm):
    reference = TextField("letters.reference", width=2, longest=60)

    def accepted(self) -> bool:
        """Validate the form, and also require representatives for `CROWD` people or more."""
        accepted, field = super().accepted(), self.fields.get("representatives")
        if field is not None and not field.data and (self.people.data or 0) >= CROWD:
            field.errors = [text(self.language, "letters.representatives_needed", least=CROWD)]
            return False
        return accepted

    def validate_eligibility(self, field: Field) -> None:
        if field.data == Eligibility.ELIGIBLE and not (self.name.data or self.representatives.data):
            raise Invalid(field, "letters.name_needed")


class StepForm(_DatedForm):
    """The fields of all steps. The view deletes those that the chosen act does not need."""

    body = TextField("letters.body", required=True, width=6)
    day = DateField("letters.day", required=True)
    notation = TextField("letters.notation", longest=60)
    due = DateField("letters.due_given")
    text = LongTextField("letters.remark")
    capacity = TextField("paperwork.capacity", required=True)
    signer = TextField("letters.signer", required=True)

    def validate_day(self, field: Field) -> None:
        self.check_day(field)

    def validate_due(self, field: Field) -> None:
        check_not_before(field, self.day)
