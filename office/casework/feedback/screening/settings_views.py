"""The page of the centre's switches, and of the deadlines by body and kind."""

from functools import partial

from msgspec import convert, structs
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth.posts import PostRole
from hub.web.requests import PageRequest
from office.casework.feedback import switches
from office.casework.feedback.messages.sender import MAILS, TEXTS
from office.casework.feedback.screening.forms import KIND_WORDS, YES_NO, CaseForm
from office.casework.feedback.screening.queries import Leads
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import limits
from office.council.deadlines.calculator import load_deadlines
from office.council.maps.queries import has_map
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.forms import ChoiceField, DialField, Field, Form, Invalid, NameField, NumberField
from office.kit.forms.views import render_form, save_form
from office.kit.rights.tables import unit
from office.kit.roles import ORGANIZERS

SETTINGS = f"{PATH}/settings"
SETTERS = ORGANIZERS | {PostRole.OFFICE_HEAD}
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


def page(request: PageRequest) -> Response:
    if save_form(request, partial(_switches_form, request), _save):
        return request.redirect(f"{SETTINGS}?saved")
    return _render_page(request)


def _render_page(request: PageRequest, *, adding: bool = False) -> Response:
    """Show both forms. With `adding`, what was submitted is a deadline."""
    unsent = structs.replace(request, form={})
    query = select(limits, unit.c.name).outerjoin_from(limits, unit)
    deadlines = load_deadlines(request.db)
    switches_form = _switches_form(unsent if adding else request, request.db)
    limit_form = _limit_form(request if adding else unsent, request.db)
    rows = request.db.execute(query.order_by(unit.c.name_order.nulls_first(), limits.c.kind))
    values = {
        "switches_form": switches_form,
        "limit_form": limit_form,
        "is_saved": "saved" in request.query,
        "limits": rows.all(),
        "usual": {rule: deadlines.due(rule, request.today).rule for rule in RULES},
        "lacking": _lacking(request),
        "address": f"{request.site.auth.settings.portal_url}/feedback",
    }
    form = limit_form if adding else switches_form
    return render_form(request, form, "screening/settings.html", **values)


def _lacking(request: PageRequest) -> list[tuple[str, str]]:
    """Return what an installation lacks for reports, each with the page that mends it."""
    settings, leads = request.site.auth.settings, Leads(request.db, request.today)
    requirements = {
        ("communes", "/office/places"): leads.places,
        ("bodies", "/office/units"): leads.units,
        ("origin", "/office/admin/settings/portal"): settings.portal_origin,
        ("map", "/office/maps"): has_map(request.db),
        ("messages", f"{PATH}/messages"): any(
            outbox.is_set_up(settings) for outbox in (MAILS, TEXTS)
        ),
    }
    return [entry for entry, has in requirements.items() if not has]


def _switches_form(request: PageRequest, connection: Connection) -> SwitchesForm:
    current = switches.read(connection)
    stored = structs.asdict(current) | {"takes_reports": "yes" if current.takes_reports else "no"}
    return SwitchesForm(request.user.language, request.form or None, stored)


def _save(tx: Change, form: SwitchesForm) -> int:
    values = form.data | {"takes_reports": form.takes_reports.data == "yes"}
    switches.save(tx, convert(values, switches.Switches))
    return 1


def edit_limit(request: PageRequest) -> Response:
    if "drop" in request.form:
        run_idempotent(request, partial(_delete_limit, parse_id(request.form["drop"])))
    elif not save_form(request, partial(_limit_form, request), _save_limit):
        return _render_page(request, adding=True)
    return request.redirect(f"{SETTINGS}?saved")


def _limit_form(request: PageRequest, connection: Connection) -> LimitForm:
    form, units = LimitForm(connection, request), Leads(connection, request.today).units
    form.unit.choices = {str(id): row.name for id, row in units.items()}
    return form


def _save_limit(tx: Change, form: LimitForm) -> int:
    scope = {"unit": parse_id(form.unit.data) or None, "kind": form.kind.data}
    if existing := tx.connection.scalar(select(limits.c.id).filter_by(**scope)):
        tx.update(limits, existing, days=form.days.data)
    return int(existing or tx.insert(limits, **scope, days=form.days.data))


def _delete_limit(id: int, tx: Change) -> int:
    tx.delete(limits, id)
    return id
