"""Field types. Each parses text from a form or from a cell of an imported file."""

import re
from calendar import monthrange
from collections.abc import Mapping, Sequence
from datetime import date
from difflib import get_close_matches
from typing import Any

import wtforms
from wtforms.form import BaseForm
from wtforms.validators import StopValidation, ValidationError

from hub.catalogue import LANGUAGES, is_offered, text
from hub.clock import localtime, machine_time
from office.kit.formats import format_number
from office.kit.tabular.cells import as_date, format_value, tidy
from office.kit.tabular.times import LUNAR_DATE, extract_times
from office.kit.tabular.words import normalize_text

YEARS = range(1900, 2101)
DASHES = frozenset({"-", "--", "–", "—", "…", "..."})
EMPTY_INPUTS = DASHES | {"không", "không có", "ko", "chưa có", "chưa rõ", "n/a", "none"}
_WEEKDAY_OR_HOUR = re.compile(
    r"th[ứu]\s*\d|(?<!\d)\d\d?\s?(?::|giờ|h|g)(?:\d\d?|\s\d\d?(?![\d/.-]))?(?::\d\d)?", re.I
)
_DATE_RANGE = re.compile(r"\D*\d\d?\s*-\s*\d\d?\s*/", re.ASCII)  # `8-9/12` is not 8 September 2012


class Invalid(ValidationError):
    """A field error, given by its catalogue key, with an optional suggested correction."""

    def __init__(self, field: Field, key: str, suggestion: str = "", **values: object) -> None:
        super().__init__(text(field.language, key, **values))
        field.suggestion = suggestion


class Field(wtforms.Field):
    """The base field. Subclasses override `parse` and `format`.

    `label` is a catalogue key, and `width` is in sixths of a line.
    """

    control = "text"  # the `inputmode` of its <input>, or "select", "textarea" or "checkboxes"
    empty: object = ""
    longest = 200
    nothing: frozenset[str] = frozenset()  # inputs that count as empty
    width = 3
    placeholder = ""
    suggestion = ""
    deadline = False
    theirs: str | None = None  # a conflicting value that another user saved meanwhile

    def __init__(
        self,
        label: str,
        *,
        required: bool = False,
        width: int = 0,
        longest: int = 0,
        optional_hint: str = "parts.optional",
        **kwargs: Any,
    ) -> None:
        super().__init__(label, **kwargs)
        self.language: str = kwargs["_form"].language
        self.key = label
        self.label.text = text(self.language, label)
        self.required = required
        self.optional_hint = optional_hint
        self.width = width or self.width
        self.longest = longest or self.longest

    def tidy(self, raw_value: str) -> str:
        """Clean typed text before it is parsed: compose its accents and collapse its whitespace."""
        return tidy(raw_value)

    def parse(self, raw_value: str) -> object:
        """Convert cleaned, non-empty text to a value, or raise Invalid."""
        return raw_value

    def format(self, value: Any) -> str:
        """Format a value for display, in a way that `parse` accepts."""
        return "" if value is None else str(value)

    @property
    def typed(self) -> str:
        """The text to show in the control. Invalid input is shown as it was entered."""
        return self.raw_data[0] if self.errors and self.raw_data else self.format(self.data)

    def process_data(self, value: object) -> None:
        """Set the initial value, with `empty` in place of None. WTForms calls this."""
        self.data = self.empty if value is None else value

    def process_formdata(self, valuelist: list[str]) -> None:
        """Clean and parse the submitted text, or raise Invalid. WTForms calls this.

        Empty input gives the field's default.
        """
        raw_value = self.tidy(valuelist[0]) if valuelist else ""
        self.process_data(self.default() if callable(self.default) else self.default)
        if len(raw_value) > self.longest:
            raise Invalid(self, "parts.too_long", count=len(raw_value), limit=self.longest)
        if raw_value and raw_value.lower() not in self.nothing:
            self.data = self.parse(raw_value)

    def pre_validate(self, form: BaseForm) -> None:
        """Skip the validators if the value is empty or could not be parsed."""
        if self.process_errors:
            raise StopValidation
        if self.data == self.empty:
            raise StopValidation(text(self.language, "parts.required") if self.required else "")


class TextField(Field):
    """A single line, with Unicode composed and whitespace collapsed."""


class LongTextField(Field):
    control = "textarea"
    longest = 4000
    width = 6

    def tidy(self, raw_value: str) -> str:
        return "\n".join(map(tidy, raw_value.splitlines())).strip()


class CheckboxesField(LongTextField):
    """Checkboxes for `choices`, which maps values to labels. The data is a tuple of values.

    Give the form `with_ticks(request, name)` as its input, which has one ticked value on each line.
    """

    control = "checkboxes"
    empty = ()
    longest = 40_000
    choices: Mapping[str, str] = {}

    def parse(self, raw_value: str) -> tuple[str, ...]:
        return tuple(sorted(set(raw_value.splitlines())))

    def format(self, value: Any) -> str:
        return "\n".join(value or ())

    def post_validate(self, form: object, validation_stopped: bool) -> None:
        """Refuse a ticked value that is not among the choices. WTForms calls this last."""
        if set(self.data) - self.choices.keys():
            raise Invalid(self, "parts.not_offered")


