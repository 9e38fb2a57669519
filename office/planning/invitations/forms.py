"""The forms that set up a meeting and answer an invitation."""

import re
from hashlib import sha256
from typing import Any, NamedTuple

from hub.meeting.state.host_state import MeetingPurpose
from office.kit.doubles import wording
from office.kit.formats import parse_lines
from office.kit.forms import (
    CheckboxesField,
    ChoiceField,
    DateField,
    EmailField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NumberField,
    SelectField,
    TextField,
)
from office.kit.forms.fields import normalize_email
from office.kit.forms.hour_field import HourField
from office.kit.same_person import same_name
from office.kit.tabular.names import names_several
from office.planning.invitations.rules import OUTSIDE_PREFIX, Holidays, Repeat, occurrence

MAX_REPEATS = 26
MAX_LINES = 100
MAX_NAME = 120
MAX_TITLE = 1000


class OutsideGuest(NamedTuple):
    """A guest without an account, whose name the organizer or an invitee typed."""

    name: str
    title: str
    address: str

    def account(self, scope: str) -> str:
        """Return the id of the guest's account.

        It is derived from the guest and `scope`, so that a form sent twice makes one account.
        """
        return account_prefix(scope) + sha256(repr(tuple(self)).encode()).hexdigest()[:10]

    def is_same(self, name: str, title: str) -> bool:
        """Return whether this guest is the listed person with that name and title.

        Namesakes count as different people only if the guest has another title.
        """
        return same_name(self.name, name) and wording(self.title) in ("", wording(title))


def account_prefix(scope: str) -> str:
    """Return how the ids of all guests' accounts from one form or one invitee begin."""
    return OUTSIDE_PREFIX + sha256(scope.encode()).hexdigest()[:12]


class AgendaField(LongTextField):
    """An agenda with one item's title on each line."""

    empty = ()
    longest = 40_000

    def tidy(self, raw_value: str) -> str:
        """Drop bullets and numbers, also Roman ones and those in a table's first column."""
        plain = re.sub(r"(?m)^ *(?:\d{1,3}\t|[IVX]{1,4}[.)]\s)", "", raw_value)
        return "\n".join(parse_lines(super().tidy(plain).splitlines()))

    def parse(self, raw_value: str) -> tuple[str, ...]:
        """Return the titles, and refuse too many or too long ones."""
        titles = tuple(raw_value.splitlines())
        if len(titles) > MAX_LINES or max(map(len, titles)) > MAX_TITLE:
            raise Invalid(self, "invitations.too_many_lines", lines=MAX_LINES, length=MAX_TITLE)
        return titles

    def format(self, value: Any) -> str:
        return "\n".join(value or ())


class GuestsField(LongTextField):
    """A guest on each line: a name, and optionally a title and an e-mail address."""

    empty = ()
    longest = 20_000

    def tidy(self, raw_value: str) -> str:
        """Turn the rows of a pasted table into comma-separated lines without their numbers."""
        return super().tidy(re.sub(r"(?m)^\d{1,3}\t", "", raw_value).replace("\t", ", "))

    def parse(self, raw_value: str) -> tuple[OutsideGuest, ...]:
        """Return the guests. Refuse too many, one listed twice, or a line that names several."""
        lines = parse_lines(raw_value.splitlines())
        if len(lines) > MAX_LINES:
            raise Invalid(self, "invitations.too_many_lines", lines=MAX_LINES, length=MAX_NAME)
        guests = tuple(map(self._parse_line, lines))
        for line, guest in zip(lines, guests, strict=True):
            if sum(guest.is_same(other.name, other.title) for other in guests) > 1:
                raise Invalid(self, "invitations.guest_twice", line=line[:80])
            if names_several([line]):
                raise Invalid(self, "invitations.guest_several", line=line[:80])
        return guests

    def _parse_line(self, line: str) -> OutsideGuest:
        """Split a line into name, title and e-mail address, or raise Invalid."""
        typed = next((word for word in re.split(r"[\s,;<>()]", line) if "@" in word), "")
        rest = re.sub(r"<>|\(\)", "", line.replace(typed, "")).strip(" ,;-–")
        # Only the dash after the name separates: "Văn hóa - Xã hội" is one department.
        rest = re.sub(r"[,;]| [-–] ", ",", rest, count=1)
        name, *titles = (part.strip(" -–") for part in re.split(r"[,;]", rest))
        title = ", ".join(filter(None, titles))
        address = normalize_email(typed)
        wrong_address = "@" in rest or (typed and not address)
        if not name or wrong_address or max(len(name), len(title)) > MAX_NAME:
            raise Invalid(self, "invitations.guest_unreadable", line=line[:80])
        return OutsideGuest(name, title, address)

    def format(self, value: Any) -> str:
        return "\n".join(", ".join(filter(None, guest)) for guest in value or ())


