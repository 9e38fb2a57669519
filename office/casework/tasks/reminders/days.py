"""The page on which the office sets the council's days of reminders, and a head their unit's."""

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.tasks.reminders.permissions import SET_DAYS
from office.casework.tasks.reminders.reminders import Schedules
from office.casework.tasks.reminders.tables import schedules
from office.casework.tasks.store import PATH as TASKS
from office.council.deadlines.reminder_days import DaysField
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import Record, fetch_first
from office.kit.formats import parse_id
from office.kit.forms import Form
from office.kit.rendering import render
from office.kit.rights import actor_of, may, permitted, require
from office.kit.rights.tables import unit

PATH = f"{TASKS}/reminders"


class ScheduleOwner(Record, frozen=True):
    """The unit whose days of reminders are set. The council itself has no id."""

    id: int | None
    name: str


COUNCIL = ScheduleOwner(None, "")


class DaysForm(Form):
    before = DaysField("reminders.days_before")
    after = DaysField("reminders.days_after")


def page(request: PageRequest) -> Response:
    actor = actor_of(request)
    lasting = func.coalesce(unit.c.last_day, request.today) >= request.today
    offered = select(unit.c.id, unit.c.name).where(permitted(actor, SET_DAYS, unit), lasting)
    owner, chosen = _get_owner(request.db, request), Schedules(request.db)
    units = request.db.execute(offered.order_by(unit.c.name_order)).all()
    form = DaysForm(request.user.language, request.form or None, chosen.days_of(owner.id))
    if request.form:
        form.accepted()
    values = {"whose": owner, "chosen": chosen, "units": units, "action": _path(owner)}
    flags = {"may_set_council": may(actor, SET_DAYS, COUNCIL), "saved": "saved" in request.query}
    return render(request, "reminders/days.html", form=form, **flags, **values)


def save(request: PageRequest) -> Response:
    """Save the chosen days, or delete them so that the usual ones apply again."""

    def work(tx: Change) -> str | None:
        owner = _get_owner(tx.connection, request)
        known = tx.connection.scalar(select(schedules.c.id).filter_by(unit=owner.id))
        form = DaysForm(
            request.user.language, request.form, Schedules(tx.connection).days_of(owner.id)
        )
        if "usual" in request.form:
            if known:
                tx.delete(schedules, known)
        elif not form.accepted():
            return None
        elif known:
            tx.update(schedules, known, **form.data)
        else:
            tx.insert(schedules, unit=owner.id, **form.data)
        return _path(owner)

    done = None if "check" in request.form else run_idempotent(request, work)
    return request.redirect(f"{done}{'&' if '?' in done else '?'}saved") if done else page(request)


def _get_owner(connection: Connection, request: PageRequest) -> ScheduleOwner:
    """Return the unit that is asked for; without one, the council or the visitor's own."""
    actor = actor_of(request)
    if not (asked := request.query.get("unit")) and may(actor, SET_DAYS, COUNCIL):
        return COUNCIL
    own = next((post.unit for post in actor.posts if post.role in SET_DAYS.unit), 0)
    query = select(unit).filter_by(id=parse_id(asked) if asked else own)
    return require(actor, SET_DAYS, fetch_first(connection, ScheduleOwner, query))


def _path(owner: ScheduleOwner) -> str:
    return f"{PATH}?unit={owner.id}" if owner.id else PATH