def check_not_before(field: Field, *earlier: Field) -> None:
    """Raise Invalid if the field's date precedes that of any `earlier` field."""
    for other in earlier:
        if other.data and not other.errors and field.data < other.data:
            raise Invalid(
                field,
                "office.date_before",
                other=str(other.label.text),
                day=other.format(other.data),
            )


class DateField(Field):
    """A day-first date in a text input. Native date inputs put the month first in English."""

    empty = None
    placeholder = "dd/mm/yyyy"
    nothing = EMPTY_INPUTS

    def __init__(self, label: str, *, deadline: bool = False, **kwargs: Any) -> None:
        """A `deadline` is shown with a note when it falls on a day off."""
        super().__init__(label, **kwargs)
        self.deadline = deadline

    def parse(self, raw_value: str) -> date:
        """Return the one day that a text names, ignoring a weekday or an hour.

        Raise Invalid for a lunar date, a range of days, a missing year or anything unreadable.
        """
        if as_date(raw_value)[1] == "office.import.date_lunar":
            raise Invalid(self, "office.import.date_lunar", value=raw_value)
        solar = LUNAR_DATE.sub("", raw_value)
        separated = re.sub(r"^(\d\d)(\d\d)((?:19|2[01])\d\d)$", r"\1/\2/\3", solar)
        separated = re.sub(r"^(\d\d?)[ ,](\d\d?)[ ,](\d+)$", r"\1/\2/\3", separated)
        date_only = _WEEKDAY_OR_HOUR.sub(" ", separated)
        numbers = [int(digits) for digits in re.findall(r"[0-9]+", date_only)]
        if len(numbers) > 3 or _DATE_RANGE.match(date_only):
            raise Invalid(self, "parts.one_day", _first_day(separated, numbers))
        day = as_date(separated)[0]
        if day and day.year in YEARS:
            return day
        if len(numbers) == 2 and (suggestion := _first_day(separated, numbers)):
            raise Invalid(self, "parts.year_missing", suggestion)
        raise self._diagnose(numbers)

    def _diagnose(self, numbers: list[int]) -> Invalid:
        """Return the error that best explains why these numbers are no date, with a suggestion."""
        if len(numbers) == 3 and numbers[0] in YEARS:
            numbers = numbers[::-1]
        if len(numbers) == 3 and (numbers[2] in YEARS or numbers[2] < 100):
            day, month, year = numbers
            year += 2000 if year < 100 else 0
            if 0 < month <= 12 and 32 >= day > (last := monthrange(year, month)[1]):
                suggestion = format_value(date(year, month, last))
                return Invalid(self, "parts.month_shorter", suggestion, month=month, days=last)
            if month > 12 and (swapped := as_date(f"{month}/{day}/{year}")[0]):
                return Invalid(self, "parts.day_first", format_value(swapped))
        if len(numbers) == 3 and numbers[2] > YEARS[-1]:
            return Invalid(self, "parts.year_too_late", year=str(YEARS[-1]))
        return Invalid(self, "parts.date_unreadable")

    def format(self, value: Any) -> str:
        return format_value(value)


def _first_day(raw_value: str, numbers: list[int]) -> str:
    """Return the first date in a text. If it has no year, choose the one nearest to today."""
    _, month, year = extract_times(raw_value).day or (0, numbers[1], 0)
    today = localtime(machine_time()).date()
    given_year = year or next((value for value in numbers if value in YEARS), 0)
    years = [given_year] if given_year else range(today.year - 1, today.year + 2)
    days = filter(None, (as_date(f"{numbers[0]}/{month}/{candidate}")[0] for candidate in years))
    return format_value(min(days, key=lambda day: abs(day - today), default=None))


class NumberField(Field):
    """A count or an amount in đồng, with any usual thousands separator. `1,5` is invalid."""

    control = "numeric"
    empty = None
    nothing = EMPTY_INPUTS
    _PATTERN = re.compile(
        r"([0-9]{1,3}([., ])[0-9]{3}(?:\2[0-9]{3}){,3}|[0-9]{1,15}) ?(?:đồng|vn[đd]|[đ₫])?"
    )

    def parse(self, raw_value: str) -> int:
        if match := self._PATTERN.fullmatch(raw_value.lower()):
            return int(re.sub(r"\D", "", match[1]))
        raise Invalid(self, "parts.number_unreadable")

    def format(self, value: Any) -> str:
        return "" if value is None else format_number(self.language, value)


