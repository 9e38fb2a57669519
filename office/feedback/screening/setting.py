"""The page of the centre's switches, and of the deadlines by body and kind."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from msgspec import convert, structs
from sqlalchemy import select

from hub.auth.posts import PostRole
from office.deadlines.counting import Deadlines
from office.feedback import switches
from office.feedback.messages.sending import MAILS, TEXTS
from office.feedback.records import PATH
from office.feedback.screening.forms import KIND_WORDS, YES_NO, CaseForm
from office.feedback.screening.reading import Leads
from office.feedback.tables import limits
from office.kit.acts import act_once
from office.kit.forms import ChoiceField, DialField, Field, Form, Invalid, NumberField
from office.kit.rights.tables import unit
from office.kit.roles import SET_UP
from office.kit.written import id_in
from office.maps.reading import has_map
from office.registers.filling import saved, show_form
from office.tasks.detail.forms import NameField

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

SETTINGS = f"{PATH}/settings"
SETTERS = SET_UP | {PostRole.OFFICE_HEAD}
RULES = ("case_answer", "case_urgent", "case_again", "case_question")


def _up_to(most: int, _: Form, field: Field) -> None:
    if not 1 <= field.data <= most:
        raise Invalid(field, "screening.out_of_range", most=most)


class SwitchesForm(Form):
    takes_reports = ChoiceField("screening.takes_reports", YES_NO, default="no")
    screening_hours = NumberField(
        "screening.hours", required=True, validators=[partial(_up_to, 80)]
    )
    hotline = DialField("screening.hotline")
    text_number = DialField("screening.text_number")


class LimitForm(CaseForm):
    unit = NameField("screening.body")
    kind = ChoiceField("screening.kind", KIND_WORDS)
    days = NumberField("screening.days", required=True, validators=[partial(_up_to, 90)])


def page(ask: Ask) -> Response:
    if saved(ask, partial(_switches, ask), _save):
        return ask.go(f"{SETTINGS}?saved")
    named = select(limits, unit.c.name).outerjoin_from(limits, unit)
    with ask.site.office.connect() as connection:
        form, deadlines = _switches(ask, connection), Deadlines(connection)
        rows = connection.execute(named.order_by(unit.c.name_order.nulls_first(), limits.c.kind))
        values = {
            "limits": rows.all(),
            "usual": {it: deadlines.due(it, ask.today).rule for it in RULES},
            "lacking": _lacking(ask, connection),
            "address": f"{ask.site.doors.settings.portal_url}/feedback",
        }
    return show_form(ask, form, "screening/settings.html", is_saved="saved" in ask.query, **values)


def _lacking(ask: Ask, connection: Connection) -> list[tuple[str, str]]:
    """Return what an installation lacks for reports, each with the page that mends it."""
    settings, leads = ask.site.doors.settings, Leads(connection, ask.today)
    there = {
        ("communes", "/office/places"): leads.places,
        ("bodies", "/office/units"): leads.units,
        ("origin", "/help/portal"): settings.portal_origin,
        ("map", "/office/maps"): has_map(connection),
        ("messages", f"{PATH}/messages"): any(it.is_set_up(settings) for it in (MAILS, TEXTS)),
    }
    return [one for one, has in there.items() if not has]


def _switches(ask: Ask, connection: Connection) -> SwitchesForm:
    now = switches.read(connection)
    stored = structs.asdict(now) | {"takes_reports": "yes" if now.takes_reports else "no"}
    return SwitchesForm(ask.here.language, ask.form or None, stored)


def _save(c: Change, form: SwitchesForm) -> int:
    said = form.data | {"takes_reports": form.takes_reports.data == "yes"}
    switches.save(c, convert(said, switches.Switches))
    return 1


def limit(ask: Ask) -> Response:
    """Set the days for a body, a kind or both, or drop such a line."""
    if "drop" in ask.form:
        act_once(ask, partial(_drop, id_in(ask.form["drop"])))
    elif not saved(ask, partial(_limit, ask), _set):
        with ask.site.office.connect() as connection:
            return show_form(ask, _limit(ask, connection), "screening/limit.html")
    return ask.go(f"{SETTINGS}?saved")


def _limit(ask: Ask, connection: Connection) -> LimitForm:
    form, units = LimitForm(connection, ask), Leads(connection, ask.today).units
    form.unit.choices = {str(id): it.name for id, it in units.items()}
    return form


def _set(c: Change, form: LimitForm) -> int:
    whose = {"unit": id_in(form.unit.data) or None, "kind": form.kind.data}
    if there := c.connection.scalar(select(limits.c.id).filter_by(**whose)):
        c.update(limits, there, days=form.days.data)
    return int(there or c.insert(limits, **whose, days=form.days.data))


def _drop(id: int, c: Change) -> int:
    c.delete(limits, id)
    return id
