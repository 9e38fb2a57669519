"""The kinds of field. Each reads text, whether it was typed or stands in a cell of a file."""

from __future__ import annotations

import re
from calendar import monthrange
from datetime import date
from difflib import get_close_matches
from typing import TYPE_CHECKING, Any

import wtforms
from wtforms.validators import StopValidation, ValidationError

from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time, machine_time
from office.kit.tables.cells import as_date, tidy, written
from office.kit.tables.times import when_in
from office.kit.tables.words import plain
from office.kit.written import number

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from wtforms.form import BaseForm

YEARS = range(1900, 2101)
DASHES = frozenset({"-", "--", "–", "—", "…", "..."})
NONE = DASHES | {"không", "không có", "ko", "chưa có", "chưa rõ", "n/a", "none"}
_WEEKDAY_OR_HOUR = re.compile(
    r"th[ứu]\s*\d|(?<!\d)\d\d?\s?(?::|giờ|h|g)(?:\d\d?|\s\d\d?(?![\d/.-]))?(?::\d\d)?", re.I
)
_SPAN = re.compile(r"\D*\d\d?\s*-\s*\d\d?\s*/", re.ASCII)  # `8-9/12` is not 8 September 2012


class Invalid(ValidationError):
    """What is wrong with a field, by its key in the catalogue, and the probable right text."""

    def __init__(self, field: Field, key: str, suggestion: str = "", **values: object) -> None:
        super().__init__(text(field.language, key, **values))
        field.suggestion = suggestion


class Field(wtforms.Field):
    """`label` is a key of the catalogue, `width` sixths of a line. A new kind overrides `parse`."""

    control = "text"  # the `inputmode` of its <input>, or "select" or "textarea"
    empty: object = ""
    longest = 200
    nothing: frozenset[str] = frozenset()  # what an office writes for "there is none"
    width = 3
    placeholder = ""
    suggestion = ""
    theirs: str | None = None  # what a colleague saved while this was being typed

    def __init__(
        self, label: str, *, required: bool = False, width: int = 0, longest: int = 0, **more: Any
    ) -> None:
        super().__init__(label, **more)
        self.language: str = more["_form"].language
        self.key, self.label.text, self.required = label, text(self.language, label), required
        self.width, self.longest = width or self.width, longest or self.longest

    def tidy(self, typed: str) -> str:
        return tidy(typed)

    def parse(self, typed: str) -> object:
        """Return the value of a tidy text that is not empty, or raise Invalid."""
        return typed

    def format(self, value: Any) -> str:
        """Return a value as people read it; `parse` understands it again."""
        return "" if value is None else str(value)

    @property
    def typed(self) -> str:
        """What stands in the control: a text that was not understood stays as it was typed."""
        return self.raw_data[0] if self.errors and self.raw_data else self.format(self.data)

    def process_data(self, value: object) -> None:
        self.data = self.empty if value is None else value

    def process_formdata(self, valuelist: list[str]) -> None:
        typed = self.tidy(valuelist[0]) if valuelist else ""
        self.process_data(self.default() if callable(self.default) else self.default)
        if len(typed) > self.longest:
            raise Invalid(self, "parts.too_long", count=len(typed), limit=self.longest)
        if typed and typed.lower() not in self.nothing:
            self.data = self.parse(typed)

    def pre_validate(self, form: BaseForm) -> None:
        """Let validators see only values that were given and understood."""
        if self.process_errors:
            raise StopValidation
        if self.data == self.empty:
            raise StopValidation(text(self.language, "parts.required") if self.required else "")


class TextField(Field):
    """One line, with letters composed and spaces single."""


class LongTextField(Field):
    control, longest, width = "textarea", 4000, 6

    def tidy(self, typed: str) -> str:
        return "\n".join(map(tidy, typed.splitlines())).strip()


class DateField(Field):
    """Day first. A browser's own date control puts the month first where it speaks English."""

    empty, placeholder, nothing = None, "dd/mm/yyyy", NONE

    def parse(self, typed: str) -> date:
        parted = re.sub(r"^(\d\d)(\d\d)(\d{4})$", r"\1/\2/\3", typed)
        parted = re.sub(r"^(\d\d?)[ ,](\d\d?)[ ,](\d+)$", r"\1/\2/\3", parted)
        bare = _WEEKDAY_OR_HOUR.sub(" ", parted)
        numbers = [int(it) for it in re.findall(r"[0-9]+", bare)]
        if len(numbers) > 3 or _SPAN.match(bare):
            raise Invalid(self, "parts.one_day", _first_day(parted, numbers))
        day = as_date(parted)[0]
        if day and day.year in YEARS:
            return day
        if len(numbers) == 2 and (likely := _first_day(parted, numbers)):
            raise Invalid(self, "parts.year_missing", likely)
        raise self._mistake(numbers)

    def _mistake(self, numbers: list[int]) -> Invalid:
        if len(numbers) == 3 and (numbers[2] in YEARS or numbers[2] < 100):
            day, month, year = numbers
            year += 2000 if year < 100 else 0
            if 0 < month <= 12 and day > (last := monthrange(year, month)[1]):
                likely = written(date(year, month, last))
                return Invalid(self, "parts.month_shorter", likely, month=month, days=last)
            if month > 12 and (turned := as_date(f"{month}/{day}/{year}")[0]):
                return Invalid(self, "parts.day_first", written(turned))
        return Invalid(self, "parts.date_unreadable")

    def format(self, value: Any) -> str:
        return written(value)


