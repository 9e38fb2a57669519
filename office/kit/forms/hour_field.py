"""The field for a time of day."""

from contextlib import suppress
from datetime import time

from hub.errors import UserError
from office.kit.formats import to_iso_datetime
from office.kit.forms import Field, Invalid
from office.kit.tabular.cells import as_time
from office.kit.tabular.times import NOON, extract_times


class HourField(Field):
    """A time of day, stored as `14:00`. It also accepts `14`, `14h` and `2 giờ chiều`."""

    placeholder, width = "07:30", 1

    def parse(self, raw_value: str) -> str:
        hour = _read_alone(raw_value) or _read_among_words(raw_value)
        if hour is None:
            raise Invalid(self, "office.hour_unreadable", typed=raw_value[:40])
        return f"{hour:%H:%M}"


def _read_alone(raw_value: str) -> time | None:
    with suppress(UserError):
        return time.fromisoformat(to_iso_datetime("2000-01-01", raw_value)[-5:])
    return as_time(raw_value)[0]


def _read_among_words(raw_value: str) -> time | None:
    """Return a text's first hour, after noon if the text says `chiều` or `tối`."""
    when = extract_times(f"{raw_value}h" if raw_value.isdecimal() else raw_value)
    if not when.hours:
        return None
    first = when.hours[0]
    is_later = when.part in ("chiều", "tối") and first.hour < NOON
    return first.replace(hour=first.hour + NOON) if is_later else first
