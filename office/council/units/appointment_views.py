"""The forms of posts and deputies, and their undo."""

from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth import accounts
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.council.units import appointments
from office.council.units.appointments import DEPUTY, POST, Appointment, AppointmentKind
from office.council.units.forms import AppointmentForm
from office.council.units.permissions import SEE_UNIT, in_own_right
from office.council.units.queries import accounts_by_name, colleagues, get_by_id, required_delegates
from office.council.units.tables import DeputyAppointment
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change
from office.kit.holdings.handover import leave_posts
from office.kit.lists import ListColumn
from office.kit.register.history import format_history
from office.kit.rendering import render
from office.kit.rights import actor_of, may, require
from office.kit.rights.tables import HeldPost, Unit


class AppointmentContext(NamedTuple):
    """What an appointment's form is about. `row` is None for a new appointment."""

    unit: Unit
    parent: Unit | HeldPost
    row: Appointment | None
    form: AppointmentForm


def edit(kind: AppointmentKind, request: PageRequest) -> Response:
    """Show an appointment's form and history. A submitted form is shown with its errors."""
    opened = _load(request.db, kind, request)
    form, row = opened.form, opened.row
    columns = [
        ListColumn(field.name, field.key, getattr(field, "choices", {}))
        for field in form.fields.values()
    ]
    story = format_history(request, kind.table, row.id, columns) if row else []
    if request.form:
        form.accepted()
    values = {"what": kind.table.name, "story": story, "names": accounts.names(request.site.auth)}
    values["origin"] = _unit_path(request, opened.unit.id)
    return render(request, "units/appointment.html", None, **opened._asdict(), **values)


def save(kind: AppointmentKind, request: PageRequest) -> Response:
    def work(tx: Change) -> int | None:
        unit, parent, row, form = _load(tx.connection, kind, request)
        if row and "remove" in request.form:
            appointments.remove(tx, kind, row.id)
        elif not form.accepted():
            return None
        elif row:
            tx.update(kind.table, row.id, **form.data)
        elif kind is POST:
            appointments.appoint(tx, appointments.NewPost(parent.id, **form.data))
        else:
            appointments.appoint(tx, appointments.NewDeputy(parent.id, **form.data))
        if row and tx.logged_id:
            appointments.notify_of_change(tx, row.person, unit)
        if isinstance(row, HeldPost) and (day := _first_day_without(request, row, form)):
            leave_posts(tx, row.person, day)
        return unit.id

    unit = None if "check" in request.form else run_idempotent(request, work)
    return _to_unit(request, unit) if unit else edit(kind, request)


def _first_day_without(request: PageRequest, row: HeldPost, form: AppointmentForm) -> date | None:
    if "remove" in request.form or (row.rank == "head" and form.data["rank"] != "head"):
        return request.today
    last: date | None = form.data["last_day"]
    return last + timedelta(days=1) if last and last < (row.last_day or date.max) else None


def undo(request: PageRequest) -> Response:
    """Undo the user's own change of an appointment, if they still have the right to make it."""
    actor, kinds = in_own_right(request), {kind.table.name: kind for kind in (POST, DEPUTY)}

    def work(tx: Change) -> int:
        result = undoable_changes(tx.connection, request.form.get("undo", ""), actor.person)
        if not result:
            raise UserError("data.undone")
        done = tx.undo(result[0])[-1]  # a post is removed after its deputies
        kind, logged = kinds.get(done.table), done.after or done.before
        if kind is None or logged is None:
            raise NotFound
        parent = _get_parent(tx.connection, kind, logged[kind.parent.name])
        require(actor, kind.policy, parent)
        unit = appointments.unit_of(tx.connection, parent)
        appointments.notify_of_change(tx, logged["person"], unit)
        return unit.id

    return _to_unit(request, run_idempotent(request, work))


def _to_unit(request: PageRequest, unit: int | None) -> Response:
    return request.redirect(_unit_path(request, unit, f"?done={submission_key(request)}"))


def _unit_path(request: PageRequest, unit: int | None, query: str = "") -> str:
    is_open = may(actor_of(request), SEE_UNIT, {"id": unit})
    return f"/office/units/{unit}{query}" if is_open else "/office"


def _load(
    connection: Connection, kind: AppointmentKind, request: PageRequest
) -> AppointmentContext:
    """Load the appointment or parent in the URL with its form, and check the user's right."""
    row = _get_appointment(connection, kind, request.path["row"]) if "row" in request.path else None
    parent_id = getattr(row, kind.parent.name) if row else request.path[kind.parent.name]
    parent = _get_parent(connection, kind, parent_id)
    require(in_own_right(request), kind.policy, parent)
    form = kind.form(request.user.language, request.form or None, row.as_dict() if row else None)
    if row:
        del form["person"]  # a successor gets an appointment of their own, with their own days
    else:
        form.person.choices = (
            _candidates(connection, request, parent.id)
            if kind is POST
            else colleagues(connection, request, parent.as_dict())
        )
    if not row and not request.form:
        form.fields["first_day"].data = localtime(request.now).date()
    return AppointmentContext(appointments.unit_of(connection, parent), parent, row, form)


def _get_appointment(connection: Connection, kind: AppointmentKind, id: str) -> Appointment:
    if kind is POST:
        return get_by_id(connection, HeldPost, id)
    return get_by_id(connection, DeputyAppointment, id)


def _get_parent(connection: Connection, kind: AppointmentKind, id: int | str) -> Unit | HeldPost:
    if kind is POST:
        return get_by_id(connection, Unit, id)
    return get_by_id(connection, HeldPost, id)


def _candidates(connection: Connection, request: PageRequest, unit_id: int) -> dict[str, str]:
    people = list(accounts_by_name(request).values())
    if delegates := required_delegates(connection, unit_id, request.today):
        people = [account for account in people if account.person in delegates]
    return {
        account.person: f"{account.name} ({account.login})"
        for account in people
        if not account.closed
    }