def _first_day(typed: str, numbers: list[int]) -> str:
    """Return the first day that a text names; without a year, the one nearest to today."""
    _, month, year = when_in(typed).day or (0, numbers[1], 0)
    today = hall_time(machine_time()).date()
    named = year or next((it for it in numbers if it in YEARS), 0)
    years = [named] if named else range(today.year - 1, today.year + 2)
    days = filter(None, (as_date(f"{numbers[0]}/{month}/{it}")[0] for it in years))
    return written(min(days, key=lambda day: abs(day - today), default=None))


class NumberField(Field):
    """A count or a sum in đồng, with its thousands marked in any usual way. `1,5` is refused."""

    control, empty, nothing = "numeric", None, NONE
    _WHOLE = re.compile(
        r"([0-9]{1,3}([., ])[0-9]{3}(?:\2[0-9]{3}){,3}|[0-9]{1,15}) ?(?:đồng|vn[đd]|[đ₫])?"
    )

    def parse(self, typed: str) -> int:
        if whole := self._WHOLE.fullmatch(typed.lower()):
            return int(re.sub(r"\D", "", whole[1]))
        raise Invalid(self, "parts.number_unreadable")

    def format(self, value: Any) -> str:
        return "" if value is None else number(self.language, value)


class PhoneField(Field):
    """Kept as figures: `0912345678`, and `+33123456789` for a number abroad."""

    control, nothing = "tel", NONE

    def parse(self, typed: str) -> str:
        if figures := phone_number(typed):
            return figures
        first = re.split(r"[/;,]| - ", typed.upper().replace("O", "0"))[0]
        raise Invalid(self, "parts.phone_unreadable", phone_number(first))


class DialField(TextField):
    """A hotline may be as short as 1022, which no telephone number is."""

    control = "tel"

    def parse(self, typed: str) -> str:
        if not re.fullmatch(r"\+?[0-9]{3,15}", figures := re.sub(r"[ .()-]", "", typed)):
            raise Invalid(self, "parts.no_dial")
        return figures


def phone_number(typed: str) -> str:
    """Return a phone number as it is kept, or nothing if this is none."""
    figures = re.sub(r"^00", "+", re.sub(r"[\s.()'–-]", "", typed))
    # A spreadsheet drops the leading zero.
    if home := re.fullmatch(r"(?:\+?84)?0?([35789][0-9]{8}|2[0-9]{9})", figures):
        return f"0{home[1]}"
    return figures if re.fullmatch(r"\+(?!84)[0-9]{7,15}|0(?:80|69)[0-9]{5,7}", figures) else ""


def email_address(typed: str) -> str:
    """Return an e-mail address as it is kept, or nothing if this is none."""
    return typed.lower() if _ADDRESS.fullmatch(typed.lower()) else ""


_ADDRESS = re.compile(r"[a-z0-9_.+'-]+@[a-z0-9-]+(\.[a-z0-9-]+)+")


class EmailField(Field):
    control, nothing = "email", NONE

    def parse(self, typed: str) -> str:
        if address := email_address(typed):
            return address
        likely = email_address(typed.replace(" ", "").replace(",", ".").strip(".;<>"))
        raise Invalid(self, "parts.email_unreadable", likely)


class ChoiceField(Field):
    """`choices` gives each value's key in the catalogue; a file may hold the words instead.

    `also` gives a value's other words in files, such as `x` for yes.
    """

    control, nothing = "select", DASHES

    def __init__(
        self,
        label: str,
        choices: Mapping[str, str],
        also: Mapping[str, Sequence[str]] | None = None,
        **more: Any,
    ) -> None:
        super().__init__(label, **more)
        self.choices, self.also = choices, also or {}

    def parse(self, typed: str) -> str:
        if typed in self.choices:
            return typed
        known = {plain(text(its, key)): it for it, key in self.choices.items() for its in LANGUAGES}
        others = {plain(word): it for it, words in self.also.items() for word in words}
        if found := (others | known).get(plain(typed)):
            return found
        close = get_close_matches(plain(typed), known, 1)
        likely = self.format(known[close[0]]) if close else ""
        offered = "; ".join(map(self.format, self.choices))
        raise Invalid(self, "parts.choice_unknown", likely, choices=offered)

    def format(self, value: Any) -> str:
        key = self.choices.get(value)
        return text(self.language, key) if key else super().format(value)
