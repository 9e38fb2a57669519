"""The forms of posts and deputies, and their undo."""

from typing import NamedTuple

from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth import accounts
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.acts import act_key, act_once, changes_of
from office.kit.changes import Change
from office.kit.lists import ListColumn
from office.kit.register.history import story_of
from office.kit.rendering import show
from office.kit.rights import require
from office.units import appointments
from office.units.appointments import DEPUTY, POST, Kind, Values
from office.units.forms import AppointmentForm
from office.units.policies import in_own_right
from office.units.queries import accounts_by_name, colleagues, row_of


class Opened(NamedTuple):
    """What a form is about; a new appointment has no `row`."""

    unit: Values
    parent: Values
    row: Values | None
    form: AppointmentForm


def edit(kind: Kind, ask: Ask) -> Response:
    """Show the form with the row's history; one that was sent comes back with its errors."""
    with ask.site.office.connect() as connection:
        opened = _open(connection, kind, ask)
        form, row = opened.form, opened.row
        columns = [
            ListColumn(it.name, it.key, getattr(it, "choices", {})) for it in form.fields.values()
        ]
        story = story_of(connection, ask, kind.table, row["id"], columns) if row else []
    if ask.form:
        form.accepted()
    status = 400 if form.errors and "check" not in ask.form else 200
    values = {"what": kind.table.name, "story": story, "names": accounts.names(ask.site.doors)}
    return show(ask, "units/appointment.html", status, **opened._asdict(), **values)


def save(kind: Kind, ask: Ask) -> Response:
    """Add, change or remove an appointment, and go back to its unit."""

    def work(c: Change) -> int | None:
        unit, parent, row, form = _open(c.connection, kind, ask)
        if row and "remove" in ask.form:
            appointments.remove(c, kind, row["id"])
        elif not form.accepted():
            return None
        elif row:
            c.update(kind.table, row["id"], **form.data)
        else:
            appointments.appoint(c, kind, form.data | {kind.parent.name: parent["id"]})
        if row and c.logged_id:
            appointments.tell_of_change(c, row["person"], unit)
        return int(unit["id"])

    unit = None if "check" in ask.form else act_once(ask, work)
    return _to_unit(ask, unit) if unit else edit(kind, ask)


def undo(ask: Ask) -> Response:
    """Take back one's own act, as long as one would still be allowed to do it."""
    actor, kinds = in_own_right(ask), {it.table.name: it for it in (POST, DEPUTY)}

    def work(c: Change) -> int:
        made = changes_of(c.connection, ask.form.get("undo", ""), actor.person)
        if not made:
            raise Refused("data.undone")
        done = c.undo(made[0])[-1]  # a post is removed after its deputies
        kind, row = kinds.get(done.table), done.after or done.before
        if kind is None or row is None:
            raise Refused("doors.no_page")
        parent = row_of(c.connection, kind.parent, row[kind.parent.name])
        unit = appointments.unit_of(c.connection, kind, require(actor, kind.policy, parent))
        appointments.tell_of_change(c, row["person"], unit)
        return int(unit["id"])

    return _to_unit(ask, act_once(ask, work))


def _to_unit(ask: Ask, unit: int | None) -> Response:
    return ask.go(f"/office/units/{unit}?done={act_key(ask)}")


def _open(connection: Connection, kind: Kind, ask: Ask) -> Opened:
    row = row_of(connection, kind.table, ask.path["row"]) if "row" in ask.path else None
    parent = row_of(connection, kind.parent, (row or ask.path)[kind.parent.name])
    require(in_own_right(ask), kind.policy, parent)
    form = kind.form(ask.here.language, ask.form or None, row)
    if row:
        del form["person"]  # a successor gets an appointment of their own, with their own days
    else:
        form.person.choices = (
            _everybody(ask) if kind is POST else colleagues(connection, ask, parent)
        )
    if not row and not ask.form:
        form.fields["first_day"].data = hall_time(ask.now).date()
    return Opened(appointments.unit_of(connection, kind, parent), parent, row, form)


def _everybody(ask: Ask) -> dict[str, str]:
    people = accounts_by_name(ask).values()
    return {one.person: f"{one.name} ({one.login})" for one in people if not one.closed}
