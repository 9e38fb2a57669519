"""The forms for an act (a legal text such as a resolution), its stages and its relations.

`OWN_DATES` are the two kinds that name no other act: they say that a part of this one starts or
ends on a day of its own.
"""

import re
from collections.abc import Mapping
from datetime import date

from hub.catalogue import text
from hub.errors import UserError
from office.decisions.library.reading.citations import year_of_number
from office.decisions.record.life.rules import (
    ACT_KINDS,
    AMENDS,
    BASED_ON,
    ENDS,
    KEEPS_DATES,
    OWN_DATES,
    STARTS,
    SUSPENDS,
    Stage,
    clash,
    objection,
)
from office.decisions.record.resolutions.effect import KINDS, Name, name_in
from office.kit.act_numbers import normalize_number
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, LongTextField, TextField
from office.kit.tabular.cells import format_value

_YEAR = re.compile("(19|20)[0-9]{2}")
_AREA_OPENING = re.compile(r"^(?:chỉ )?(?:(?:trên|tại|ở) )?(?:địa bàn )?", re.IGNORECASE)
RELATIONS = {kind: f"resolutions.kind_{kind}" for kind in (*KINDS, SUSPENDS, BASED_ON)}
RELATIONS |= {kind: f"life.kind_{kind}" for kind in OWN_DATES}
REDATES = {name: f"life.redates_{name}" for name in (KEEPS_DATES, *OWN_DATES)}


def _name(field: Field, year: str) -> Name:
    try:
        return name_in(field.data, year)
    except UserError as error:
        raise Invalid(field, error.reason, "", **error.values) from error


def _any_name(field: Field, year: str) -> Name:
    """Read the number of any kind of act. Its year is 0 if neither it nor `year` gives one."""
    if not (number := normalize_number(field.data)):
        raise Invalid(field, "resolutions.number_unreadable", typed=field.data[:40])
    return number, year_of_number(number) or (int(year) if _YEAR.fullmatch(year) else 0)


class DatedForm(Form):
    """A form whose day must be in order with `days`, the days of the act's other stages."""

    days: Mapping[Stage, date]

    def require_order(self, field: Field, stage: Stage) -> None:
        """Raise Invalid if a stage's day is out of order with that of another stage."""
        if other := clash(stage, field.data, self.days):
            name, day = text(self.language, f"life.stage_{other}"), self.days[other]
            side = "before" if field.data < day else "after"
            raise Invalid(field, f"life.day_not_{side}", stage=name, day=format_value(day))


class EnteredForm(DatedForm):
    """An act or a proposal that does not come from a recorded session."""

    title = LongTextField("life.field_title", required=True, longest=2000)
    notation = TextField("life.field_notation", longest=60)
    day = DateField("life.field_issued")
    kind = ChoiceField("life.field_act_kind", {kind: f"life.kind_{kind}" for kind in ACT_KINDS})
    issuer = TextField("life.field_issuer", width=4)
    period_end = DateField("life.field_period_end")
    today = date.max
    has_text = False  # an imported act may lack its number or its date

    def validate_notation(self, field: Field) -> None:
        """Normalize the act's number, and require a day of issue in the number's year.

        Only this council's own resolutions must have the strict form. An imported act needs no day.
        """
        day = self.day.data
        if day is None and not self.has_text:
            raise Invalid(field, "life.day_needed")
        is_other = self.data.get("issuer") or self.data.get("kind") not in (None, "", "resolution")
        read = _any_name if is_other or self.has_text else _name
        field.data, year = read(field, str(day.year) if day else "")
        if day and year != day.year:
            raise Invalid(field, "life.other_year")

    def validate_day(self, field: Field) -> None:
        if not (self.notation.data or self.has_text):
            raise Invalid(field, "life.number_needed")
        if field.data > self.today:
            raise Invalid(field, "life.day_future")
        self.require_order(field, Stage.ISSUED)


class StageForm(DatedForm):
    day = DateField("life.field_day", required=True, width=2)
    paper = TextField("life.field_paper", width=4)
    stage, today = Stage.PROPOSED, date.max

    def validate_day(self, field: Field) -> None:
        if reason := objection(self.stage, field.data, self.days, self.today):
            raise Invalid(field, f"life.day_{reason}")
        self.require_order(field, self.stage)


class LinkForm(Form):
    """A relation to another act, or the own date of a part of this one."""

    kind = ChoiceField("life.field_kind", RELATIONS, required=True)
    notation = TextField("life.field_other", longest=60)
    year = TextField("life.field_year", longest=4)
    issuer = TextField("life.field_other_issuer", width=6)
    part = TextField("life.field_part", longest=2000, width=6)
    day = DateField("life.field_since")
    until = DateField("life.field_until")
    area = TextField("life.field_area", longest=300, width=6)
    redates = ChoiceField("life.field_redates", REDATES, width=4)
    new_day = DateField("life.field_new_day", width=2)
    other: Name
    effective = date.min  # of the act that makes the relation

    def validate_kind(self, field: Field) -> None:
        """Require the other act's number, or else the own part and its day."""
        day = self.day if field.data == STARTS else self.until
        if field.data not in OWN_DATES and not self.notation.data:
            raise Invalid(field, "life.other_needed")
        if field.data in OWN_DATES and not (self.part.data and day.data):
            raise Invalid(field, f"life.{field.data}_needs")

    def validate_notation(self, field: Field) -> None:
        if self.kind.data in OWN_DATES:
            raise Invalid(field, "life.own_date_no_number")
        self.other = _any_name(field, self.year.data)
        if not self.other[1]:
            raise Invalid(field, "resolutions.year_needed")

    def validate_until(self, field: Field) -> None:
        """Allow a last day only for a suspension, an amendment or the end of a part.

        It may not lie before the relation takes effect.
        """
        if self.kind.data not in (SUSPENDS, AMENDS, ENDS):
            raise Invalid(field, "life.until_suspends")
        if field.data < (self.day.data or self.effective):
            raise Invalid(field, "life.until_early")

    def validate_area(self, field: Field) -> None:
        if self.kind.data in (BASED_ON, *OWN_DATES):
            raise Invalid(field, "life.area_of_changes")
        field.data = _AREA_OPENING.sub("", field.data) or field.data

    def validate_redates(self, field: Field) -> None:
        """Allow a change of another act's dates only for an amendment, or a change of a part."""
        is_change = self.kind.data == AMENDS or self.part.data
        if not is_change or self.kind.data in (BASED_ON, *OWN_DATES):
            raise Invalid(field, "life.redates_of_changes")
        if field.data == STARTS and not self.new_day.data:
            raise Invalid(field, "life.new_day_needed")

    def validate_new_day(self, field: Field) -> None:
        if self.redates.data not in OWN_DATES:
            raise Invalid(field, "life.new_day_of_what")
