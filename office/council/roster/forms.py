"""The forms of a term, a delegate, a post, a departure and a suspension."""

import re
from datetime import date

from office.council.roster.rules import ROLES
from office.council.roster.titles import COMMITTEE_TITLES
from office.council.units.forms import OfferedField
from office.kit.forms import (
    ChoiceField,
    DateField,
    EmailField,
    Field,
    Form,
    Invalid,
    PhoneField,
    TextField,
)
from office.kit.rights.tables import RANKS


class YearsField(TextField):
    placeholder = "2026-2031"

    def parse(self, raw_value: str) -> str:
        years = re.findall(r"\b(?:19|20)[0-9]{2}\b", raw_value)
        if len(years) != 2 or years[0] >= years[1]:
            raise Invalid(self, "roster.years_unreadable")
        return "-".join(years)


class TermNameField(TextField):
    longest = 30

    def parse(self, raw_value: str) -> str:
        return re.sub(r"(?i)^kh(óa|oá|oa) ", "", raw_value)


class TermForm(Form):
    name = TermNameField("roster.term_name", required=True)
    years = YearsField("roster.term_years", required=True)
    first_day = DateField("roster.term_first_day", required=True)
    election_day = DateField("roster.term_election_day")


class DatedForm(Form):
    """A change from a `day`, which must lie between `first` and `last`."""

    first = date.min
    last: date | None = None

    def validate_day(self, field: Field) -> None:
        if field.data < self.first:
            raise Invalid(field, "roster.too_early", day=field.format(self.first))
        if self.last and field.data > self.last:
            raise Invalid(field, "roster.too_late", day=field.format(self.last))


class DelegateForm(DatedForm):
    name = TextField("roster.field_name", required=True)
    sex = ChoiceField("roster.field_sex", {sex: f"roster.sex_{sex}" for sex in ("male", "female")})
    born = DateField("roster.field_born")
    person = OfferedField("roster.who")
    title = TextField("roster.field_title", width=6, longest=300)
    constituency = TextField("roster.field_constituency", longest=300)
    group = TextField("roster.field_group", longest=400)
    role = ChoiceField(
        "roster.field_role", {role: f"roster.role_{role}" for role in ROLES}, default="delegate"
    )
    day = DateField("roster.from_day", required=True)


class PostForm(DatedForm):
    body = OfferedField("roster.body", unknown="units.heir_not_offered")
    title = TextField("roster.post_title", longest=100, width=6)
    rank = ChoiceField(
        "units.rank", {rank: f"units.rank_{rank}" for rank in RANKS}, default="member"
    )
    day = DateField("roster.from_day", required=True)


class MoveForm(DatedForm):
    source = OfferedField("roster.move_from", unknown="roster.not_in_committee")
    body = OfferedField("roster.move_to", unknown="units.heir_not_offered")
    post = ChoiceField(
        "units.post", {key: f"roster.committee_{key}" for key in COMMITTEE_TITLES}, default="member"
    )
    day = DateField("roster.from_day", required=True)


class ContactForm(Form):
    email = EmailField("roster.field_email", width=3)
    phone = PhoneField("roster.field_phone", width=3)


class EndForm(DatedForm):
    day = DateField("roster.end_day", required=True)


class PartingForm(Form):
    """The day from which one person's id was in fact used by somebody else."""

    day = DateField("roster.part_day", required=True, width=6)


class LeaveForm(EndForm):
    reason = TextField("roster.reason", width=6)


class SuspensionForm(DatedForm):
    day = DateField("roster.suspended_from", required=True)
    paper = TextField("roster.suspension_paper", required=True, longest=100)
    back_day = DateField("roster.back_day")
    back_paper = TextField("roster.back_paper", longest=100)

    def validate_back_day(self, field: Field) -> None:
        if self.day.data and field.data <= self.day.data:
            raise Invalid(field, "roster.back_too_early")
        if self.last and field.data > self.last:
            raise Invalid(field, "roster.too_late", day=field.format(self.last))
        if not self.back_paper.data:
            raise Invalid(field, "roster.back_incomplete")

    def validate_back_paper(self, field: Field) -> None:
        if not self.back_day.data:
            raise Invalid(field, "roster.back_incomplete")


class ReinstateForm(DatedForm):
    day = DateField("roster.back_day", required=True)
    paper = TextField("roster.back_paper", required=True, longest=100)
