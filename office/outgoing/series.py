"""Yearly series of numbers. The next one follows from the register, so none is skipped."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import func, select

from office.outgoing.tables import outgoing

if TYPE_CHECKING:
    from sqlalchemy import Connection

MINUTES, RESOLUTION, NORMATIVE, NOTICE = "minutes", "resolution", "normative", "notice"
NOTATIONS = {
    NORMATIVE: "{number:02}/{year}/NQ-HĐND",
    RESOLUTION: "{number:02}/NQ-HĐND",
    MINUTES: "{number:02}/BB-HĐND",
    NOTICE: "{number:02}/TB-HĐND",
}


class Allotment(Struct, frozen=True):
    """A number that is free just now. It is taken only when `issue` commits."""

    series: str
    number: int
    day: date

    @property
    def notation(self) -> str:
        return NOTATIONS[self.series].format(number=self.number, year=self.day.year)


def next_number(connection: Connection, series: str, day: date) -> Allotment:
    last = select(func.max(outgoing.c.number)).filter_by(series=series, year=day.year)
    return Allotment(series, (connection.scalar(last) or 0) + 1, day)
