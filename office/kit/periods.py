"""The days that a filter's `from` and `to` ask for. The macro `day_range` draws the fields."""

from collections.abc import Mapping
from datetime import date, datetime, time
from typing import Self

from msgspec import Struct
from sqlalchemy import ColumnElement

from hub.auth.service import DAY
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.formats import to_iso_date


class Period(Struct, frozen=True):
    """A range of days. Both are included, and None leaves that end open."""

    first: date | None = None
    last: date | None = None

    @classmethod
    def parse(cls, query: Mapping[str, str]) -> Self:
        """Read `from` and `to` of a query. Raise `UserError` for a day that can't be read."""
        days = (to_iso_date(query.get(name, "")) for name in ("from", "to"))
        return cls(*(date.fromisoformat(day) if day else None for day in days))

    def conditions(self, at: ColumnElement[int]) -> list[ColumnElement[bool]]:
        """Return the conditions on a column of timestamps."""
        since = [at >= _midnight(self.first)] if self.first else []
        return since + ([at < _midnight(self.last) + DAY] if self.last else [])


def _midnight(day: date) -> int:
    return int(datetime.combine(day, time(), HALL_ZONE).timestamp()) * SECOND