class MeetingForm(Form):
    body = SelectField("invitations.body", required=True, width=4)
    purpose = ChoiceField(
        "invitations.purpose",
        {purpose: f"invitations.purpose_{purpose}" for purpose in MeetingPurpose},
        default=MeetingPurpose.ORDINARY,
        width=2,
    )
    day = DateField("invitations.day", required=True, width=2)
    hour = HourField("invitations.hour", default="08:00", width=2)
    until = HourField("invitations.until", width=2)
    venue = TextField(
        "office.room", width=4, longest=MAX_NAME, optional_hint="invitations.unless_online"
    )
    online = CheckboxesField("invitations.online")
    agenda = AgendaField("invitations.agenda")
    outside = GuestsField("invitations.outside")
    guests = CheckboxesField("invitations.guests")
    joint = CheckboxesField("invitations.joint")
    repeat = ChoiceField(
        "invitations.repeat", {repeat: f"invitations.repeat_{repeat}" for repeat in Repeat}, width=6
    )
    count = NumberField("invitations.count", default=12, width=2)
    holidays = ChoiceField(
        "invitations.holidays",
        {choice: f"invitations.holidays_{choice}" for choice in Holidays},
        default=Holidays.MOVE,
        width=4,
    )
    name = TextField("invitations.name", width=6, longest=300)
    chair = SelectField("invitations.chair")
    secretary = SelectField("invitations.secretary")

    @property
    def bodies(self) -> tuple[str, ...]:
        """The keys of the bodies that meet, the leading body first."""
        return tuple(dict.fromkeys((self.body.data, *self.joint.data)))

    @property
    def for_series(self) -> bool:
        """Whether the form also applies to the later meetings of a series."""
        return self._stored is None or self._sent.get("scope") == "following"

    def has_changed(self, *fields: Field) -> bool:
        """Return whether any of these fields differs from the value with which the form began."""
        return any(field.format(field.data) != field.format(field.object_data) for field in fields)

    def validate_until(self, field: Field) -> None:
        if field.data <= self.hour.data and self.has_changed(field):
            raise Invalid(field, "invitations.ends_early")

    def validate_count(self, field: Field) -> None:
        if self.repeat.data and not 2 <= field.data <= MAX_REPEATS:
            raise Invalid(field, "invitations.count_range", most=MAX_REPEATS)

    def validate_day(self, field: Field) -> None:
        """Refuse a first day that does not fit the pattern, such as the month's last Tuesday."""
        if not (self.repeat.data and self.for_series and self.has_changed(field, self.repeat)):
            return
        fitting = occurrence(field.data, Repeat(self.repeat.data), 0)
        if fitting != field.data:
            raise Invalid(field, "invitations.not_last", field.format(fitting))


class ReplyForm(Form):
    note = TextField("invitations.note", width=6, longest=300)
    colleague = SelectField("invitations.colleague", width=6)
    name = TextField("invitations.substitute_name", width=6, longest=MAX_NAME)
    title = TextField("invitations.substitute_title", longest=MAX_NAME)
    address = EmailField("invitations.substitute_address")
