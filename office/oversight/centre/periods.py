"""The period that is counted, and the scope: a commune, a body or the whole province."""

import re
from datetime import date, timedelta
from typing import NamedTuple, Self

from hub.catalogue import text
from hub.errors import UserError
from office.kit.formats import parse_id

MONTH, QUARTER, YEAR = 1, 3, 12
_PERIOD = re.compile(r"(20[0-9]{2})(?:-(0[1-9]|1[0-2])|-Q([1-4]))?")


class Period(NamedTuple):
    """A month, a quarter or a year, written `2026-11`, `2026-Q4` or `2026`."""

    year: int
    month: int  # its first
    months: int = MONTH

    @classmethod
    def around(cls, day: date, months: int = MONTH) -> Self:
        return cls(day.year, (day.month - 1) // months * months + 1, months)

    @property
    def kind(self) -> str:
        return {MONTH: "month", QUARTER: "quarter", YEAR: "year"}[self.months]

    @property
    def quarter(self) -> int:
        return (self.month + 2) // QUARTER

    @property
    def days(self) -> tuple[date, date]:
        after = self.moved(1)
        return date(self.year, self.month, 1), date(after.year, after.month, 1) - timedelta(days=1)

    @property
    def before(self) -> Self:
        return self.moved(-1)

    @property
    def year_before(self) -> Self:
        return self._replace(year=self.year - 1)

    def is_over(self, today: date) -> bool:
        return self.days[1] < today

    def moved(self, periods: int) -> Self:
        """Return the period that lies so many periods later, or earlier if negative."""
        year, month = divmod(self.year * YEAR + self.month - 1 + periods * self.months, YEAR)
        return self._replace(year=year, month=month + 1)

    def named(self, language: str) -> str:
        """Return `tháng 11/2026`, as it stands within a sentence."""
        return text(language, f"centre.period_{self.kind}", quarter=self.quarter, **self._asdict())

    def __str__(self) -> str:
        ends = {MONTH: f"-{self.month:02}", QUARTER: f"-Q{self.quarter}", YEAR: ""}
        return f"{self.year}{ends[self.months]}"


class Scope(NamedTuple):
    """A commune or a body, written `commune:12` or `body:Sở Xây dựng`. Empty is the province."""

    commune: int = 0
    body: str = ""

    def __str__(self) -> str:
        return f"commune:{self.commune}" if self.commune else self.body and f"body:{self.body}"


PROVINCE = Scope()


def parse_period(raw_value: str, today: date) -> Period:
    """Parse a period, or refuse it. Empty text means this month."""
    if not raw_value:
        return Period.around(today)
    if (match := _PERIOD.fullmatch(raw_value)) is None:
        raise UserError("centre.no_period")
    if match[3]:
        return Period(int(match[1]), int(match[3]) * QUARTER - 2, QUARTER)
    return Period(int(match[1]), int(match[2] or 1), MONTH if match[2] else YEAR)


def parse_scope(raw_value: str) -> Scope:
    kind, _, name = raw_value.partition(":")
    scope = Scope(commune=parse_id(name)) if kind == "commune" else Scope(body=name)
    if str(scope) != raw_value or "\0" in raw_value:
        raise UserError("centre.no_scope")
    return scope
