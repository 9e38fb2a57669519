"""Gives every item of a programme its day and sitting, wherever the file says them.

A part, or half-day, is one of `PARTS`: morning, afternoon or evening.
"""

import dataclasses
import re
from datetime import date, time, timedelta

from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import abbreviate_value, as_date, format_value
from office.kit.tabular.findings import literal_choice
from office.kit.tabular.rows import Row
from office.kit.tabular.times import LUNAR_DAY, ExtractedTimes, extract_times
from office.kit.tabular.words import canonical_words, parse_numeral, search_words, split_marker
from office.sessions.session.reading.hours import on_twelve_hours, read_hours
from office.sessions.session.reading.outline import DAY_NUMBER, tells_time
from office.sessions.session.reading.titles import dates_paper, days_in

PARTS = ("sáng", "chiều", "tối")
_BEFORE_DAY = re.compile(r"^.*, (?=sáng|chiều)|^chương trình( làm việc)?\W*", re.I)
_BEGIN = (time(0), time(12, 30), time(18, 30))


@dataclasses.dataclass
class Timetable:
    """Reads down a programme. A day, half-day or sitting holds until another is named."""

    first: date | None
    year: int
    listed: bool  # a table of sittings says the days
    day: date | None = None
    part: str = ""
    name: str = ""
    sheet: str = ""
    start: time | None = None  # a heading's hour, for the first item below it
    closes: dict[tuple[date | None, str], time] = dataclasses.field(default_factory=dict)
    last: Row | None = None
    above: tuple[date | None, str] = (None, "")  # the previous item's day and half-day
    dated: bool = False  # a day was named since that item

    def read(self, block: Block) -> None:
        if not block.rows:
            return
        name = re.sub(r"^(?:CT\W*)?(?=\d\d?[._-]\d)", "ngày ", block.sheet.name)
        for line in [name] * (block.sheet.id != self.sheet) + block.caption:
            self.sheet = block.sheet.id
            line = line if tells_time(line) else _BEFORE_DAY.sub("", line, count=1)
            if tells_time(line) and len(days_in(line)) < 2 and not dates_paper(line):
                self._announce(line, block.rows[0])
        self.part = self.part or ("chiều" if on_twelve_hours(block.rows) else "")
        for row in block.rows:
            if row.why == "day":
                self._announce(" ".join([*row.texts, row.written("time")]), row)
            elif not row.why:
                self._place(row)
            elif row.why in ("heading", "pause", "hidden", "struck", "by_hand"):
                self._read_skipped_row(row)

    def _announce(self, line: str, row: Row) -> None:
        when = extract_times(line)
        if not when.day and (day := _implied(line, self.first, self.day)):
            self._set_day(day)
        self._apply_time(when, row, "")
        self.start = when.hours[0] if when.hours else self.start
        if self.day and when.part and len(when.hours) == 2 and when.hours[0] < when.hours[1]:
            self.closes[self.day, when.part] = when.hours[1]

    def _read_skipped_row(self, row: Row) -> None:
        """Take the day and hour from a row that is left out, since the rows below rely on them."""
        if row.across or (row.why == "heading" and not row.has("time")):
            when = extract_times(" ".join(row.texts))
            if when.day and (when.part or re.search(r"(?i)[(:–-] ?ngày", " ".join(row.texts))):
                self._apply_time(when, row, "")
        if not row.across:
            self._read_cells(row)
        hours = extract_times(f"{row.written('time')} {row.written('start')}").hours
        if hours and row.why == "heading" and row.key:
            self.start = hours[0]
        elif hours and row.why == "pause" and self.last and part_at(hours[0]) == self.above[1]:
            self.last.fill("closes", hours[0])

    def _set_day(self, day: date) -> None:
        """Make a day the current one. Moving on from another day resets half-day and sitting."""
        if day != self.day:
            self.part, self.name = self.part if self.day is None else "", ""
        self.day, self.dated = day, True

    def _apply_time(self, when: ExtractedTimes, row: Row, field: str) -> None:
        """Take over a parsed day and half-day. Report a lunar or impossible date."""
        if when.day == LUNAR_DAY:
            if "date" not in row.corrected:
                text = row.written(field) or " ".join(row.texts)
                row.report("office.import.date_lunar", field, value=abbreviate_value(text))
        elif when.day and (day := self._day_of(when, row, field)):
            self._set_day(day)
        elif when.day and "date" not in row.corrected:
            value = "/".join(str(element) for element in when.day if element)
            row.report("office.import.date_unreadable", field, value=value)
        if when.part and when.part != self.part:
            self.start = None if self.part else self.start
            self.part, self.name = when.part, ""

    def _day_of(self, when: ExtractedTimes, row: Row, field: str) -> date | None:
        """Return a parsed date with its year. The clerk is asked if no year is known yet."""
        if not self.year and when.day and not when.day[2]:
            years = (str(date.today().year + ahead) for ahead in (0, 1, -1))
            self.year = int(
                row.put_question("year", field, tuple(literal_choice(year, year) for year in years))
            )
        day = when.on(self.year)
        if day and self.day and (day.month, self.day.month) == (1, 12):
            day = when.on(self.day.year + 1)
        self.year = day.year if day else self.year
        return day

    def _read_cells(self, row: Row) -> None:
        stated = as_date(row.value("date"))[0]
        if stated:
            self._set_day(stated)
        for field in ("date", "sitting", "time", "start"):
            when = extract_times(row.written(field))
            self._apply_time(ExtractedTimes(part=when.part) if stated else when, row, field)
            if not stated and not when.day and _implied(row.written(field), self.first, self.day):
                self._announce(row.written(field), row)
        name = row.written("sitting")
        if name and (self.listed or not tells_time(name) or extract_times(name).part):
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
        text = row.written("date")
        if (
            self.day
            and not as_date(row.value("date"))[0]
            and (not text or tells_time(text) or _implied(text, self.first, self.day))
        ):
            row.put("date", self.day)
        half = f"{self.part or 'ngày'} {self.day:%d/%m}" if self.day else self.part
        row.put("sitting", self.name or half.capitalize())
        self._make_last(row)

    def _make_last(self, row: Row) -> None:
        """Make a row the last item so far, which alone carries the half-day's closing hour.

        A break before this row did not close the half-day after all.
        """
        if self.last and self.above == (self.day, self.part):
            self.last.put("closes", None)
        self.above, self.dated, self.last = (self.day, self.part), False, row
        row.fill("closes", self.closes.get(self.above))

    def _follow(self, start: time) -> None:
        part = part_at(start)
        if part != self.part:
            self.name = "" if extract_times(self.name).part else self.name
            self.part = part

    def _settle_day(self, row: Row) -> None:
        """Default to the first day. If the half-day goes back, ask whether a new day has begun."""
        self.day = self.day or self.first
        day, part = self.above
        earlier = part and self.part and PARTS.index(self.part) < PARTS.index(part)
        if day and day.year < date.max.year and earlier and not self.dated:
            days = {format_value(element): element for element in (day + timedelta(1), day)}
            self.day = days[
                row.put_question(
                    "next_day", "title", tuple(literal_choice(value, value) for value in days)
                )
            ]


