"""The page on which people enter their own absences, and what today says of them."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of, done_by
from office.kit.forms import DateField, Field, Invalid
from office.kit.rendering import show
from office.kit.rights import Policy, actor_of, may, require
from office.kit.rights.actors import people_of
from office.kit.rights.tables import deputy, post, unit
from office.kit.tables.cells import written
from office.kit.today import Todo
from office.tasks.records import PATH as TASKS
from office.tasks.reminders import leave
from office.tasks.reminders.absence import A, clashes, stands_in
from office.tasks.reminders.rights import EVERYBODY, SET_DAYS, task_home
from office.tasks.reminders.tables import absences
from office.tasks.tables import tasks
from office.units import appointments
from office.units.forms import DatedForm, OfferedField
from office.units.policies import in_own_right
from office.units.queries import colleagues, row_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = f"{TASKS}/absences"
OWN = Policy(mine=EVERYBODY, owner_column="person", unit_column=None)
YEAR, AHEAD, LISTED = timedelta(days=366), timedelta(days=14), 50


class AbsenceForm(DatedForm):
    first_day = DateField("units.first_day", required=True)
    last_day = DateField("units.last_day", required=True)
    deputy = OfferedField("reminders.deputy", required=False)

    def __init__(self, connection: Connection, ask: Ask) -> None:
        super().__init__(ask.here.language, ask.form or None)
        self._connection, self._ask = connection, ask
        for held in in_own_right(ask).posts:
            self.deputy.choices |= colleagues(
                connection, ask, {"unit": held.unit, "person": held.holder}
            )

    def validate_last_day(self, field: Field) -> None:
        super().validate_last_day(field)
        first, last = self.first_day.data or field.data, field.data
        if last < self._ask.today:
            raise Invalid(field, "reminders.over_already")
        if last - first > YEAR:
            raise Invalid(field, "reminders.too_long")
        if one := leave.overlapping(self._connection, self._ask.session.person, first, last):
            days = {"first": written(one.first_day), "last": written(one.last_day)}
            raise Invalid(field, "reminders.overlaps", "", **days)

    def validate_deputy(self, field: OfferedField) -> None:
        if field.data not in field.choices:
            raise Invalid(field, "units.not_offered")
        first, last = self.first_day.data, self.last_day.data
        if first and last and (one := leave.overlapping(self._connection, field.data, first, last)):
            days = {"first": written(one.first_day), "last": written(one.last_day)}
            raise Invalid(field, "reminders.deputy_away", "", **days)


def page(ask: Ask) -> Response:
    """Show one's own and one's colleagues' absences, and the deadlines that fall into them."""
    actor, today = actor_of(ask), ask.today
    with ask.site.office.connect() as connection:
        form = AbsenceForm(connection, ask)
        if ask.form:
            form.accepted()
        near = people_of(connection, unit.c.id.in_([it.unit for it in actor.posts]), ask.now)
        coming = select(absences).where(A.person.in_([actor.person, *near]), A.last_day >= today)
        rows = connection.execute(coming.order_by(A.first_day, A.id)).all()
        found = clashes(actor.person, today, today + YEAR).order_by(tasks.c.due, tasks.c.id)
        values = {
            "absences": [(it, stands_in(connection, it, max(today, it.first_day))) for it in rows],
            "clashes": connection.execute(found.limit(LISTED)).all(),
            "done": done_by(connection, ask, absences),
            "sets_days": any(may(actor, SET_DAYS, {"id": it}) for it in _units(ask)),
        }
    status = 400 if form.errors and "check" not in ask.form else 200
    mine = {"me": actor.person, "home": task_home(actor)}
    return show(ask, "reminders/absences.html", status, form=form, **mine, **values)


def save(ask: Ask) -> Response:
    def work(c: Change) -> bool | None:
        if "undo" in ask.form:
            _undo(c, ask.form["undo"])
        elif "remove" in ask.form:
            row = row_of(c.connection, absences, ask.form["remove"])
            leave.remove(c, require(actor_of(ask), OWN, row))
        elif (form := AbsenceForm(c.connection, ask)).accepted():
            names, person = accounts.names(ask.site.doors), ask.session.person
            called = {"name": names[person], "deputy_name": names.get(form.deputy.data, "")}
            leave.enter(c, person=person, **called, **form.data)
        else:
            return None
        return True

    done = "check" not in ask.form and act_once(ask, work)
    return ask.go(f"{PATH}?done={act_key(ask)}") if done else page(ask)


def today(ask: Ask) -> Iterator[Todo]:
    """Warn of deadlines of the next two weeks that fall into an absence."""
    person, language = ask.session.person, ask.here.language
    found = clashes(person, ask.today, ask.today + AHEAD).subquery()
    own = found.c.absent == person
    sums = func.count(found.c.id.distinct()), func.min(found.c.due)
    grouped = select(func.max(found.c.absent), *sums).group_by(own)
    with ask.site.office.connect() as connection:
        rows = connection.execute(grouped).all()
    for absent, count, due in rows:
        key = "reminders.today_own" if absent == person else "reminders.today_given"
        act = text(language, "reminders.see_clashes")
        yield Todo(title=text(language, key, count=count), path=PATH, act=act, due=due)


def _units(ask: Ask) -> list[int | None]:
    return [None, *(it.unit for it in actor_of(ask).posts)]


def _undo(c: Change, act: str) -> None:
    made = changes_of(c.connection, act, c.by.actor)
    if not made:
        raise Refused("data.undone")
    done = c.undo(made[0])
    if done[-1].table != absences.name:
        raise Refused("doors.no_page")
    for row in (it.after or it.before or {} for it in done if it.table == deputy.name):
        held = row_of(c.connection, post, row["post"])
        appointments.tell_of_change(c, row["person"], row_of(c.connection, unit, held["unit"]))
