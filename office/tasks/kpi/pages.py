"""The sheet, one measure by body or session, and its target."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, done_by, undo_within
from office.kit.forms import DateField, Field, Form, Invalid, NumberField, TextField
from office.kit.rendering import show
from office.kit.written import id_in
from office.petitions.report.paper import share
from office.tasks.kpi import rules
from office.tasks.kpi.figures import Figures, targets_of
from office.tasks.kpi.papers import entered
from office.tasks.kpi.rules import ENTERED, MEASURES, QUARTERS, Period, period_in
from office.tasks.kpi.tables import entries, targets

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = "/office/kpi"
MOST_LINES = 100  # on a page; the files have all


class TargetForm(Form):
    percent = NumberField("kpi.percent", width=2)
    basis = TextField("kpi.basis", required=True, longest=300, width=6)

    def validate_percent(self, field: Field) -> None:
        if not 0 < field.data <= 100:
            raise Invalid(field, "kpi.percent_range")


class EntryForm(Form):
    title = TextField("kpi.entry_title", required=True, longest=300, width=6)
    day = DateField("kpi.entry_day", required=True, width=2)
    today: date

    def validate_day(self, field: Field) -> None:
        if field.data > self.today:
            raise Invalid(field, "kpi.entry_future")


def figures_of(connection: Connection, ask: Ask) -> Figures:
    return Figures(connection, _period(ask), ask.today, ask.here.language)


def period_told(language: str, period: Period) -> str:
    key = "kpi.quarter_of" if period.quarter else "kpi.year"
    return text(language, key, year=period.year, quarter=period.quarter)


def note_of(ask: Ask) -> str:
    language, now = ask.here.language, hall_time(ask.now)
    dated = text(language, "report.as_of", hour=f"{now:%H:%M}", day=f"{now:%d/%m/%Y}")
    return f"{period_told(language, _period(ask))} · {dated}"


def sheet(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        figures = figures_of(connection, ask)
        totals, unfit = {it: figures.total(it) for it in MEASURES}, figures.unfit()
        goals = targets_of(connection, figures.period.year, ask.here.language)
    return _show(ask, "kpi/sheet.html", totals=totals, targets=goals, unfit=unfit)


def one(ask: Ask) -> Response:
    measure = _measure(ask)
    with ask.site.office.connect() as connection:
        figures = figures_of(connection, ask)
        lines = figures.lines(measure)
        counted: dict[str, object] = {"total": figures.sum_of(measure, lines), "lines": lines}
        quarters, done = figures.quarters(measure), done_by(connection, ask, targets)
        target = targets_of(connection, figures.period.year, ask.here.language)[measure]
        typed = entered(connection, measure, figures.period) if measure in ENTERED else ()
        counted |= {"entered": typed, "done_entry": done_by(connection, ask, entries)}
    own = {"measure": measure, "target": target, "done": done, "most": MOST_LINES}
    return _show(ask, "kpi/measure.html", 200, by_quarter=quarters, **counted, **own)


def set_target(ask: Ask) -> Response:
    measure, period, language = _measure(ask), _period(ask), ask.here.language
    if "undo" in ask.form:
        undo_within(ask, targets, entries)
        return ask.go(f"{PATH}/{measure}?period={period}&done={act_key(ask)}")
    with ask.site.office.connect() as connection:
        stored = targets_of(connection, period.year, language)[measure]._asdict()
    form = TargetForm(language, ask.form or None, stored)

    def save(c: Change) -> bool:
        own = {"measure": measure, "year": period.year}
        if found := c.connection.scalar(select(targets.c.id).filter_by(**own)):
            c.update(targets, found, **form.data)
        else:
            c.insert(targets, **own, **form.data)
        return True

    if ask.form and form.accepted():
        act_once(ask, save)
        return ask.go(f"{PATH}/{measure}?period={period}&done={act_key(ask)}")
    status = 400 if form.errors and "check" not in ask.form else 200
    return _show(ask, "kpi/target.html", status, form=form, measure=measure)


def enter(ask: Ask) -> Response:
    """Add a line by hand, or remove one."""
    measure, period = _measure(ask), _period(ask)
    if measure not in ENTERED:
        raise Refused("doors.no_page")
    form = EntryForm(ask.here.language, ask.form or None)
    form.today = ask.today
    if "drop" in ask.form:
        act_once(ask, partial(_drop, measure, id_in(ask.form["drop"])))
    elif ask.form and form.accepted():
        act_once(ask, lambda c: c.insert(entries, measure=measure, **form.data))
        period = Period(min(max(form.data["day"].year, 2000), ask.today.year))
    else:
        status = 400 if form.errors and "check" not in ask.form else 200
        return _show(ask, "kpi/entry.html", status, form=form, measure=measure)
    return ask.go(f"{PATH}/{measure}?period={period}&done={act_key(ask)}")


def _drop(measure: str, id: int, c: Change) -> bool:
    if not c.connection.scalar(select(entries.c.id).filter_by(id=id, measure=measure)):
        raise Refused("doors.no_page")
    c.delete(entries, id)
    return True


def _show(ask: Ask, template: str, status: int = 200, **values: object) -> Response:
    period = _period(ask)
    values |= {"period": period, "periods": [Period(period.year, it) for it in (0, *QUARTERS)]}
    values |= {"told": partial(period_told, ask.here.language), "as_of": note_of(ask)}
    return show(ask, template, status, rules=rules, share=share, today=ask.today, **values)


def _period(ask: Ask) -> Period:
    return period_in(ask.form.get("query") or ask.query.get("period", ""), ask.today)


def _measure(ask: Ask) -> str:
    if ask.path["measure"] not in MEASURES:
        raise Refused("doors.no_page")
    return ask.path["measure"]