def _implied(text: str, first: date | None, now: date | None) -> date | None:
    """Return the day that `Ngày thứ hai`, `Ngày 11` or `Sáng thứ Sáu` means in this session."""
    if first is None or max(first, now or first).year == date.max.year:
        return None
    words = canonical_words(split_marker(text)[1])
    week = [(now or first) + timedelta(ahead) for ahead in range(7)]
    of_month = (
        search_words(r"^(?:(?:sáng|chiều) )?(?:ngày )?(\d\d?)$", words)
        if not words.isdigit()
        else None
    )
    if day := next(
        (element for element in week if of_month and element.day == int(of_month[1])), None
    ):
        return day
    if counted := search_words(DAY_NUMBER, words):
        return first + timedelta(min(parse_numeral(words[counted.end() :]) or 1, 31) - 1)
    match = search_words("^((buổi )?(sáng|chiều) )?thứ", words)
    return next(
        (
            element
            for element in week
            if match and element.weekday() + 2 == parse_numeral(words[match.end() :])
        ),
        None,
    )


def part_at(hour: time) -> str:
    return PARTS[sum(hour >= begin for begin in _BEGIN) - 1]


def ask_swapped(rows: list[Row], first: date | None, last: date | None) -> None:
    """Ask about dates that fit the session only with day and month swapped, as Excel does."""
    answers: dict[date, str] = {}
    for row in rows:
        day = as_date(row.value("date"))[0]
        if not (day and first and last) or day.day > 12 or first <= day <= last:
            continue
        days = {
            format_value(element): element for element in (date(day.year, day.day, day.month), day)
        }
        if first <= next(iter(days.values())) <= last:
            if day not in answers:
                answers[day] = row.put_question(
                    "swapped", "date", tuple(literal_choice(value, value) for value in days)
                )
            row.put("date", days[answers[day]])
