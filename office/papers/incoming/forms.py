"""The forms that enter an incoming paper, import a line of an older book, and assign a paper."""

import re
from datetime import date
from typing import Any

from hub.clock import localtime, machine_time
from office.kit.council.profile import module_on
from office.kit.forms import (
    ChoiceField,
    DateField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NameField,
    TextField,
)
from office.kit.forms.fields import EMPTY_INPUTS, check_not_before
from office.papers.registers.days import TURN_OF_YEAR
from office.papers.registers.forms import SecrecyField
from office.papers.registers.notation import tidy_notation
from office.text.privacy.summaries import points_at_anybody

_DENUNCIATION = re.compile(r"(?i)\b[đd][ơo]n (?:th[ưu] )?t[ốo] (?:c[áa]o|gi[áa]c)|^t[ốo] c[áa]o")
USUAL = "usual"
URGENCIES = {value: f"incoming.urgency_{value}" for value in (USUAL, "urgent", "very", "flash")}


class NotationField(TextField):
    """The sender's number of a paper, such as `05/BC-UBND`. "Không số" (none) counts as empty."""

    nothing = EMPTY_INPUTS | {"không số", "ks"}

    def parse(self, raw_value: str) -> str:
        return tidy_notation(raw_value)


class SerialField(TextField):
    """A serial (số đến) from an older book: a number, perhaps with a letter, such as `12a`."""

    def parse(self, raw_value: str) -> str:
        if match := re.fullmatch(
            r"0*([1-9][0-9]{0,5}) ?([a-z]?)", raw_value.lower().replace(".", "")
        ):
            return match[1] + match[2]
        raise Invalid(self, "incoming.serial_unreadable")


class ReceivedForm(Form):
    """Checks that a paper did not arrive in the future, or before its own date."""

    today: date | None = None

    def validate_arrived(self, field: Field) -> None:
        if field.data > (self.today or localtime(machine_time()).date()):
            raise Invalid(field, "incoming.not_yet")

    def validate_dated(self, field: Field) -> None:
        if (arrived := self.fields["arrived"].data) and field.data > arrived:
            raise Invalid(field, "incoming.dated_later")


class PaperForm(ReceivedForm):
    sender = TextField("incoming.sender", required=True, width=6)
    notation = NotationField("incoming.notation")
    dated = DateField("incoming.dated")
    title = TextField("incoming.heading", required=True, width=6, longest=1000)
    arrived = DateField("incoming.arrived", required=True, width=2)
    urgency = ChoiceField("incoming.urgency", URGENCIES, default=USUAL, width=2)
    secrecy = SecrecyField(width=2)
    note = LongTextField("incoming.note", longest=1000)

    def validate_title(self, field: Field) -> None:
        """Refuse a denunciation that names or locates a citizen: this register seals nobody."""
        is_new = field.data != field.object_data and module_on("letters")
        texts = (field.data, self.sender.data or "", self.note.data or "")
        if is_new and _DENUNCIATION.search(field.data) and any(map(points_at_anybody, texts)):
            raise Invalid(field, "incoming.is_denunciation")

    def validate_arrived(self, field: Field) -> None:
        """Refuse a day in another year, which would open a new book or move the serial.

        A new entry may still be dated shortly before the turn of the year.
        """
        super().validate_arrived(field)
        day, stored, today = field.data, field.object_data, self.today or field.data
        is_recent = day.year == today.year or today - day < TURN_OF_YEAR
        fits = day.year == stored.year if stored else is_recent
        if not fits:
            raise Invalid(field, "incoming.other_year", year=(stored or today).year)


class BookForm(ReceivedForm):
    serial = SerialField("incoming.serial", required=True)
    arrived = DateField("incoming.arrived", required=True)
    sender = TextField("incoming.sender", required=True)
    notation = NotationField("incoming.notation")
    dated = DateField("incoming.dated")
    title = TextField("incoming.heading", required=True, longest=1000)
    handler = TextField("incoming.handler")
    passed_on = DateField("incoming.passed_on")
    receipt = TextField("incoming.receipt")
    due = DateField("incoming.due", deadline=True)
    secrecy = SecrecyField()
    note = LongTextField("incoming.note", longest=1000)

    def validate_passed_on(self, field: Field) -> None:
        check_not_before(field, self.arrived)

    def validate_due(self, field: Field) -> None:
        check_not_before(field, self.arrived)


class AssignmentForm(Form):
    """Assigns a paper to an account or to a handler who is only named. One is required."""

    assignee = NameField("incoming.assignee", unknown="incoming.nobody")
    handler = TextField("incoming.other_handler")
    instruction = LongTextField("incoming.instruction", longest=1000)
    due = DateField("incoming.due", deadline=True)
    arrived = date.min

    def validate_due(self, field: Field) -> None:
        if field.data < self.arrived:
            raise Invalid(field, "incoming.due_earlier")

    def validate(self, *args: Any, **more: Any) -> bool:
        good = super().validate(*args, **more)
        if not (self.assignee.data or self.handler.data):
            self.assignee.errors = [str(Invalid(self.assignee, "incoming.nobody"))]
        return good and not self.errors
