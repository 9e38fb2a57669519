"""A council without days off, for tests that count the days between reminders."""

from datetime import date, timedelta

from db.engine import write
from office.council.deadlines.calculator import national
from office.council.deadlines.tables import days


def work_every_day(office, first: date, count: int = 450) -> None:
    period = (first + timedelta(days=offset) for offset in range(count))
    off = [day for day in period if not national(day.year).is_working_day(day)]
    with write(office) as connection:
        connection.execute(days.insert(), [{"day": day, "works": True, "note": ""} for day in off])
