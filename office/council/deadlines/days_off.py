"""The note beside a deadline that falls on a day off."""

from datetime import date

from sqlalchemy import Engine

from hub.catalogue import text
from office.council.deadlines.calculator import (
    Deadlines,
    has_announced_swaps,
    load_deadlines,
    national,
)
from office.council.deadlines.rules import DAY, is_weekend, last_day, last_day_before, stretch
from office.kit.tabular.cells import format_value


def day_off_note(office: Engine, language: str, day: date) -> str:
    """Return the note, or nothing for a working day. The deadline itself is never moved."""
    with office.connect() as connection:
        deadlines = load_deadlines(connection)
    works = deadlines.works
    if works(day):
        unsure = _may_join_tet(deadlines, day)
        return text(language, "deadlines.near_tet", day=format_value(day)) if unsure else ""
    other = f"dates.weekday_{day.isoweekday()}" if is_weekend(day) else "deadlines.own_day_off"
    return text(
        language,
        "deadlines.on_day_off",
        day=format_value(day),
        name=national(day.year, language).get(day) or text(language, other),
        before=format_value(last_day_before(day, 1, working=True, works=works)),
        after=format_value(last_day(day, 1, working=True, works=works)),
    )


def _may_join_tet(deadlines: Deadlines, day: date) -> bool:
    """Return whether a day next to Tết may yet become a day off. The government decides yearly."""
    if has_announced_swaps(day.year) or any(
        map(deadlines.is_entered, stretch(day - 14 * DAY, day + 14 * DAY))
    ):
        return False
    names = (
        national(day.year).get(element, "") for element in stretch(day - 2 * DAY, day + 2 * DAY)
    )
    return any("Tết" in name and "Dương lịch" not in name for name in names)
