"""The page on which the office sets the council's days of reminders, and a head their unit's."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.deadlines.reminder_days import DaysField
from office.kit.acts import run_idempotent
from office.kit.forms import Form
from office.kit.rendering import render
from office.kit.rights import actor_of, may, permitted, require
from office.kit.rights.tables import unit
from office.tasks.reminders.permissions import SET_DAYS
from office.tasks.reminders.reminders import Schedules
from office.tasks.reminders.tables import schedules
from office.tasks.store import PATH as TASKS
from office.units.queries import row_of

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

PATH = f"{TASKS}/reminders"
COUNCIL = {"id": None, "name": ""}


class DaysForm(Form):
    before = DaysField("reminders.days_before")
    after = DaysField("reminders.days_after")


def page(request: PageRequest) -> Response:
    actor = actor_of(request)
    lasting = func.coalesce(unit.c.last_day, request.today) >= request.today
    offered = select(unit.c.id, unit.c.name).where(permitted(actor, SET_DAYS, unit), lasting)
    with request.site.office.connect() as connection:
        whose, chosen = _whose(connection, request), Schedules(connection)
        units = connection.execute(offered.order_by(unit.c.name_order)).all()
    form = DaysForm(request.user.language, request.form or None, chosen.days_of(whose["id"]))
    if request.form:
        form.accepted()
    values = {"whose": whose, "chosen": chosen, "units": units, "action": _path(whose)}
    flags = {"may_set_council": may(actor, SET_DAYS, COUNCIL), "saved": "saved" in request.query}
    return render(request, "reminders/days.html", form=form, **flags, **values)


def save(request: PageRequest) -> Response:
    def work(tx: Change) -> str | None:
        whose = _whose(tx.connection, request)
        known = tx.connection.scalar(select(schedules.c.id).filter_by(unit=whose["id"]))
        form = DaysForm(
            request.user.language, request.form, Schedules(tx.connection).days_of(whose["id"])
        )
        if "usual" in request.form:
            if known:
                tx.delete(schedules, known)
        elif not form.accepted():
            return None
        elif known:
            tx.update(schedules, known, **form.data)
        else:
            tx.insert(schedules, unit=whose["id"], **form.data)
        return _path(whose)

    done = None if "check" in request.form else run_idempotent(request, work)
    return request.redirect(f"{done}{'&' if '?' in done else '?'}saved") if done else page(request)


def _whose(connection: Connection, request: PageRequest) -> Mapping[Any, Any]:
    """Return the unit that is asked for; without one, the council or the visitor's own."""
    actor = actor_of(request)
    if not (asked := request.query.get("unit")) and may(actor, SET_DAYS, COUNCIL):
        return COUNCIL
    own = next((post.unit for post in actor.posts if post.role in SET_DAYS.unit), 0)
    return require(actor, SET_DAYS, row_of(connection, unit, asked or own))


def _path(whose: Mapping[Any, Any]) -> str:
    return f"{PATH}?unit={whose['id']}" if whose["id"] else PATH