class PhoneField(Field):
    """A phone number, stored as `0912345678`, or as `+33123456789` if foreign."""

    control = "tel"
    nothing = EMPTY_INPUTS

    def parse(self, raw_value: str) -> str:
        if digits := normalize_phone(raw_value):
            return digits
        first = re.split(r"[/;,]| - ", raw_value.upper().replace("O", "0"))[0]
        raise Invalid(self, "parts.phone_unreadable", normalize_phone(first))


class DialField(TextField):
    """Any dialable number, including short hotlines such as 1022."""

    control = "tel"

    def parse(self, raw_value: str) -> str:
        if not re.fullmatch(r"\+?[0-9]{3,15}", digits := re.sub(r"[ .()-]", "", raw_value)):
            raise Invalid(self, "parts.no_dial")
        return digits


def normalize_phone(raw_value: str) -> str:
    """Return a normalized phone number, or "" if it is invalid."""
    digits = re.sub(r"^00", "+", re.sub(r"[\s.()'–-]", "", raw_value))
    # A spreadsheet drops the leading zero.
    if domestic := re.fullmatch(r"(?:\+?84)?0?([35789][0-9]{8}|2[0-9]{9})", digits):
        return f"0{domestic[1]}"
    return digits if re.fullmatch(r"\+(?!84)[0-9]{7,15}|0(?:80|69)[0-9]{5,7}", digits) else ""


def normalize_email(raw_value: str) -> str:
    """Return a normalized e-mail address, or "" if it is invalid."""
    return raw_value.lower() if _EMAIL_ADDRESS.fullmatch(raw_value.lower()) else ""


_ATOM, _LABEL = r"[a-z0-9_+'-]+", r"(?!-)[a-z0-9-]{1,63}(?<!-)"
# RFC 5321: a dot stands only between two parts, and 64 and 254 are the longest name and address.
_EMAIL_ADDRESS = re.compile(
    rf"(?=[^@]{{1,64}}@)(?=.{{1,254}}\Z){_ATOM}(\.{_ATOM})*@({_LABEL}\.)+(?=[a-z].){_LABEL}"
)


class EmailField(Field):
    control = "email"
    nothing = EMPTY_INPUTS

    def parse(self, raw_value: str) -> str:
        if address := normalize_email(raw_value):
            return address
        mended = re.sub(r"[.,]+", ".", raw_value.replace(" ", ""))
        suggestion = normalize_email(mended.strip(".;<>"))
        raise Invalid(self, "parts.email_unreadable", suggestion)


class ChoiceField(Field):
    """A select field. `choices` maps values to catalogue keys; imported files may use the labels.

    `also` lists other spellings of a value in imported files, such as `x` for yes.
    """

    control = "select"
    nothing = DASHES

    def __init__(
        self,
        label: str,
        choices: Mapping[str, str],
        also: Mapping[str, Sequence[str]] | None = None,
        **kwargs: Any,
    ) -> None:
        super().__init__(label, **kwargs)
        self.choices = choices
        self.also = also or {}

    def parse(self, raw_value: str) -> str:
        """Return the choice that a text names by its value, its label or another spelling.

        Otherwise raise Invalid, and suggest the closest label.
        """
        if raw_value in self.choices:
            return raw_value
        by_label = {
            normalize_text(text(language, key)): value
            for value, key in self.choices.items()
            for language in LANGUAGES
        }
        by_spelling = {
            normalize_text(word): value for value, words in self.also.items() for word in words
        }
        if choice := (by_spelling | by_label).get(normalize_text(raw_value)):
            return choice
        matches = get_close_matches(normalize_text(raw_value), by_label, 1)
        suggestion = self.format(by_label[matches[0]]) if matches else ""
        labels = "; ".join(
            self.format(value) for value, key in self.choices.items() if is_offered(key)
        )
        raise Invalid(self, "parts.choice_unknown", suggestion, choices=labels)

    def format(self, value: Any) -> str:
        key = self.choices.get(value)
        return text(self.language, key) if key else super().format(value)


class SelectField(Field):
    """A select field whose `choices` are set for each form, and map values to names.

    `unknown` is the catalogue key of the error for a value that is not among them.
    """

    control = "select"
    unknown = "parts.not_offered"

    def __init__(self, label: str, *, unknown: str = "", **kwargs: Any) -> None:
        super().__init__(label, **kwargs)
        self.choices: Mapping[str, str] = {}
        self.unknown = unknown or self.unknown

    def pre_validate(self, form: BaseForm) -> None:
        """Also refuse a value that is not among the choices."""
        super().pre_validate(form)
        if self.data not in self.choices:
            raise StopValidation(text(self.language, self.unknown))

    def format(self, value: Any) -> str:
        return self.choices.get(value, "")


class NameField(SelectField):
    """A select field that formats a value as itself if it is no longer offered."""

    unknown = "parts.no_longer_offered"

    def format(self, value: Any) -> str:
        return self.choices.get(value, value or "")
