"""The year's schedule for the office, and a delegate's own days."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of, done_by
from office.kit.calendar_file import Appointment, as_calendar
from office.kit.download import download
from office.kit.forms.fields import YEARS
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.written import id_in
from office.letters.reception import papers, schedule
from office.letters.reception.paths import OWN, SCHEDULE
from office.letters.reception.schedule_form import DayForm, SeriesForm
from office.letters.reception.tables import days, visits
from office.letters.rights import KEEP
from office.members.rules import roster_of

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def year_asked(ask: Ask) -> int:
    year = id_in(ask.query.get("year", ""))
    return year if year in YEARS else hall_time(ask.now).year


def year(ask: Ask) -> Response:
    asked, today = year_asked(ask), hall_time(ask.now).date()
    counted = select(visits.c.day, func.count()).join(days).where(schedule.in_year(asked))
    with ask.site.office.connect() as connection:
        rows = schedule.days_where(connection, schedule.in_year(asked))
        values: dict[str, Any] = {"done": done_by(connection, ask, days)}
        values["visits"] = dict(connection.execute(counted.group_by(visits.c.day)).all())
    values["months"] = [(it, [*its]) for it, its in groupby(rows, lambda row: row["day"].month)]
    values["coming"] = next((it for it in rows if it["day"] >= today and not it["cancelled"]), None)
    keeps = may(actor_of(ask), KEEP, None)
    return show(ask, "reception/schedule.html", year=asked, today=today, keeps=keeps, **values)


def add(ask: Ask) -> Response:
    form = SeriesForm(ask.here.language, _hosts(ask), ask.form or None)
    if not ask.form:
        latest = select(days.c.place).order_by(days.c.id.desc()).limit(1)
        with ask.site.office.connect() as connection:
            form.place.data = connection.scalar(latest) or ""
        form.day.data = hall_time(ask.now).date()
    if not (ask.form and form.accepted()):
        return show(
            ask, "reception/day_form.html", 400 if form.errors else 200, form=form, row=None
        )
    values = form.data | {"host": _named(ask, form.person.data)}
    repeat, until = values.pop("repeat"), values.pop("until")
    try:
        act_once(ask, lambda c: schedule.plan(c, values, repeat, until))
    except Refused as refusal:
        return show(ask, "reception/day_form.html", 400, form=form, row=None, refusal=refusal)
    return ask.go(f"{SCHEDULE}?year={values['day'].year}&done={act_key(ask)}")


def edit(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = schedule.read(connection, id_in(ask.path["id"]))
    hosts = {row["person"]: row["host"]} | _hosts(ask)
    form = DayForm(ask.here.language, hosts, ask.form or None, row)
    if "cancelled" in ask.form:
        values: dict[str, Any] = {"cancelled": ask.form["cancelled"] == "yes"}
    elif ask.form and form.accepted():
        same = form.person.data == row["person"]
        values = form.data | {"host": row["host"] if same else _named(ask, form.person.data)}
    else:
        return show(ask, "reception/day_form.html", 400 if form.errors else 200, form=form, row=row)
    try:
        act_once(ask, lambda c: schedule.amend(c, row["id"], **values))
    except Refused as refusal:
        return show(ask, "reception/day_form.html", 400, form=form, row=row, refusal=refusal)
    return ask.go(f"{SCHEDULE}?year={values.get('day', row['day']).year}")


def undo(ask: Ask) -> Response:
    """Take back days that were just planned, and tell whoever was told of them."""

    def work(c: Change) -> bool:
        for made in changes_of(c.connection, ask.form.get("undo", ""), ask.session.person):
            schedule.unplan(c, made)
        return True

    act_once(ask, work)
    return ask.go(f"{SCHEDULE}?year={id_in(ask.form.get('query', ''))}&done={act_key(ask)}")


def as_file(ask: Ask) -> Response:
    asked, month = year_asked(ask), id_in(ask.query.get("month", ""))
    with ask.site.office.connect() as connection:
        rows = schedule.days_where(connection, schedule.in_year(asked))
    if ask.query.get("format") == "ics":
        return _calendar(ask, rows, SCHEDULE)
    month = month if month <= 12 else 0
    held = [it for it in rows if not it["cancelled"] and month in (0, it["day"].month)]
    return papers.send(ask, papers.notice(ask, held, asked, month), f"lich-tiep-cong-dan-{asked}")


def own(ask: Ask) -> Response:
    theirs = days.c.person == ask.session.person, days.c.day >= hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        rows = schedule.days_where(connection, *theirs)
    if ask.query.get("format") == "ics":
        return _calendar(ask, rows, OWN)
    return show(ask, "reception/own.html", rows=rows)


def _calendar(ask: Ask, rows: Iterable[RowMapping], path: str) -> Response:
    settings, title = ask.site.doors.settings, text(ask.here.language, "reception.title")
    appointments = (
        Appointment(
            uid=row["uid"],
            sequence=row["sequence"],
            changed_at=row["changed_at"],
            summary=f"{title} · {row['host']}",
            starts=f"{row['day']}T{row['starts']}",
            ends=f"{row['day']}T{row['ends']}",
            place=row["place"],
            link=settings.public_origins[0] + path,
            cancelled=row["cancelled"],
        )
        for row in rows
    )
    content = as_calendar("Reception", appointments, settings.smtp_from)
    return download(ask, content, "tiep-cong-dan.ics")


def _hosts(ask: Ask) -> dict[str, str]:
    roster = sorted(roster_of(ask.site.at_hand()), key=lambda one: not one.leads)
    return {one.id: one.listed for one in roster}


def _named(ask: Ask, person: str) -> str:
    return schedule.host_named(ask.site.at_hand().people[person])
