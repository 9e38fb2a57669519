"""Reads when items begin and how long they take, and puts them in order by it.

`part` is the part of the day: "sáng" (morning), "chiều" (afternoon) or "tối" (evening). A run is an
item with a stated hour or length, and the items below it that have neither.
"""

import re
from datetime import date, time
from itertools import groupby, pairwise

from office.kit.tabular.cells import as_date, as_minutes, as_time, format_value
from office.kit.tabular.findings import choices
from office.kit.tabular.rows import Row
from office.kit.tabular.times import NOON, extract_times, minutes_between
from office.kit.tabular.words import search_words

DAWN = time(6)  # no council sits before it: `1h30` is a length, or half past one


def read_hours(row: Row, announced: time | None, part: str) -> time | None:
    """Fill `start` and `minutes` from wherever the row has them, and return the start or None.

    `announced` is the hour from a heading above, which is used if the row has none.
    """
    _sort_cells(row, part)
    hours = _hours(row, "start") or _hours(row, "time") or _hours(row, "date")
    hours = [_as_24_hours(entry, part) for entry in hours + (_hours(row, "end") if hours else [])]
    _report_unread(row)
    if len(hours) > 1 and hours[1] < hours[0] and not row.has("minutes"):
        row.report("office.import.ends_before_start", "time" if row.has("time") else "start")
    elif len(hours) > 1:
        row.fill("minutes", minutes_between(hours[0], hours[1]))
    for field in ("time", "start"):
        row.fill("minutes", extract_times(row.written(field)).minutes)
    start = hours[0] if hours else announced
    if start or not re.search(r"\d", row.written("start")):
        row.put("start", start)
    return start


def _sort_cells(row: Row, part: str) -> None:
    for field in ("time", "minutes"):
        if half := re.fullmatch(r"([0-5])[.,]5 ?(giờ|tiếng|h)", row.written(field)):
            row.put(field, int(half[1]) * 60 + 30)
    if len(_hours(row, "minutes")) > 1:
        row.fill("time", row.value("minutes"))
        row.put("minutes", None)
    if _is_length(row, part):
        row.fill("minutes", row.value("time"))
        row.put("time", None)
    if as_minutes(row.value("minutes"))[1] and (
        length := extract_times(row.written("minutes")).minutes
    ):
        row.put("minutes", length)


def _hours(row: Row, field: str) -> list[time]:
    """Return the times of day in a cell, which may be a spreadsheet's number or bare digits."""
    value = row.value(field)
    if isinstance(value, float) and field != "date":
        value = as_time(value)[0] if value < 1 else f"{value:.2f}"  # 7.30 is kept as 7.3
    elif field in ("start", "end") and re.fullmatch("[0-9]{1,4}", bare := format_value(value)):
        value = f"{bare}h" if len(bare) < 3 else f"{bare[:-2]}h{bare[-2:]}"
    return list(extract_times(format_value(value)).hours)


def _is_length(row: Row, part: str) -> bool:
    if as_minutes(row.value("time"))[0] is None:
        return False
    hours = _hours(row, "time")
    afternoon = (
        part == "chiều"
        and not row.has("start")
        and not search_words("giờ|tiếng", row.written("time"))
    )
    return not hours or hours[0].hour == 0 or (hours[0] < DAWN and not afternoon)


def on_twelve_hours(rows: list[Row]) -> bool:
    """Return whether times like `1h30`, `2h`, `3h15` rise by row, and so are afternoon hours."""
    hours = [results[0] for row in rows if (results := _hours(row, "time"))]
    return len(hours) > 2 and hours == sorted(set(hours)) and time(1) <= hours[0] < DAWN


def _as_24_hours(hour: time, part: str) -> time:
    """Return an hour before dawn, or a morning hour in an evening sitting, twelve hours later."""
    late = 0 < hour.hour < DAWN.hour or (part == "tối" and hour.hour < NOON)
    return hour.replace(hour=hour.hour + NOON) if late else hour


def _report_unread(row: Row) -> None:
    for field in ("time", "start", "end"):
        text = row.written(field)
        when = extract_times(text)
        if re.search(r"\d", text) and not (_hours(row, field) or when.day or when.minutes):
            row.report("office.import.time_unreadable", field, value=text[:60])


def _start(row: Row) -> time | None:
    return as_time(row.value("start"))[0]


def share_minutes(rows: list[Row], parents: dict[Row, Row]) -> None:
    """Give a length to items without one.

    They share equally the time until the next stated hour, or the length in their merged cell.
    """
    headings = set(parents.values())
    for _, sitting in groupby(
        rows, lambda entry: (entry.written("date"), entry.written("sitting"))
    ):
        runs: list[list[Row]] = []
        for row in sitting:
            if not runs or _start(row) or row.has("minutes"):
                runs.append([])
            runs[-1].append(row)
        for run, following in zip(runs, [*runs[1:], None], strict=True):
            _share(run, _start(following[0]) if following else run[-1].clock("closes"), headings)


def _share(run: list[Row], until: time | None, headings: set[Row]) -> None:
    """Divide a run's length, or the time from its start to `until`, among its items."""
    start, total = _start(run[0]), as_minutes(run[0].value("minutes"))[0]
    if run[0].has("minutes"):
        run = run[:1] + [row for row in run[1:] if _is_merged(row) or run[0] in headings]
    elif start and until and start < until:
        total = minutes_between(start, until)
    if total and (len(run) > 1 or not run[0].has("minutes")):
        run[0].put("minutes", 0)
        run = [row for row in run if row not in headings] or run
        each, more = divmod(total, len(run))
        for at, row in enumerate(run):
            row.put("minutes", each + (at < more))


def _is_merged(row: Row) -> bool:
    return any(
        row.fields[value].merged for value in ("time", "start", "minutes") if value in row.fields
    )


def in_order(rows: list[Row]) -> list[Row]:
    """Return the rows in the order of the agenda.

    If their hours or numbers suggest another order than the file's, the clerk is asked. Until they
    answer, the hours prevail over the file's order, and that over the numbers.
    """
    timed = _by_hours(rows)
    labels = [row.written("order") for row in rows]
    counted = len(set(labels)) == len(rows) and all(
        re.fullmatch("[0-9]{1,6}", label) for label in labels
    )
    numbered = sorted(rows, key=lambda row: int(row.written("order"))) if counted else rows
    if timed == numbered:
        return timed
    if timed == rows and any(map(_start, rows)):
        return rows
    other, offered = (
        (timed, ("hours", "rows")) if timed != rows else (numbered, ("rows", "numbers"))
    )
    odd = next(below for above, below in pairwise(rows) if other.index(below) < other.index(above))
    return rows if odd.put_question("order", "title", choices(*offered)) == "rows" else other


def _by_hours(rows: list[Row]) -> list[Row]:
    """Sort by day and hour; a row without an hour stays behind the one above it."""
    keys: dict[Row, tuple[date, time]] = {}
    above = date.min, time()
    for row in rows:
        day = as_date(row.value("date"))[0]
        if day is None:
            return rows
        keys[row] = above = day, _start(row) or (above[1] if day == above[0] else time())
    return sorted(rows, key=lambda row: keys[row])
