"""Gives every item of a programme its day and sitting, wherever the file says them."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date, time, timedelta
from typing import TYPE_CHECKING

from office.session_import.hours import read_hours
from office.session_import.outline import DAY_NUMBER, tells_time
from office.session_import.titles import days_in
from office.tables.cells import as_date, written
from office.tables.findings import quoted
from office.tables.times import When, when_in
from office.tables.words import numeral, says, split_marker, spoken

if TYPE_CHECKING:
    from office.tables.blocks import Block
    from office.tables.rows import Row

PARTS = ("sáng", "chiều", "tối")
_BEGIN = (time(0), time(12, 30), time(18, 30))


@dataclass
class Timetable:
    """Walks down a programme; what was said last holds until something else is said."""

    first: date | None
    year: int
    listed: bool  # a table of sittings says the days
    day: date | None = None
    part: str = ""
    name: str = ""
    start: time | None = None  # a heading's hour, for the first item below it
    above: tuple[date | None, str] = (None, "")  # the previous item's day and half-day
    dated: bool = False  # a day was named since that item

    def read(self, block: Block) -> None:
        if not block.rows:
            return
        name = re.sub(r"^(?:CT\W*)?(?=\d\d?[._-]\d)", "ngày ", block.sheet.name)
        opens = block.caption == block.sheet.lines(
            [it for it in block.sheet.rows if it < block.top]
        )
        for line in ([name] if opens else []) + block.caption:
            line = re.sub(r"(?i)^chương trình( làm việc)?\W*", "", line)
            if tells_time(line) and len(days_in(line)) < 2:
                self._announce(line, block.rows[0])
        for row in block.rows:
            if row.why == "day":
                self._announce(" ".join([*row.texts, row.written("time")]), row)
            elif not row.why:
                self._place(row)
            elif row.why in ("heading", "pause", "hidden", "struck", "by_hand"):
                self._pass(row)

    def _announce(self, line: str, row: Row) -> None:
        when, words = when_in(line), spoken(split_marker(line)[1])
        counted = says(DAY_NUMBER, words)
        if counted and self.first and not when.day:
            self._turn(self.first + timedelta((numeral(words[counted.end() :]) or 1) - 1))
        self._hear(when, row, "")
        self.start = when.hours[0] if when.hours else self.start

    def _pass(self, row: Row) -> None:
        """Take the day from a row that is left out: those below rely on it."""
        if row.across or (row.why == "heading" and not row.has("time")):
            when = when_in(" ".join(row.texts))
            if when.day and (when.part or re.search(r"(?i)[(:–-] ?ngày", " ".join(row.texts))):
                self._hear(when, row, "")
        if not row.across:
            self._read_cells(row)
        if row.why == "heading" and row.key:
            hours = when_in(f"{row.written('time')} {row.written('start')}").hours
            self.start = hours[0] if hours else self.start

    def _turn(self, day: date) -> None:
        if day != self.day:
            self.part, self.name = self.part if self.day is None else "", ""
        self.day, self.dated = day, True

    def _hear(self, when: When, row: Row, field: str) -> None:
        if when.day and (day := self._day_of(when, row, field)):
            self._turn(day)
        elif when.day and "date" not in row.corrected:
            value = "/".join(str(it) for it in when.day if it)
            row.report("office.import.date_unreadable", field, value=value)
        if when.part and when.part != self.part:
            self.start = None if self.part else self.start
            self.part, self.name = when.part, ""

    def _day_of(self, when: When, row: Row, field: str) -> date | None:
        if not self.year and when.day and not when.day[2]:
            years = (str(date.today().year + ahead) for ahead in (0, 1, -1))
            self.year = int(row.ask("year", field, tuple(quoted(it, it) for it in years)))
        day = when.on(self.year)
        if day and self.day and (day.month, self.day.month) == (1, 12):
            day = when.on(self.day.year + 1)
        self.year = day.year if day else self.year
        return day

    def _read_cells(self, row: Row) -> None:
        stated = as_date(row.value("date"))[0]
        if stated:
            self._turn(stated)
        for field in ("date", "sitting", "time", "start"):
            when = when_in(row.written(field))
            self._hear(When(part=when.part) if stated else when, row, field)
            if not stated and not when.day and says(DAY_NUMBER, row.written(field)):
                self._announce(row.written(field), row)
        name = row.written("sitting")
        if name and (self.listed or not tells_time(name) or when_in(name).part):
            self.name = name

    def _place(self, row: Row) -> None:
        self._read_cells(row)
        start = read_hours(row, self.start, self.part)
        self.start = None
        if self.listed:
            row.fill("sitting", self.name)
            return
        if start and not row.has("sitting"):
            self._follow(start)
        self.part = self.part or (part_at(start) if start else "")
        self._settle_day(row)
        said = row.written("date")
        if self.day and not as_date(row.value("date"))[0] and (not said or tells_time(said)):
            row.put("date", self.day)
        half = f"{self.part or 'ngày'} {self.day:%d/%m}" if self.day else self.part
        row.put("sitting", self.name or half.capitalize())
        self.above, self.dated = (self.day, self.part), False

    def _follow(self, start: time) -> None:
        """Begin another sitting where the hours have left the half-day."""
        part = part_at(start)
        if part != self.part:
            self.name = "" if when_in(self.name).part else self.name
            self.part = part

    def _settle_day(self, row: Row) -> None:
        self.day = self.day or self.first
        day, part = self.above
        earlier = part and self.part and PARTS.index(self.part) < PARTS.index(part)
        if day and day.year < date.max.year and earlier and not self.dated:
            days = {written(it): it for it in (day + timedelta(1), day)}
            self.day = days[row.ask("next_day", "title", tuple(quoted(it, it) for it in days))]


def part_at(hour: time) -> str:
    return PARTS[sum(hour >= begin for begin in _BEGIN) - 1]


def ask_swapped(rows: list[Row], first: date | None, last: date | None) -> None:
    """Ask of days outside the session that fit it with day and month swapped, as Excel does."""
    answers: dict[date, str] = {}
    for row in rows:
        day = as_date(row.value("date"))[0]
        if not (day and first and last) or day.day > 12 or first <= day <= last:
            continue
        days = {written(it): it for it in (date(day.year, day.day, day.month), day)}
        if first <= next(iter(days.values())) <= last:
            if day not in answers:
                answers[day] = row.ask("swapped", "date", tuple(quoted(it, it) for it in days))
            row.put("date", days[answers[day]])
