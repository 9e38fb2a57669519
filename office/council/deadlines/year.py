"""A year's calendar: the nation's days, and those that the council has entered."""

from calendar import Calendar
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import Deadlines, has_announced_swaps, national
from office.council.deadlines.edit_views import LIMITS_PATH, edit
from office.council.deadlines.forms import DaysForm
from office.council.deadlines.room import compare
from office.council.deadlines.rules import is_weekend, stretch
from office.council.deadlines.tables import days
from office.kit.acts import get_action_summary, run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.formats import format_weekday, parse_id
from office.kit.forms import Form
from office.kit.forms.fields import YEARS


class SpecialDay(NamedTuple):
    """A holiday or a swapped day. `own` is the id of the council's row for it, or 0."""

    label: str
    works: bool
    why: str
    own: int


def calendar_context(request: PageRequest, deadlines: Deadlines) -> dict[str, object]:
    """Return the template values of the requested year's calendar.

    `room` compares it with the days off that the council's session has in its own settings.
    """
    today, session = request.today, request.site.sessions.schedule().council
    stage = request.site.council_session().session.stage
    year = _year(request.query.get("year", ""), today)
    special = dict(_national(request.user.language, year))
    special |= dict(_custom_days(request.db, request.user.language, year))
    days_off = request.site.council_session().settings.days_off
    return {
        "year": year,
        "today": today,
        "months": {month: Calendar().monthdatescalendar(year, month) for month in range(1, 13)},
        "special": dict(sorted(special.items())),
        "announced": has_announced_swaps(year),
        "days_done": get_action_summary(request.db, request, days)
        if "year" in request.query
        else None,
        "days_open": "year" in request.query,
        "session": session,
        "under_way": stage is Stage.OPEN,
        "room": session and stage is not Stage.CLOSED and compare(deadlines.works, days_off, today),
    }


def _year(raw_value: str, today: date) -> int:
    return parse_id(raw_value) if parse_id(raw_value) in YEARS else today.year


def _national(language: str, year: int) -> Iterator[tuple[date, SpecialDay]]:
    holidays = national(year, language)
    for day in stretch(date(year, 1, 1), date(year, 12, 31)):
        if day in holidays:
            yield day, SpecialDay(format_weekday(language, day, year), False, holidays[day], 0)
        elif is_weekend(day) and holidays.is_working_day(day):
            reason = text(language, "deadlines.swapped")
            yield day, SpecialDay(format_weekday(language, day, year), True, reason, 0)


def _custom_days(
    connection: Connection, language: str, year: int
) -> Iterator[tuple[date, SpecialDay]]:
    within = days.c.day.between(date(year, 1, 1), date(year, 12, 31))
    for row in connection.execute(select(days).where(within)):
        yield (
            row.day,
            SpecialDay(format_weekday(language, row.day, year), row.works, row.note, row.id),
        )


def add(request: PageRequest) -> Response:
    return edit(request, DaysForm, {}, _add, "days")


def _add(tx: Change, form: Form) -> str:
    """Store the form's days, replacing earlier entries, and return the calendar's URL."""
    typed = form.data
    values = {"works": typed["kind"] == "works", "note": typed["note"]}
    for day in stretch(typed["first_day"], typed["last_day"] or typed["first_day"]):
        tx.update_or_insert(days, {"day": day}, **values)
    return f"{LIMITS_PATH}?year={typed['first_day'].year}&"


def drop(request: PageRequest) -> Response:
    def delete(tx: Change) -> bool:
        tx.delete(days, parse_id(request.form.get("day", "")))
        return True

    run_idempotent(request, delete)
    year = parse_id(request.form.get("year", ""))
    return request.redirect(f"{LIMITS_PATH}?year={year}&done={submission_key(request)}")
