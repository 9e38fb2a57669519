"""The pages of the KPI sheet: all measures, one measure by body or session, and its target."""

from datetime import date
from functools import partial

from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.casework.petitions.report.paper import share
from office.casework.tasks.kpi import rules
from office.casework.tasks.kpi.figures import Figures, targets_of
from office.casework.tasks.kpi.papers import load_entries
from office.casework.tasks.kpi.rules import ENTERED, MEASURES, QUARTERS, Period, period_in
from office.casework.tasks.kpi.tables import entries, targets
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undo_action
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.forms import DateField, Field, Form, Invalid, NumberField, TextField
from office.kit.rendering import render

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


def figures_of(request: PageRequest) -> Figures:
    return Figures(request.db, _period(request), request.today, request.user.language)


def format_period(language: str, period: Period) -> str:
    key = "kpi.quarter_of" if period.quarter else "kpi.year"
    return text(language, key, year=period.year, quarter=period.quarter)


def note_of(request: PageRequest) -> str:
    """Return the line that names the period, and the moment at which it was counted."""
    language, now = request.user.language, localtime(request.now)
    dated = text(language, "report.as_of", hour=f"{now:%H:%M}", day=f"{now:%d/%m/%Y}")
    return f"{format_period(language, _period(request))} · {dated}"


def sheet(request: PageRequest) -> Response:
    figures = figures_of(request)
    totals, unfit = {measure: figures.total(measure) for measure in MEASURES}, figures.unfit()
    goals = targets_of(request.db, figures.period.year, request.user.language)
    return _render_page(request, "kpi/sheet.html", totals=totals, targets=goals, unfit=unfit)


def one(request: PageRequest) -> Response:
    measure = _measure(request)
    figures = figures_of(request)
    rows = figures.rows(measure)
    counted: dict[str, object] = {"total": figures.sum_of(measure, rows), "rows": rows}
    quarters, done = figures.quarters(measure), get_action_summary(request.db, request, targets)
    target = targets_of(request.db, figures.period.year, request.user.language)[measure]
    entered = load_entries(request.db, measure, figures.period) if measure in ENTERED else ()
    counted |= {"entered": entered, "done_entry": get_action_summary(request.db, request, entries)}
    values = {"measure": measure, "target": target, "done": done, "most": MOST_LINES}
    return _render_page(request, "kpi/measure.html", by_quarter=quarters, **counted, **values)


def set_target(request: PageRequest) -> Response:
    """Show or save a measure's target from the period's year on, or undo the last change."""
    measure, period, language = _measure(request), _period(request), request.user.language
    if "undo" in request.form:
        undo_action(request, targets, entries)
        return request.redirect(f"{PATH}/{measure}?period={period}&done={submission_key(request)}")
    stored = targets_of(request.db, period.year, language)[measure]._asdict()
    form = TargetForm(language, request.form or None, stored)

    def save(tx: Change) -> bool:
        tx.update_or_insert(targets, {"measure": measure, "year": period.year}, **form.data)
        return True

    if request.form and form.accepted():
        run_idempotent(request, save)
        return request.redirect(f"{PATH}/{measure}?period={period}&done={submission_key(request)}")
    return _render_page(request, "kpi/target.html", form=form, measure=measure)


def enter(request: PageRequest) -> Response:
    """Show or save the form that enters a paper or explanation session by hand, or remove one."""
    measure, period = _measure(request), _period(request)
    if measure not in ENTERED:
        raise NotFound
    form = EntryForm(request.user.language, request.form or None)
    form.today = request.today
    if "drop" in request.form:
        run_idempotent(request, partial(_drop, measure, parse_id(request.form["drop"])))
    elif request.form and form.accepted():
        run_idempotent(request, lambda tx: tx.insert(entries, measure=measure, **form.data))
        period = Period(min(max(form.data["day"].year, 2000), request.today.year))
    else:
        return _render_page(request, "kpi/entry.html", form=form, measure=measure)
    return request.redirect(f"{PATH}/{measure}?period={period}&done={submission_key(request)}")


def _drop(measure: str, id: int, tx: Change) -> bool:
    if not tx.connection.scalar(select(entries.c.id).filter_by(id=id, measure=measure)):
        raise NotFound
    tx.delete(entries, id)
    return True


def _render_page(request: PageRequest, template: str, **values: object) -> Response:
    period = _period(request)
    values |= {
        "period": period,
        "periods": [Period(period.year, value) for value in (0, *QUARTERS)],
    }
    values |= {"told": partial(format_period, request.user.language), "as_of": note_of(request)}
    return render(request, template, rules=rules, share=share, today=request.today, **values)


def _period(request: PageRequest) -> Period:
    return period_in(request.form.get("query") or request.query.get("period", ""), request.today)


def _measure(request: PageRequest) -> str:
    if request.path["measure"] not in MEASURES:
        raise NotFound
    return request.path["measure"]
