"""The page on which the office sets the council's days of reminders, and a head their unit's."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.deadlines.reminding import DaysField
from office.kit.acts import act_once
from office.kit.forms import Form
from office.kit.rendering import show
from office.kit.rights import actor_of, may, permitted, require
from office.kit.rights.tables import unit
from office.tasks.records import PATH as TASKS
from office.tasks.reminders.reminding import Schedules
from office.tasks.reminders.rights import SET_DAYS
from office.tasks.reminders.tables import schedules
from office.units.queries import row_of

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = f"{TASKS}/reminders"
COUNCIL = {"id": None, "name": ""}


class DaysForm(Form):
    before = DaysField("reminders.days_before")
    after = DaysField("reminders.days_after")


def page(ask: Ask) -> Response:
    actor = actor_of(ask)
    lasting = func.coalesce(unit.c.last_day, ask.today) >= ask.today
    offered = select(unit.c.id, unit.c.name).where(permitted(actor, SET_DAYS, unit), lasting)
    with ask.site.office.connect() as connection:
        whose, chosen = _whose(connection, ask), Schedules(connection)
        units = connection.execute(offered.order_by(unit.c.name_order)).all()
    form = DaysForm(ask.here.language, ask.form or None, chosen.days_of(whose["id"]))
    if ask.form:
        form.accepted()
    status = 400 if form.errors and "check" not in ask.form else 200
    values = {"whose": whose, "chosen": chosen, "units": units, "action": _path(whose)}
    flags = {"council": may(actor, SET_DAYS, COUNCIL), "saved": "saved" in ask.query}
    return show(ask, "reminders/days.html", status, form=form, **flags, **values)


def save(ask: Ask) -> Response:
    def work(c: Change) -> str | None:
        whose = _whose(c.connection, ask)
        known = c.connection.scalar(select(schedules.c.id).filter_by(unit=whose["id"]))
        form = DaysForm(ask.here.language, ask.form, Schedules(c.connection).days_of(whose["id"]))
        if "usual" in ask.form:
            if known:
                c.delete(schedules, known)
        elif not form.accepted():
            return None
        elif known:
            c.update(schedules, known, **form.data)
        else:
            c.insert(schedules, unit=whose["id"], **form.data)
        return _path(whose)

    done = None if "check" in ask.form else act_once(ask, work)
    return ask.go(f"{done}{'&' if '?' in done else '?'}saved") if done else page(ask)


def _whose(connection: Connection, ask: Ask) -> Mapping[Any, Any]:
    """Return the unit that is asked for; without one, the council or the visitor's own."""
    actor = actor_of(ask)
    if not (asked := ask.query.get("unit")) and may(actor, SET_DAYS, COUNCIL):
        return COUNCIL
    own = next((it.unit for it in actor.posts if it.role in SET_DAYS.unit), 0)
    return require(actor, SET_DAYS, row_of(connection, unit, asked or own))


def _path(whose: Mapping[Any, Any]) -> str:
    return f"{PATH}?unit={whose['id']}" if whose["id"] else PATH
