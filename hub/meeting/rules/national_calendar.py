"""Viet Nam's public holidays, and the days that the government has swapped."""

from datetime import date, timedelta
from functools import lru_cache
from typing import TYPE_CHECKING

from hub.meeting.rules.time_limits import NEW_HOLIDAY

if TYPE_CHECKING:
    from holidays import HolidayBase


def is_working_day(day: date) -> bool:
    """Return whether the national calendar makes a day a working day."""
    return packaged_holidays(day.year).is_working_day(day) and day not in added_holidays(day.year)


@lru_cache(maxsize=64)
def packaged_holidays(year: int, language: str = "vi") -> HolidayBase:
    """Return a year's holidays as the `holidays` package has them."""
    import holidays  # slow to load, and most sittings never count a deadline

    names = "vi" if language == "vi" else "en_US"
    return holidays.country_holidays("VN", years=year, expand=False, language=names)


def added_holidays(year: int) -> list[date]:
    """Return the new holiday if the package lacks it, and then its day in lieu if it has one."""
    day = NEW_HOLIDAY.replace(year=year)
    if day < NEW_HOLIDAY or day in packaged_holidays(year):
        return []
    return [day, day + timedelta(days=7 - day.weekday())] if day.weekday() >= 5 else [day]
