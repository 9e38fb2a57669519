"""The page of a year's calendar: the nation's days, and those that the council has entered."""

from __future__ import annotations

from calendar import Calendar
from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from office.deadlines.counting import Deadlines, announced, national
from office.deadlines.editing import CALENDAR_PATH, edit
from office.deadlines.forms import DaysForm
from office.deadlines.room import compare
from office.deadlines.rules import is_weekend, stretch
from office.deadlines.tables import days
from office.kit.acts import act_key, act_once, done_by
from office.kit.forms.fields import YEARS
from office.kit.rendering import show
from office.kit.written import id_in, weekday

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form


class Special(NamedTuple):
    """A day that is more than its weekday says; `own` is the id of the council's row."""

    label: str
    works: bool
    why: str
    own: int


def front(ask: Ask) -> Response:
    today, session = hall_time(ask.now).date(), ask.site.sessions.current()
    year = _year(ask.query.get("year", ""), today)
    with ask.site.office.connect() as connection:
        deadlines, done = Deadlines(connection), done_by(connection, ask, days)
        special = dict(_national(ask.here.language, year))
        special |= dict(_own(connection, ask.here.language, year))
    return show(
        ask,
        "deadlines/calendar.html",
        year=year,
        today=today,
        months={it: Calendar().monthdatescalendar(year, it) for it in range(1, 13)},
        special=dict(sorted(special.items())),
        announced=announced(year),
        done=done,
        session=session,
        room=session and compare(deadlines.works, ask.site.at_hand().settings.days_off, today),
    )


def _year(typed: str, today: date) -> int:
    return id_in(typed) if id_in(typed) in YEARS else today.year


def _national(language: str, year: int) -> Iterator[tuple[date, Special]]:
    holidays = national(year, language)
    for day in stretch(date(year, 1, 1), date(year, 12, 31)):
        if day in holidays:
            yield day, Special(weekday(language, day, year), False, holidays[day], 0)
        elif is_weekend(day) and holidays.is_working_day(day):
            why = text(language, "deadlines.swapped")
            yield day, Special(weekday(language, day, year), True, why, 0)


def _own(connection: Connection, language: str, year: int) -> Iterator[tuple[date, Special]]:
    within = days.c.day.between(date(year, 1, 1), date(year, 12, 31))
    for it in connection.execute(select(days).where(within)):
        yield it.day, Special(weekday(language, it.day, year), it.works, it.note, it.id)


def add(ask: Ask) -> Response:
    return edit(ask, DaysForm, {}, _add, "days")


def _add(c: Change, form: Form) -> str:
    """A day that was entered before takes the new word."""
    said = form.data
    values = {"works": said["kind"] == "works", "note": said["note"]}
    for day in stretch(said["first_day"], said["last_day"] or said["first_day"]):
        if entered := c.connection.scalar(select(days.c.id).filter_by(day=day)):
            c.update(days, entered, **values)
        else:
            c.insert(days, day=day, **values)
    return f"{CALENDAR_PATH}?year={said['first_day'].year}&"


def drop(ask: Ask) -> Response:
    def delete(c: Change) -> bool:
        c.delete(days, id_in(ask.form.get("day", "")))
        return True

    act_once(ask, delete)
    return ask.go(f"{CALENDAR_PATH}?year={id_in(ask.form.get('year', ''))}&done={act_key(ask)}")
