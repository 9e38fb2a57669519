"""The field for a time of day."""

from office.kit.forms import Field, Invalid
from office.kit.tabular.cells import as_time


class HourField(Field):
    placeholder, width = "07:30", 1

    def parse(self, raw_value: str) -> str:
        if (hour := as_time(raw_value)[0]) is None:
            raise Invalid(self, "office.hour_unreadable", typed=raw_value[:40])
        return f"{hour:%H:%M}"
